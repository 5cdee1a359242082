package io.skep.analysis.replay;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.value.CauseType;
import io.skep.domain.view.value.IncidentErrorType;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/// A recorded cause that reached a process instance from outside.
///
/// @param atMs epoch milliseconds
/// @param at the element instance that received it; for a boundary event, the activity
/// @param command takes the key of the job, task, timer, incident or element instance
/// @param context what the instance read or took while it handled the input
record Input(
    CauseType type,
    long atMs,
    Address at,
    Target target,
    JsonObject variables,
    LongFunction<Command> command,
    Context context) {
  /// The part of the element instance that an input is for.
  sealed interface Target {}

  record OfElement() implements Target {}

  record OfTask() implements Target {}

  record OfJob(JobKind kind, String type) implements Target {}

  record OfIncident(IncidentErrorType type) implements Target {}

  /// @param dueAtMs epoch milliseconds; 0 for any
  /// @param isManual whether it fired before it was due
  record OfTimer(String eventId, long dueAtMs, boolean isManual) implements Target {}

  record OfSignal(String name) implements Target {}

  /// @param key in the history
  /// @param processIds of the instances that got it together
  /// @param publishedMs epoch milliseconds; 0 unless it has competed with other events
  record OfMessage(
      long key, String name, String correlationKey, Set<String> processIds, long publishedMs)
      implements Target {}

  /// @param buffered later inputs: the messages that were already waiting in the buffer
  record Context(List<CreateClusterVariable> clusterVariables, List<Input> buffered) {}

  Input with(Target other) {
    return new Input(type, atMs, at, other, variables, command, context);
  }
}
