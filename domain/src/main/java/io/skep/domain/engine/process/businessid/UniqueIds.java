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

/// Keeps business ids unique among running root instances. Clients' instances are created at the
/// home of their id; a message starts its instance on its own partition, once the home has granted
/// the id. An instance that is counted at the home releases its id when it ends, whatever the
/// setting is by then.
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

  /// Whether an instance needs the home's consent to have a business id, which may be empty.
  public static boolean isGuarded(String businessId, Turn turn) {
    return !businessId.isEmpty() && turn.state().claims().uniqueness().isOn();
  }

  /// Takes an id for an instance that a client creates, or else answers the client.
  ///
  /// @return whether the instance is to be created, as one that is counted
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

  /// Whether nobody has an id. To be asked at its home.
  public static boolean isFree(UniqueId id, Turn turn) {
    return Claims.isFree(id, turn);
  }

  /// Why no instance can be started with an id.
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

  /// A counted instance is about to end.
  public static void release(ElementInstance root, Turn turn) {
    release(UniqueId.of(root.definition(), root.details().businessId()), turn);
  }

  /// Moves the id of a counted instance to the process that it is migrated to, free there or not.
  public static void migrate(
      String businessId, ProcessDefinition from, ProcessDefinition to, Turn turn) {
    if (from.bpmnProcessId().equals(to.bpmnProcessId())) return;
    hold(UniqueId.of(to, businessId), turn);
    release(UniqueId.of(from, businessId), turn);
  }

  /// Counts one more holder of an id. At the home this and [#release] take effect at once: a
  /// follow-up might be left for a later turn, and be overtaken.

  public static void hold(UniqueId id, Turn turn) {
    if (Homes.isHere(id.businessId(), turn)) Claims.hold(id, turn);
    else Homes.deliver(id.businessId(), new HoldBusinessId(id), turn);
  }

  /// The same for a command that [Homes] has delivered. This partition has the claim, even if it
  /// has frozen the slot since.
  public static void holdAtHome(UniqueId id, Turn turn) {
    Claims.hold(id, turn);
  }

  /// Gives an id back that was granted or held.
  public static void release(UniqueId id, Turn turn) {
    if (Homes.isHere(id.businessId(), turn)) Claims.release(id, turn);
    else Homes.deliver(id.businessId(), new ReleaseBusinessId(id), turn);
  }
}
