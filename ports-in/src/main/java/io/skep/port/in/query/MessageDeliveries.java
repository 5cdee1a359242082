package io.skep.port.in.query;

import io.skep.domain.engine.Command;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Correlates a message to the instances that its sender selects, as Camunda 7 does, whichever
/// correlation key their model has. Only instances that the caller may update are selected. The
/// returned stages fail like those of [Queries].
public interface MessageDeliveries {

  /// A message reaches fewer subscriptions than this.
  int RECEIVER_LIMIT = 10_000;

  /// Finds out what [#deliver] would do, and changes nothing. If it would find no receiver, the
  /// result is [Found] with neither messages nor a start.
  ///
  /// @param waitMs how long to wait for selected instances that have work under way; 0 or more
  CompletionStage<Result> plan(TenantScope scope, Selection selection, long waitMs);

  /// Sends the message. If no selected instance receives it, it starts the processes that have a
  /// start event for it.
  ///
  /// @param waitMs as in [#plan]
  /// @param envelope restricts a command to the caller's scope, and attributes it to the caller
  CompletionStage<Result> deliver(
      TenantScope scope,
      Selection selection,
      long waitMs,
      JsonObject variables,
      UnaryOperator<Command> envelope);

  /// A message's name, and the criteria that its receivers must all meet.
  ///
  /// @param businessId empty for any. An instance that the message starts gets it
  /// @param variables values in the scope of the process instance
  /// @param localVariables values in the scope of the element that waits
  /// @param expectedCount how many subscriptions must match; `null` for any number
  record Selection(
      String name,
      String tenantId,
      @Nullable Long processInstanceKey,
      String businessId,
      JsonObject variables,
      JsonObject localVariables,
      Mode mode,
      @Nullable Long expectedCount) {}

  /// How many subscriptions a message is for.
  enum Mode {
    /// Exactly one, or else a start event.
    ONE,
    /// All that match, which may be none.
    ALL,
    /// Only start events.
    START
  }

  /// The outcome of a plan or a delivery.
  sealed interface Result {}

  /// What was sent, or would be.
  ///
  /// @param pending in a plan, the selected running instances that do not wait for the message.
  ///   After a delivery to all, those of them that were still busy when the wait ended
  /// @param canSkipStartEvents in a plan for all, whether a process has a start event for the
  ///   message, and each correlation after the first can and should skip it
  record Found(
      List<Message> messages,
      @Nullable Start start,
      List<Pending> pending,
      boolean canSkipStartEvents)
      implements Result {
    /// One without start events to skip.
    public Found(List<Message> messages, @Nullable Start start, List<Pending> pending) {
      this(messages, start, pending, false);
    }
  }

  /// A rejection, or a refusal of a partition. If some receivers have the message and others do
  /// not, it is a refusal for the reason [Reply.Reason#INTERRUPTED].
  record Failed(Reply reply) implements Result {}

  /// One correlation, which reaches one subscription in each of some processes.
  ///
  /// @param businessId that of the receivers; empty if they have none
  record Message(String correlationKey, String businessId, List<Receiver> receivers) {}

  /// An element that waits for the message.
  record Receiver(long processInstanceKey, long elementInstanceKey) {}

  /// The first of the processes that the message starts.
  ///
  /// @param processInstanceKey 0 in a plan
  record Start(long processInstanceKey, String processId, long version, long definitionKey) {}

  /// An instance that does not wait for the message.
  ///
  /// @param businessId empty if it has none
  /// @param isBusy whether it has work under way, after which it may wait for the message
  record Pending(long processInstanceKey, String businessId, boolean isBusy) {}
}
