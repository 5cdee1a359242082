package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.DetailsGiven;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import org.jspecify.annotations.Nullable;

/// Assigns a business ID to a running root instance that has none. An assigned ID cannot be
/// changed, and assignment is rejected while business IDs are unique.
public final class BusinessIds {
  private BusinessIds() {}

  static void assign(AssignBusinessId command, Turn turn) {
    long key = command.processInstanceKey();
    Rejection objection = objection(key, command.businessId(), turn);
    if (objection != null) {
      turn.reject(objection.reason(), objection.message());
      return;
    }
    assign(key, command.businessId(), turn);
    turn.answer(new Answer.Done(key));
  }

  /// Why an instance cannot be given a business ID. Assigning the ID that it already has is
  /// allowed, so that clients may retry.
  ///
  /// @return `null` if the ID can be assigned
  public static @Nullable Rejection objection(
      long processInstanceKey, String businessId, Turn turn) {
    if (businessId.isBlank())
      return refusal(Reason.INVALID_ARGUMENT, processInstanceKey, "the id is empty");
    if (businessId.length() > InstanceDetails.MAX_BUSINESS_ID)
      return refusal(
          Reason.INVALID_ARGUMENT,
          processInstanceKey,
          "the id has %d characters, and the maximum is %d"
              .formatted(businessId.length(), InstanceDetails.MAX_BUSINESS_ID));
    ElementInstance root = turn.sender().visible(turn.state().elements().get(processInstanceKey));
    if (root == null || root.scopeKey() != 0)
      return refusal(Reason.NOT_FOUND, processInstanceKey, "no such instance is running");
    String problem = problemOf(root, businessId, turn);
    return problem == null ? null : refusal(Reason.INVALID_STATE, processInstanceKey, problem);
  }

  private static @Nullable String problemOf(ElementInstance root, String businessId, Turn turn) {
    if (turn.state().claims().uniqueness().isOn())
      return "business ids are unique in this cluster: give the id when the instance is created";
    if (root.callerKey() != 0)
      return "it was created by a call activity: only root instances can be assigned one";
    String before = root.details().businessId();
    return before.isEmpty() || before.equals(businessId)
        ? null
        : "it already has one, which cannot be changed";
  }

  private static Rejection refusal(Reason reason, long key, String problem) {
    return new Rejection(
        reason,
        "Expected to assign a business id to process instance '%d', but %s"
            .formatted(key, problem));
  }

  /// Assigns an ID that has passed [#objection]. The instance's existing jobs, tasks and
  /// subscriptions do not get the ID.
  public static void assign(long processInstanceKey, String businessId, Turn turn) {
    ElementInstance root = turn.state().elements().get(processInstanceKey);
    if (!root.details().businessId().isEmpty()) return;
    turn.append(
        new DetailsGiven(processInstanceKey, root.details().assigned(businessId, turn.lastKey())));
    turn.append(new InstanceEvent.BusinessIdAssigned(processInstanceKey, root.place(), businessId));
  }
}
