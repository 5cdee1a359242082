package io.skep.gateway.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.UserTaskState;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reconstructs the variables of completed tasks as they were at completion, including the entered
/// values. They are derived from former values in the history, so a completion stores no copy.
final class CompletedTasks {
  private final Map<Long, Completion> byTask = new HashMap<>();

  /// The replaced values of each variable by its key, oldest first.
  private final Map<Long, List<Former>> formers = new HashMap<>();

  /// The JSON of the replaced values that are needed, by [Former#number].
  private final Map<Long, Text> texts = new HashMap<>();

  private record Text(String json, boolean isLong) {}

  /// A replaced value. The history numbers replacements and completions in the order of the log.
  private record Former(long number, long variableKey, long replacedAtMs) {}

  /// The completion of a task.
  ///
  /// @param number its place among the replacements; `null` if an earlier release has indexed it.
  ///   Then timestamps give the order, and variables created later cannot be recognized
  private record Completion(
      long taskKey,
      @Nullable Long number,
      long atMs,
      long lastVariableKey,
      Map<String, Text> entered) {

    boolean precedes(Former former) {
      return number == null ? former.replacedAtMs >= atMs : former.number > number;
    }
  }

  private CompletedTasks() {}

  /// Reads what [#rewind] needs.
  ///
  /// @param parts the caller's tenants, with the permission to read the variables of these tasks
  /// @param tasks of [Entity#TASK], in any state
  /// @param variables the current variables of all scopes of these tasks
  /// @param isWhole for a variable name, whether a large value is returned without truncation
  static CompletionStage<CompletedTasks> read(
      Queries queries,
      TenantScope parts,
      List<Hit> tasks,
      List<Hit> variables,
      Predicate<String> isWhole) {
    var past = new CompletedTasks();
    List<Long> keys = tasks.stream().filter(CompletedTasks::isCompleted).map(Hit::id).toList();
    if (keys.isEmpty() || variables.isEmpty()) return completedFuture(past);
    Set<String> names = variables.stream().map(CompletedTasks::name).collect(Collectors.toSet());
    Set<Long> wholes =
        variables.stream()
            .filter(each -> isWhole.test(name(each)))
            .map(Hit::id)
            .collect(Collectors.toSet());
    return new Scan(
            search -> queries.search(parts, search),
            Entity.TASK,
            TaskFields.USER_TASK_KEY.in(keys),
            true)
        .map(task -> completion(task, names, isWhole))
        .thenCompose(
            completions -> {
              for (Completion each : completions) past.byTask.put(each.taskKey, each);
              return Scan.of(
                      queries, parts, Entity.VARIABLE_VALUE, replacedSince(completions, variables))
                  .map(CompletedTasks::former);
            })
        .thenCompose(
            found -> {
              past.formers.putAll(
                  found.stream()
                      .sorted(Comparator.comparingLong(Former::number))
                      .collect(Collectors.groupingBy(Former::variableKey)));
              return past.readTexts(queries, parts, wholes::contains, true);
            })
        .thenCompose(_ -> past.readTexts(queries, parts, key -> !wholes.contains(key), false))
        .thenApply(_ -> past);
  }

  static boolean isCompleted(Hit task) {
    return TaskFields.STATE.of(task) == UserTaskState.COMPLETED;
  }

  private static Completion completion(Hit task, Set<String> names, Predicate<String> isWhole) {
    String json = requireNonNullElse(TaskFields.COMPLETION_VARIABLES.of(task), "{}");
    JsonObject sent = JsonObject.parse(json.getBytes(UTF_8));
    var entered = new HashMap<String, Text>();
    for (int i = 0; i < sent.size(); i++) {
      String name = sent.name(i);
      if (!names.contains(name)) continue;
      String value = new String(sent.value(i), UTF_8);
      entered.put(
          name, new Text(isWhole.test(name) ? value : Field.cut(value), Field.isLong(value)));
    }
    Long number = TaskFields.COMPLETION_NUMBER.of(task);
    return new Completion(
        task.id(),
        number,
        requireNonNullElse(TaskFields.COMPLETION_DATE.of(task), 0L),
        number == null
            ? Long.MAX_VALUE
            : requireNonNullElse(TaskFields.LAST_VARIABLE_KEY.of(task), 0L),
        entered);
  }

