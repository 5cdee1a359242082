package io.skep.domain.engine.process.businessid;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.AnswerClaim;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ClaimBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.CountInstances;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.HandOverBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.HoldBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.InstancesCounted;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ReleaseBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.SwitchUniqueness;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.message.UniqueStarts;
import io.skep.domain.engine.process.slot.Homes;
import java.util.List;

/// Keeps business IDs unique among running root instances. An instance that a client requests is
/// created on the home partition of its ID. A message starts its instance on its own partition,
/// once the home has granted the ID. An instance that the home has counted releases its ID when it
/// ends, even if uniqueness is off by then.
public final class UniqueIds {
  private UniqueIds() {}

  public static void process(BusinessIdCommand command, Turn turn) {
    switch (command) {
      case ConfigureUniqueness(boolean isOn) -> UniquenessSwitch.configure(isOn, turn);
      case SwitchUniqueness change -> UniquenessSwitch.take(change, turn);
      case CountInstances step -> UniquenessSwitch.count(step, turn);
      case InstancesCounted report -> UniquenessSwitch.counted(report, turn);
      case HoldBusinessId(UniqueId id) -> Claims.hold(id, turn);
      case ReleaseBusinessId(UniqueId id) -> Claims.release(id, turn);
      case ClaimBusinessId claim -> Claims.claim(claim, turn);
      case BusinessIdCommand.TakeOverClaim(Claim claim) ->
          turn.append(new BusinessIdEvent.ClaimChanged(turn.nextKey(), claim));
      case BusinessIdCommand.LocateWaiter query -> MovedClaims.report(query, turn);
      case BusinessIdCommand.WaiterLocated located -> MovedClaims.note(located, turn);
      case BusinessIdCommand.RecountHolders count -> HolderRecounts.advance(count, turn);
      case AnswerClaim(MessageStart start, List<String> granted) ->
          UniqueStarts.answered(start, granted, turn);
      case HandOverBusinessId(UniqueId id, long messageKey) ->
          UniqueStarts.handedOver(id, messageKey, turn);
    }
  }

  /// Whether the home must grant this business ID before an instance may use it. `false` for an
  /// empty ID.
  public static boolean isGuarded(String businessId, Turn turn) {
    return !businessId.isEmpty() && turn.state().claims().uniqueness().isOn();
  }

  /// Claims an ID for an instance that a client creates, or else redirects or rejects the request.
  ///
  /// @return whether the caller should create the instance and mark it as counted
  public static boolean admit(UniqueId id, Turn turn) {
    Answer redirection = Homes.redirection(id.businessId(), turn);
    if (redirection != null || !turn.state().claims().uniqueness().isComplete()) {
      turn.answer(
          redirection != null ? redirection : new Answer.Redirected(turn.state().partitionId()));
      return false;
    }
    if (!Claims.isFree(id, turn)) {
      turn.reject(Rejection.Reason.ALREADY_EXISTS, inUse(id));
      return false;
    }
    Claims.hold(id, turn);
    return true;
  }

  /// Whether no instance holds the ID. Call this on the ID's home partition.
  public static boolean isFree(UniqueId id, Turn turn) {
    return Claims.isFree(id, turn);
  }

  /// The rejection message for an ID that is in use.
  public static String inUse(UniqueId id) {
    return "Expected to create an instance of process '%s' with business id '%s', but one with this id is running: business ids are unique"
        .formatted(id.bpmnProcessId(), id.businessId());
  }

  /// Asks the home for the business id of a message.
  public static void claim(MessageStart start, Turn turn) {
    var claim = new ClaimBusinessId(turn.state().claims().uniqueness().epoch(), start);
    Homes.deliver(start.content().businessId(), claim, turn);
  }

  /// Counts an instance from before uniqueness was switched on.
  static void count(ElementInstance root, Turn turn) {
    InstanceDetails details = root.details();
    if (details.isCounted() || details.businessId().isEmpty() || root.callerKey() != 0) return;
    turn.append(new ElementEvent.BusinessIdCounted(root.key()));
    hold(UniqueId.of(root.definition(), details.businessId()), turn);
  }

  /// Releases the ID of a counted instance that is about to end.
  public static void release(ElementInstance root, Turn turn) {
    release(UniqueId.of(root.definition(), root.details().businessId()), turn);
  }

  /// Moves the ID of a counted instance to the target process of its migration, even if the ID is
  /// in use there.
  public static void migrate(
      String businessId, ProcessDefinition from, ProcessDefinition to, Turn turn) {
    if (from.bpmnProcessId().equals(to.bpmnProcessId())) return;
    hold(UniqueId.of(to, businessId), turn);
    release(UniqueId.of(from, businessId), turn);
  }

  /// Adds a holder to an ID. On the home partition, this method and [#release] take effect
  /// immediately, because a follow-up could be postponed to a later turn and be overtaken.

  public static void hold(UniqueId id, Turn turn) {
    if (Homes.isHere(id.businessId(), turn)) Claims.hold(id, turn);
    else Homes.deliver(id.businessId(), new HoldBusinessId(id), turn);
  }

  /// Like [#hold], for a command that [Homes] has delivered. This partition has the claim, even if
  /// it has frozen the slot since.
  public static void holdAtHome(UniqueId id, Turn turn) {
    Claims.hold(id, turn);
  }

  /// Releases an ID that was granted or held.
  public static void release(UniqueId id, Turn turn) {
    if (Homes.isHere(id.businessId(), turn)) Claims.release(id, turn);
    else Homes.deliver(id.businessId(), new ReleaseBusinessId(id), turn);
  }
}
