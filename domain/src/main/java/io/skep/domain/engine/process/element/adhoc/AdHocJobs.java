package io.skep.domain.engine.process.element.adhoc;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.IterationEnding;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Endings;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.job.Jobs;
import org.jspecify.annotations.Nullable;

/// Runs ad-hoc sub-processes whose activities a worker chooses. The worker gets a job at the start,
/// and another whenever an activity has ended. A sub-process has at most one job at a time.
public final class AdHocJobs {
  private AdHocJobs() {}

  /// Why a worker's choice is invalid, or `null` if it is valid.
  public static @Nullable String problemOf(JobResult result, long elementInstanceKey, Turn turn) {
    ElementInstance whole = turn.state().elements().get(elementInstanceKey);
    if (result.done() && !result.activities().isEmpty())
      return "it cannot begin activities of an ad-hoc sub-process that is done";
    for (Activity activity : result.activities())
      if (AdHocSubProcesses.findFirst(whole, activity.elementId(), turn) == null)
        return "there is no element '%s' that can be activated in ad-hoc sub-process '%s'"
            .formatted(activity.elementId(), whole.element().id());
    return null;
  }

  /// Creates a job that asks the worker for the next activities, and cancels the previous job.
  public static void ask(ElementInstance whole, AdHocSubProcess adHoc, Turn turn) {
    long asked = whole.part(PartKind.JOB);
    if (asked != 0) Jobs.cancel(asked, turn);
    // The job is created when the incident is resolved.
    else if (whole.part(PartKind.INCIDENT) != 0) return;
    Jobs.Offer offer = Jobs.offer(whole, adHoc.work(), turn);
    if (offer != null) Jobs.create(whole, offer, turn);
  }

  /// Creates the job after an incident was resolved.
  static void resume(ElementInstance whole, AdHocSubProcess adHoc, Turn turn) {
    boolean isAsked = whole.part(PartKind.JOB) != 0 || whole.iterations().ends();
    if (adHoc.work() != null && !isAsked) ask(whole, adHoc, turn);
  }

  static void goOn(long key, JobResult result, Turn turn) {
    ElementInstance whole = turn.state().elements().get(key);
    if (whole == null || !whole.isActive() || whole.isInterrupted()) return;
    if (Elements.isDoomed(whole, turn) || whole.iterations().ends()) return;
    var adHoc = (AdHocSubProcess) whole.element();
    if (result.done()) {
      turn.append(new IterationEnding(key, true));
      if (result.endsRest()) Endings.interrupt(key, adHoc.inner(), Turn.nothing(), turn);
      else AdHocSubProcesses.left(turn.state().elements().get(key), adHoc, turn);
      return;
    }
    if (result.endsRest()) AdHocSubProcesses.endRest(key, turn);
    for (Activity activity : result.activities())
      Scopes.occur(
          key,
          requireNonNull(AdHocSubProcesses.find(whole, activity.elementId())).index(),
          activity.variables(),
          turn);
  }
}
