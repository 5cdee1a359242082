package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.businessid.MessageStart;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.message.StartLockTable.Subject;
import java.util.List;

/// Starts instances for messages whose business IDs must be unique, once the ID's home partition
/// has answered. This partition reserved nothing meanwhile, so it checks all other conditions
/// again.
public final class UniqueStarts {
  private UniqueStarts() {}

  /// Handles the answer to a claim: starts an instance for each granted ID, or releases the ID.
  ///
  /// @param granted the IDs of the processes in which the business ID is held for the message
  public static void answered(MessageStart start, List<String> granted, Turn turn) {
    long key = start.messageKey();
    MessageContent content = start.content();
    Message kept = turn.state().messages().get(key);
    long first = 0;
    for (String processId : start.processIds()) {
      long instanceKey = 0;
      if (granted.contains(processId)) {
        // A message that could start the process on arrival still does, even if it has expired
        // since.
        boolean isThere = kept == null ? !start.isFromBuffer() : kept.isFor(processId);
        if (isThere) instanceKey = start(key, content, processId, turn);
        if (instanceKey == 0) UniqueIds.release(start.idIn(processId), turn);
      }
      if (first == 0) first = instanceKey;
      if (instanceKey == 0 && start.isFromBuffer())
        Messages.startNext(
            new Subject(content.tenantId(), processId, content.correlationKey()), key, turn);
    }
    if (start.request() != MessageSubscriptions.NOBODY)
      MovedMessages.reply(key, start.request(), answer(start, granted, first), turn);
  }

  private static Answer answer(MessageStart start, List<String> granted, long instanceKey) {
    MessageContent content = start.content();
    if (instanceKey != 0)
      return new Answer.MessageTaken(start.messageKey(), instanceKey, content.tenantId());
    return granted.isEmpty()
        ? new Rejection(
            Rejection.Reason.ALREADY_EXISTS,
            UniqueIds.inUse(start.idIn(start.processIds().getFirst())))
        : new Rejection(
            Rejection.Reason.NOT_FOUND,
            Correlations.problemOf(content.address(), content.businessId()));
  }

  /// Starts an instance with an ID that a buffered message has waited for, or releases the ID.
  public static void handedOver(UniqueId id, long messageKey, Turn turn) {
    Message kept = turn.state().messages().get(messageKey);
    boolean isThere = kept != null && kept.isLive(turn.nowMs()) && kept.isFor(id.bpmnProcessId());
    if (!isThere || start(messageKey, kept.content(), id.bpmnProcessId(), turn) == 0)
      UniqueIds.release(id, turn);
  }

  /// @return the key of the instance, 0 if the process cannot be started by the message now
  private static long start(long key, MessageContent content, String processId, Turn turn) {
    for (StartSubscription subscription : Messages.startedBy(content, turn)) {
      if (!subscription.bpmnProcessId().equals(processId)
          || Messages.isHeld(content, subscription, turn)) continue;
      InstanceDetails details = InstanceDetails.NONE.with(content.businessId()).counted();
      return Messages.start(key, content, subscription, details, turn);
    }
    return 0;
  }
}
