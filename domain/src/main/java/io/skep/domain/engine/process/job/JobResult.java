package io.skep.domain.engine.process.job;

import io.skep.domain.engine.VariableFilter;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// The result that a worker gives with a completed job, other than variables.
///
/// @param denied whether a task must not take the step that the worker was asked about
/// @param deniedReason why, maybe empty
/// @param corrections what the task is to be like instead, by the names of its attributes
/// @param activities what begins in an ad-hoc sub-process
/// @param done whether nothing more is to begin in it
/// @param endsRest whether what is active in it ends
public record JobResult(
    boolean denied,
    String deniedReason,
    JsonObject corrections,
    List<Activity> activities,
    boolean done,
    boolean endsRest) {
  static final JobResult NONE = new JobResult(false, "", JsonObject.empty());

  /// Of a task listener.
  public JobResult(boolean denied, String deniedReason, JsonObject corrections) {
    this(denied, deniedReason, corrections, List.of(), false, false);
  }

  /// Of somebody who chooses what is next in an ad-hoc sub-process.
  public JobResult(List<Activity> activities, boolean done, boolean endsRest) {
    this(false, "", JsonObject.empty(), activities, done, endsRest);
  }

  JobResult filtered(VariableFilter filter) {
    List<Activity> kept = Activity.filtered(activities, filter);
    return new JobResult(denied, deniedReason, corrections, kept, done, endsRest);
  }
}
