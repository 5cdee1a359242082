package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.code.RunningJob;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.transaction.Command;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The calls for variables, which `RuntimeService` and `TaskService` have in common.
public abstract class VariableCalls {
  final Cluster cluster;

  VariableCalls(Cluster cluster) {
    this.cluster = cluster;
  }

  /// Returns the scope of an execution or of a task.
  abstract Scope scope(String id);

  private JsonNode read(String id, boolean local, @Nullable Collection<String> names) {
    return RunningJob.read(id, local, names, () -> readStored(id, local, names));
  }

  private JsonNode readStored(String id, boolean local, @Nullable Collection<String> names) {
    cluster.beforeRead(Read.ofVariables("Reading a variable", cluster.required("an ID", id)));
    return scope(id).variables(cluster, local, names);
  }

  private JsonNode readOne(String id, boolean local, String name) {
    return read(id, local, List.of(cluster.required("a variable name", name)));
  }

  private void write(String id, @Nullable Map<String, ?> values, boolean local) {
    RunningJob.write(id, values, local, rest -> send(id, rest, local));
  }

  private void send(String id, @Nullable Map<String, ?> values, boolean local) {
    Scope scope = scope(id);
    if (values == null || values.isEmpty()) return;
    Map<String, JsonNode> json = scope.replacing(cluster, cluster.json(values));
    cluster.send(scope.order(Command.setVariables(scope.id(), json, local)));
  }

  private Map<String, @Nullable Object> one(String name, @Nullable Object value) {
    return Collections.singletonMap(cluster.required("a variable name", name), value);
  }

  private void remove(String id, Collection<String> names, boolean local) {
    var removals = new LinkedHashMap<String, Object>();
    for (String name : VariableConverter.names(read(id, local, names)))
      removals.put(name, VariableConverter.REMOVED);
    write(id, removals, local);
  }

  public @Nullable Object getVariable(String id, String name) {
    return cluster.variables.value(readOne(id, false, name), name);
  }

  public @Nullable Object getVariableTyped(String id, String name) {
    return cluster.variables.typedValue(readOne(id, false, name), name);
  }

  public Object getVariables(String id) {
    return getVariables(id, null);
  }

  public Object getVariables(String id, @Nullable Collection<String> names) {
    return cluster.variables.variableMap(read(id, false, names));
  }

  public Object getVariablesTyped(String id) {
    return getVariables(id);
  }

  public void setVariable(String id, String name, @Nullable Object value) {
    write(id, one(name, value), false);
  }

  public void setVariables(String id, @Nullable Map<String, ?> values) {
    write(id, values, false);
  }

  public void removeVariable(String id, String name) {
    remove(id, List.of(name), false);
  }

  public void removeVariables(String id, Collection<String> names) {
    remove(id, names, false);
  }

  public @Nullable Object getVariableLocal(String id, String name) {
    return cluster.variables.value(readOne(id, true, name), name);
  }

  public @Nullable Object getVariableLocalTyped(String id, String name) {
    return cluster.variables.typedValue(readOne(id, true, name), name);
  }

  public Object getVariablesLocal(String id) {
    return getVariablesLocal(id, null);
  }

  public Object getVariablesLocal(String id, @Nullable Collection<String> names) {
    return cluster.variables.variableMap(read(id, true, names));
  }

  public Object getVariablesLocalTyped(String id) {
    return getVariablesLocal(id);
  }

  public void setVariableLocal(String id, String name, @Nullable Object value) {
    write(id, one(name, value), true);
  }

  public void setVariablesLocal(String id, @Nullable Map<String, ?> values) {
    write(id, values, true);
  }

  public void removeVariableLocal(String id, String name) {
    remove(id, List.of(name), true);
  }

  public void removeVariablesLocal(String id, Collection<String> names) {
    remove(id, names, true);
  }
}
