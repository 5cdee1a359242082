package io.skep.domain.engine.process.usertask;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.TaskSummarized;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.variable.MappedSources;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.Json;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Evaluates the summaries of user tasks of both kinds, and keeps those of open tasks current. A
/// failure becomes a part of the [TaskSummary], and never an incident. Each [Turn] has one
/// instance, which collects the variables that a step changes.
public final class TaskSummaries {
  /// How many summaries one step evaluates again.
  static final int MAX_UPDATES = 1_000;

  static final String OUTDATED =
      "The summary may be out of date, because one change of variables affected too many tasks.";

  /// The budget of those evaluations: a few hundred milliseconds.
  private static final long MAX_EXPRESSION_STEPS = 3_000_000;

  private static final int MAX_ERROR_CHARS = 400;

  /// The names of the changed variables that a summary may read, by the keys of their scopes.
  private final Map<Long, Set<String>> changes = new LinkedHashMap<>();

  /// Gives an element instance the summary that its element defines now, which may be none.
  public static void update(ElementInstance self, Turn turn) {
    if (turn.replays(Replayed.NO_TASK_SUMMARIES)) return;
    Expression expression = Assignment.summaryOf(self.element());
    store(self, expression == null ? TaskSummary.NONE : evaluate(expression, self, turn), turn);
  }

  /// Like [#update], if the element instance is a user task that has not ended.
  public static void updateIfOpen(ElementInstance self, Turn turn) {
    if (isOpen(self)) update(self, turn);
  }

  private static boolean isOpen(ElementInstance self) {
    return self.isActive() && (self.part(PartKind.USER_TASK) != 0 || self.part(PartKind.JOB) != 0);
  }

  private static void store(ElementInstance self, TaskSummary summary, Turn turn) {
    if (!summary.equals(self.taskSummary())) turn.append(new TaskSummarized(self.key(), summary));
  }

  private static TaskSummary evaluate(Expression expression, ElementInstance self, Turn turn) {
    var read = new LinkedHashSet<String>();
    Evaluation result = turn.evaluator().evaluateForDisplay(expression, self.key(), read);
    List<String> variables =
        turn.replays(Replayed.NO_MAPPED_SOURCES)
            ? List.copyOf(read)
            : MappedSources.including(read, self, turn.state());
    String error = errorOf(result);
    if (!error.isEmpty()) return new TaskSummary("", line(error, MAX_ERROR_CHARS), variables);
    var value = (Evaluation.Value) result;
    if (value.isNull()) return new TaskSummary("", "", variables);
    byte[] json = value.json();
    String text = json[0] == '"' ? Json.unquote(json) : new String(json, UTF_8);
    return new TaskSummary(line(text, TaskSummary.MAX_CHARS), "", variables);
  }

  /// Empty if the result can be shown, or is `null` on purpose.
  private static String errorOf(Evaluation result) {
    return switch (result) {
      case Evaluation.Failure failure -> "The expression failed: " + failure.message();
      case Evaluation.Value value ->
          switch (value.type()) {
            case NULL ->
                value.warnings().isEmpty()
                    ? ""
                    : "The expression gave null: " + String.join("; ", value.warnings());
            case ARRAY, OBJECT, OTHER -> "The expression must give a text, a number or a date.";
            case STRING, NUMBER, BOOLEAN, DATE, TIME, DATE_TIME, DURATION, PERIOD -> "";
          };
    };
  }

  /// Replaces each run of white space and control characters with a space, and cuts the result.
  private static String line(String text, int maxChars) {
    var line = new StringBuilder();
    int count = 0;
    boolean needsSpace = false;
    for (int at = 0; at < text.length() && count <= maxChars; ) {
      int c = text.codePointAt(at);
      at += Character.charCount(c);
      if (c == ' ' || Character.isISOControl(c)) {
        needsSpace = count > 0;
        continue;
      }
      if (needsSpace) line.append(' ');
      // The state stores UTF-8, which has no unpaired surrogates.
      line.appendCodePoint(Character.getType(c) == Character.SURROGATE ? '?' : c);
      count += needsSpace ? 2 : 1;
      needsSpace = false;
    }
    if (count <= maxChars) return line.toString();
    return line.substring(0, line.offsetByCodePoints(0, maxChars - 1)) + "…";
  }

  // ---- changes of variables

  /// Forgets the collected changes.
  public void clear() {
    changes.clear();
  }

  /// Whether no change is waiting for [#refresh].
  public boolean isEmpty() {
    return changes.isEmpty();
  }

  /// Collects a change if a summary of its process names the variable.
  public void note(VariableEvent.Assignment change, Turn turn) {
    ElementInstance root = turn.state().elements().get(change.processInstanceKey());
    if (root == null) return;
    Set<String> named = root.definition().model().summaryVariables();
    if (named.isEmpty() || !named.contains(change.name())) return;
    changes.computeIfAbsent(change.scopeKey(), _ -> new HashSet<>()).add(change.name());
  }

  /// Updates the summaries of the open tasks that have read a changed variable.
  public void refresh(Turn turn) {
    var taskKeys = new LinkedHashSet<Long>();
    changes.forEach((scopeKey, names) -> collectReaders(scopeKey, names, taskKeys, turn));
    changes.clear();
    int left = MAX_UPDATES;
    long lastStep = turn.expressionSteps() + MAX_EXPRESSION_STEPS;
    for (long key : taskKeys) {
      ElementInstance task = turn.state().elements().get(key);
      TaskSummary before = task.taskSummary();
      if (left-- > 0 && turn.expressionSteps() < lastStep) update(task, turn);
      else store(task, new TaskSummary(before.text(), OUTDATED, before.variables()), turn);
    }
  }

  private static void collectReaders(long key, Set<String> names, Set<Long> to, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (self == null) return;
    if (isOpen(self) && !Collections.disjoint(names, self.taskSummary().variables())) to.add(key);
    for (long child = self.firstChild(); child != 0; ) {
      collectReaders(child, names, to, turn);
      child = turn.state().elements().get(child).nextSibling();
    }
  }
}
