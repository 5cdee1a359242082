package io.skep.gateway.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Worklist.Value;
import io.skep.port.in.query.Worklist.Wanted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the variables that are visible to tasks, for many tasks with few searches.
///
/// @param parts a scope that is widened to the parts of these tasks
record TaskValues(Queries queries, TenantScope parts) {
  /// By the keys of the tasks, sorted by name.
  ///
  /// @param tasks one or more
  CompletionStage<Map<Long, List<Value>>> of(List<Hit> tasks, Wanted wanted) {
    return visible(
            tasks,
            wanted,
            theirs ->
                queries
                    .all(parts, Entity.VARIABLE, theirs, false)
                    .thenCompose(cut -> withWholes(cut, wanted)))
        .thenApply(
            byTask -> {
              var seen = new HashMap<Long, List<Value>>();
              byTask.forEach((key, variables) -> seen.put(key, values(variables)));
              return seen;
            });
  }

  /// The variables of a task and of all scopes around it, the innermost first. A completed task has
  /// them as they were at completion.
  ///
  /// @param names empty for all
  CompletionStage<List<Hit>> visible(Hit task, List<String> names, boolean whole) {
    return visible(
            List.of(task),
            new Wanted(names, _ -> whole),
            theirs -> queries.all(parts, Entity.VARIABLE, theirs, whole))
        .thenApply(byTask -> requireNonNull(byTask.get(task.id())));
  }

  private CompletionStage<Map<Long, List<Hit>>> visible(
      List<Hit> tasks, Wanted wanted, Function<Condition, CompletionStage<List<Hit>>> find) {
    List<Long> instances =
        tasks.stream().map(TaskFields.PROCESS_INSTANCE_KEY::of).distinct().toList();
    List<Long> elements = tasks.stream().map(TaskFields.ELEMENT_INSTANCE_KEY::of).toList();
    var outer = new HashMap<Long, Long>();
    return climb(elements, outer)
        .thenCompose(
            _ -> {
              var scopes = new HashSet<>(outer.keySet());
              scopes.addAll(elements);
              scopes.addAll(instances);
              return find.apply(
                  Condition.all(
                      VariableFields.PROCESS_INSTANCE_KEY.in(instances),
                      VariableFields.SCOPE_KEY.in(wanted.isLocal() ? elements : scopes),
                      wanted.names().isEmpty()
                          ? Condition.ALWAYS
                          : VariableFields.NAME.in(wanted.names())));
            })
        .thenCompose(
            variables ->
                CompletedTasks.read(queries, parts, tasks, variables, wanted.isWhole())
                    .thenApply(past -> byTask(tasks, outer, variables, past)));
  }

  private static Map<Long, List<Hit>> byTask(
      List<Hit> tasks, Map<Long, Long> outer, List<Hit> variables, CompletedTasks past) {
    var byScope = new HashMap<Long, List<Hit>>();
    for (Hit each : variables)
      byScope.computeIfAbsent(VariableFields.SCOPE_KEY.of(each), _ -> new ArrayList<>()).add(each);
    var byTask = new HashMap<Long, List<Hit>>();
    for (Hit task : tasks) {
      var scopes = new LinkedHashSet<Long>();
      for (Long at = TaskFields.ELEMENT_INSTANCE_KEY.of(task); at != null; at = outer.get(at))
        scopes.add(at);
      scopes.add(TaskFields.PROCESS_INSTANCE_KEY.of(task));
      List<Hit> now =
          scopes.stream()
              .flatMap(scope -> byScope.getOrDefault(scope, List.of()).stream())
              .toList();
      byTask.put(task.id(), past.rewind(task, now));
    }
    return byTask;
  }

  /// Finds all enclosing scopes of the elements, level by level, up to the process instances.
  private CompletionStage<Void> climb(List<Long> elements, Map<Long, Long> outer) {
    if (elements.isEmpty()) return completedFuture(null);
    return queries
        .all(
            parts,
            Entity.ELEMENT_INSTANCE,
            ElementInstanceFields.ELEMENT_INSTANCE_KEY.in(elements),
            false)
        .thenCompose(
            found -> {
              var next = new HashSet<Long>();
              for (Hit element : found) {
                Long around = ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY.of(element);
                if (around == null) continue;
                outer.put(element.id(), around);
                if (!around.equals(ElementInstanceFields.PROCESS_INSTANCE_KEY.of(element)))
                  next.add(around);
              }
              next.removeAll(outer.keySet());
              return climb(List.copyOf(next), outer);
            });
  }