  private static Condition replacedSince(List<Completion> completions, List<Hit> variables) {
    var since = new ArrayList<Condition>();
    completions.stream()
        .filter(each -> each.number != null)
        .mapToLong(each -> requireNonNull(each.number))
        .min()
        .ifPresent(
            first ->
                since.add(VariableValueFields.VARIABLE_VALUE_KEY.compare(Operator.GREATER, first)));
    completions.stream()
        .filter(each -> each.number == null)
        .mapToLong(Completion::atMs)
        .min()
        .ifPresent(
            first ->
                since.add(VariableValueFields.REPLACED_DATE.compare(Operator.GREATER, first - 1)));
    return Condition.all(
        VariableValueFields.PROCESS_INSTANCE_KEY.in(
            variables.stream().map(VariableFields.PROCESS_INSTANCE_KEY::of).distinct().toList()),
        VariableValueFields.VARIABLE_KEY.in(variables.stream().map(Hit::id).toList()),
        new Condition.Any(since));
  }

  private static Former former(Hit value) {
    return new Former(
        value.id(),
        requireNonNull(VariableValueFields.VARIABLE_KEY.of(value)),
        requireNonNullElse(VariableValueFields.REPLACED_DATE.of(value), 0L));
  }

  /// @param isWanted by the key of a variable
  private CompletionStage<Void> readTexts(
      Queries queries, TenantScope parts, Predicate<Long> isWanted, boolean whole) {
    var numbers = new HashSet<Long>();
    for (long variableKey : formers.keySet()) {
      if (isWanted.test(variableKey)) addHeld(variableKey, byTask.values(), numbers);
    }
    if (numbers.isEmpty()) return completedFuture(null);
    return queries
        .all(
            parts, Entity.VARIABLE_VALUE, VariableValueFields.VARIABLE_VALUE_KEY.in(numbers), whole)
        .thenAccept(
            found -> {
              for (Hit each : found)
                texts.put(
                    each.id(),
                    new Text(
                        requireNonNull(VariableValueFields.VALUE.of(each)),
                        Boolean.TRUE.equals(VariableValueFields.IS_TRUNCATED.of(each))));
            });
  }

  private void addHeld(long variableKey, Collection<Completion> completions, Set<Long> numbers) {
    for (Completion each : completions) {
      Former held = heldAt(each, variableKey);
      if (held != null) numbers.add(held.number);
    }
  }

  /// The value that a variable had at a completion; `null` if it has not changed since.
  private @Nullable Former heldAt(Completion completion, long variableKey) {
    for (Former each : formers.getOrDefault(variableKey, List.of()))
      if (completion.precedes(each)) return each;
    return null;
  }

  /// The variables that a task had at completion; the same list if it is not completed.
  ///
  /// @param variables the current ones of the task's scopes, innermost first. The result keeps this
  ///   order
  List<Hit> rewind(Hit task, List<Hit> variables) {
    Completion completion = byTask.get(task.id());
    if (completion == null) return variables;
    // An entered value was written to the innermost variable of its name, or created a variable.
    var receivers = new HashMap<String, Hit>();
    for (Hit each : variables) {
      receivers.merge(
          name(each),
          each,
          (inner, outer) ->
              inner.id() <= completion.lastVariableKey || inner.id() < outer.id() ? inner : outer);
    }
    var then = new ArrayList<Hit>();
    for (Hit each : variables) {
      Text entered = completion.entered.get(name(each));
      if (entered != null && each.equals(receivers.get(name(each)))) then.add(with(each, entered));
      else if (each.id() <= completion.lastVariableKey) {
        Former held = heldAt(completion, each.id());
        Text text = held == null ? null : texts.get(held.number);
        then.add(text == null ? each : with(each, text));
      }
    }
    return then;
  }

  /// Omits the variables that a variable of the same name in an inner scope shadows.
  ///
  /// @param variables the innermost first
  static List<Hit> effective(List<Hit> variables) {
    var names = new HashSet<String>();
    return variables.stream().filter(each -> names.add(name(each))).toList();
  }

  private static Hit with(Hit variable, Text text) {
    var values = new ArrayList<>(variable.values());
    values.set(VariableFields.VALUE.index(), text.json);
    values.set(VariableFields.IS_TRUNCATED.index(), text.isLong);
    return new Hit(variable.id(), values);
  }

  private static String name(Hit variable) {
    return requireNonNull(VariableFields.NAME.of(variable));
  }
}
