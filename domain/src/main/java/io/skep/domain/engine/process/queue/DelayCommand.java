package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// The steps with which events and results wait among the causes of a delayed instance, and the
/// message that announces such instances to other partitions.
public sealed interface DelayCommand extends Command {
  CommandKind KIND = CommandKind.step();

  @Override
  default CommandKind kind() {
    return KIND;
  }

  /// Fires a timer that has become due, or would have without the delay.
  ///
  /// @param isManual whether an operator has triggered it, whatever its date
  /// @param seenAtMs when it would have fired, so that a cycle has its later dates too; 0 if it has
  ///   waited for a resumption or an operator
  record TriggerQueuedTimer(long timerKey, boolean isManual, long seenAtMs)
      implements DelayCommand {}

  /// Gives a deadline that was started late its date without the delay, unless it would end work
  /// that was delayed too. That is known only when the earlier causes have run.
  record AdvanceDeadline(long timerKey, long atMs) implements DelayCommand {}

  /// Correlates a message that a subscription holds.
  record TakeQueuedMessage(long subscriptionKey, long messageKey) implements DelayCommand {}

  /// Lets workers activate a job, whose variables the earlier causes could still have changed.
  record OfferJob(long jobKey) implements DelayCommand {}

  /// Looks for the event that catches the error of a job.
  record CatchJobError(long jobKey, String errorCode, String errorMessage, JsonObject variables)
      implements DelayCommand {}

  /// Sets the variables of a failed job, or of the job of an ad-hoc sub-process.
  record SetJobVariables(long elementInstanceKey, JsonObject variables, boolean hasFailed)
      implements DelayCommand {}

  /// Replaces what a partition knows of the delayed instances of another one.
  record AnnounceLags(int partitionId, List<Lag> lags) implements DelayCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().needing(Feature.WHOLE_CAUSES);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
