package io.skep.camunda7.code;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.ActivatedJob;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The variables of the job whose code the current thread runs. Calls of the services that name the
/// job's instance, execution or task use them, so that they and `execution` see the same values.
public final class RunningJob {
  private static final ThreadLocal<JobContext> CURRENT = new ThreadLocal<>();

  private RunningJob() {}

  static void begin(JobContext job) {
    CURRENT.set(job);
  }

  static void end() {
    CURRENT.remove();
  }

  /// Returns the variables of a scope as JSON, with their type variables.
  ///
  /// @param id of a process instance, an execution or a task
  /// @param names null for all
  /// @param stored reads the same from Skep, for what the running job does not know
  public static JsonNode read(
      @Nullable String id,
      boolean local,
      @Nullable Collection<String> names,
      Supplier<JsonNode> stored) {
    JobContext job = CURRENT.get();
    if (job == null || id == null) return stored.get();
    JobScope own = ownScope(job, id);
    if (own != null) {
      Collection<String> visible = local ? own.getVariableNamesLocal() : own.getVariableNames();
      return job.variables.toJson(
          names == null ? visible : names.stream().filter(visible::contains).toList());
    }
    if (!isInstance(job, id)) return stored.get();
    Collection<String> wanted = names == null ? job.variables.names() : names;
    List<String> hidden = wanted.stream().filter(name -> isHidden(job, name)).toList();
    ObjectNode all =
        job.variables.toJson(wanted.stream().filter(name -> !hidden.contains(name)).toList());
    if (hidden.isEmpty()) return all;
    JsonNode outer = stored.get();
    for (String name : hidden)
      for (String member : List.of(name, VariableConverter.typeVariable(name)))
        if (outer.has(member)) all.set(member, outer.get(member));
    return all;
  }

  /// Sets plain or typed values in a scope, as a part of the running job's result if possible.
  ///
  /// @param id of a process instance, an execution or a task
  /// @param send gets the values that need a command of their own
  public static void write(
      @Nullable String id,
      @Nullable Map<String, ?> values,
      boolean local,
      Consumer<@Nullable Map<String, ?>> send) {
    JobContext job = CURRENT.get();
    JobScope own = job == null || id == null ? null : ownScope(job, id);
    if (own != null) {
      if (local) own.setVariablesLocal(values);
      else own.setVariables(values);
    } else if (job == null || id == null || values == null || !isInstance(job, id)) {
      send.accept(values);
    } else {
      var hidden = new LinkedHashMap<String, @Nullable Object>();
      job.application
          .converter()
          .withTypes(values)
          .forEach(
              (name, value) -> {
                if (isHidden(job, name)) hidden.put(name, value);
                else job.variables.set(name, value, false);
              });
      if (!hidden.isEmpty()) send.accept(hidden);
    }
  }

  private static @Nullable JobScope ownScope(JobContext job, String id) {
    ActivatedJob activated = job.job;
    if (id.equals(activated.elementInstanceKey())) return new JobExecution(job, false);
    return job.task != null && id.equals(activated.userTask().userTaskKey())
        ? new JobTask(job)
        : null;
  }

  private static boolean isInstance(JobContext job, String id) {
    return InstanceIds.isKey(id)
        ? id.equals(job.job.processInstanceKey())
        : id.equals(new JobExecution(job, true).getProcessInstanceId());
  }

  /// Returns whether a local variable hides the instance's variable of this name from the job.
  private static boolean isHidden(JobContext job, String name) {
    return job.variables.isSetLocally(name) || job.localNames.contains(name);
  }
}