  /// Long values are read in one page, whose size has a limit.
  private CompletionStage<List<Hit>> withWholes(List<Hit> variables, Wanted wanted) {
    List<Long> keys =
        variables.stream()
            .filter(each -> isCut(each) && wanted.isWhole().test(name(each)))
            .map(Hit::id)
            .toList();
    var search =
        new Search(
            Entity.VARIABLE,
            VariableFields.VARIABLE_KEY.in(keys),
            List.of(),
            Page.first(Page.MAX_LIMIT),
            true);
    CompletionStage<Hits> wholes =
        keys.isEmpty() ? completedFuture(Hits.NONE) : queries.search(parts, search);
    return wholes.thenApply(
        found -> {
          var whole = new HashMap<Long, Hit>();
          for (Hit each : found.hits()) whole.put(each.id(), each);
          return variables.stream().map(each -> whole.getOrDefault(each.id(), each)).toList();
        });
  }

  private static boolean isCut(Hit variable) {
    return Boolean.TRUE.equals(VariableFields.IS_TRUNCATED.of(variable));
  }

  private static String name(Hit variable) {
    return requireNonNull(VariableFields.NAME.of(variable));
  }

  private static List<Value> values(List<Hit> variables) {
    return CompletedTasks.effective(variables).stream()
        .map(TaskValues::value)
        .sorted(Comparator.comparing(Value::name))
        .toList();
  }

  private static Value value(Hit variable) {
    String json = requireNonNull(VariableFields.VALUE.of(variable));
    String tenantId = requireNonNull(VariableFields.TENANT_ID.of(variable));
    // A long value that was read whole has the flag too.
    return new Value(name(variable), tenantId, json, isCut(variable) && !Field.isLong(json), null);
  }

  /// The variables of one task, including its draft or the values that it was completed with.
  CompletionStage<List<Value>> of(Hit task, Wanted wanted) {
    boolean isOpen = TaskFields.COMPLETION_DATE.of(task) == null;
    CompletionStage<JsonObject> entered =
        isOpen ? draftOf(task) : completedFuture(object(TaskFields.COMPLETION_VARIABLES.of(task)));
    String tenantId = requireNonNull(TaskFields.TENANT_ID.of(task));
    return of(List.of(task), wanted)
        .thenCombine(
            entered,
            (seen, values) -> {
              var byName = new TreeMap<String, Value>();
              for (Value each : requireNonNull(seen.get(task.id()))) byName.put(each.name(), each);
              var names = new HashSet<>(wanted.names());
              for (int i = 0; i < values.size(); i++) {
                String name = values.name(i);
                if (!names.isEmpty() && !names.contains(name)) continue;
                String json = new String(values.value(i), UTF_8);
                Value now =
                    byName.getOrDefault(name, new Value(name, tenantId, "null", false, null));
                byName.put(
                    name,
                    isOpen
                        ? new Value(name, tenantId, now.json(), now.isCut(), json)
                        : new Value(name, tenantId, json, false, null));
              }
              return List.copyOf(byName.values());
            });
  }

  /// Returns the draft of an open task; empty if it has none.
  CompletionStage<JsonObject> draftOf(Hit task) {
    long key = requireNonNull(TaskFields.ELEMENT_INSTANCE_KEY.of(task));
    return queries
        .search(parts, Search.one(Entity.TASK_ENTRY, key))
        .thenApply(
            found ->
                object(
                    found.hits().isEmpty()
                        ? null
                        : TaskEntryFields.VARIABLES.of(found.hits().getFirst())));
  }

  private static JsonObject object(@Nullable String json) {
    return json == null ? JsonObject.empty() : JsonObject.parse(json.getBytes(UTF_8));
  }
}
