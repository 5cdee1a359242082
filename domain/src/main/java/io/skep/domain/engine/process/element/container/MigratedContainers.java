package io.skep.domain.engine.process.element.container;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Iterations;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocJobs;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Adapts a migrated multi-instance activity or ad-hoc sub-process to its new definition, by adding
/// the variables and the job that the new definition would have created at the start.
public final class MigratedContainers {
  private MigratedContainers() {}

  /// Adapts one element instance. Call this after all element instances have moved.
  ///
  /// @param from the instance's element before the migration
  public static void adapt(long key, Element from, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    // An instance that has not started is initialized when it starts.
    if (!self.isActive() || self.iterations() == null) return;
    self.element().adaptMigrated(self, from, turn);
  }

  public static void adaptLoop(
      ElementInstance whole, MultiInstance from, MultiInstance loop, Turn turn) {
    moveResults(whole, from, whole.iterations().size(), turn);
    for (long key = whole.firstChild(); key != 0; ) {
      ElementInstance activity = turn.state().elements().get(key);
      key = activity.nextSibling();
      byte[] item = local(activity, from.item(), turn);
      if (item != null) setIfMissing(activity, loop.item(), item, turn);
      String result = loop.resultVariable();
      if (result.isEmpty() || result.equals(from.resultVariable())) continue;
      // Its work may have written the result to an outer scope, and that value must not be hidden.
      boolean hasWorked = activity.hasChildren() || activity.isCompleting();
      JsonObject seen = Variables.visible(activity.key(), List.of(result), turn);
      byte[] value = hasWorked && !seen.isEmpty() ? seen.value(0) : Json.nullValue();
      setIfMissing(activity, result, value, turn);
    }
  }

  public static void adaptAdHoc(
      ElementInstance whole, AdHocSubProcess from, AdHocSubProcess adHoc, Turn turn) {
    AdHocSubProcesses.describeActivities(whole, adHoc, turn);
    moveResults(whole, from, 0, turn);
    long job = whole.part(PartKind.JOB);
    if (adHoc.work() == null && job != 0) Jobs.cancel(job, turn);
    ElementInstance self = turn.state().elements().get(whole.key());
    Iterations state = self.iterations();
    if (state.ends() || self.isInterrupted() || Elements.isDoomed(self, turn)) return;
    if (adHoc.work() != null) {
      if (from.work() == null) AdHocJobs.ask(self, adHoc, turn);
    } else if (from.work() != null || from.completion() != null) {
      // Nothing keeps it open any more, unless it has yet to run its first activity.
      if (adHoc.completion() == null && state.completed() > 0)
        AdHocSubProcesses.left(self, adHoc, turn);
    }
  }

  /// Initializes a new or renamed output collection with the existing results.
  ///
  /// @param size the length of the list of nulls to use if no results were collected
  private static void moveResults(ElementInstance whole, Element from, int size, Turn turn) {
    String name = whole.element().results();
    if (name.isEmpty() || name.equals(from.results())) return;
    byte[] collected = local(whole, from.results(), turn);
    set(whole, name, collected == null ? JsonArray.ofNulls(size) : collected, turn);
  }

  /// The value as JSON; `null` if the instance has no such variable of its own.
  private static byte @Nullable [] local(ElementInstance self, String name, Turn turn) {
    if (name.isEmpty()) return null;
    JsonObject found = Variables.local(self.key(), List.of(name), turn);
    return found.isEmpty() ? null : found.value(0);
  }

  private static void setIfMissing(ElementInstance self, String name, byte[] value, Turn turn) {
    if (!name.isEmpty() && local(self, name, turn) == null) set(self, name, value, turn);
  }

  private static void set(ElementInstance self, String name, byte[] value, Turn turn) {
    var variable = JsonObject.of(List.of(name), List.of(value));
    Variables.setLocal(self.key(), self.processInstanceKey(), variable, turn);
  }
}
