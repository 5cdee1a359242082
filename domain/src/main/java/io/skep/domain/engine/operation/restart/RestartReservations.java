package io.skep.domain.engine.operation.restart;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.operation.restart.RestartCommand.AnswerRestartReservation;
import io.skep.domain.engine.operation.restart.RestartCommand.PendingRestart;
import io.skep.domain.engine.operation.restart.RestartCommand.ReserveForRestart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.operation.transfer.receipt.RestartReceipts;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.businessid.Uniqueness;
import io.skep.domain.engine.process.slot.Homes;

/// Obtains the unique business ID for a restart. An instance with a correlation key runs on the
/// partition of that key, while another partition, the ID's home, may own its business ID. The
/// instance's partition then asks the home for a reservation. When it has one, it makes the gateway
/// send the command again, because only that command carries the caller's name and permissions.
final class RestartReservations {
  private RestartReservations() {}

  /// Takes the business ID for the new instance.
  ///
  /// @return `true` if the instance may be created now; `false` if the command has been answered,
  ///   or will be answered when the home has responded
  static boolean admit(RestartProcessInstance command, RestartReceipts receipts, Turn turn) {
    var id = new UniqueId(command.tenantId(), command.bpmnProcessId(), command.businessId());
    int here = turn.state().partitionId();
    if (receipts.takeReservation()) return true;
    if (Homes.isHere(id.businessId(), turn)) return UniqueIds.admit(id, turn);
    var restart =
        new PendingRestart(command.endedInstanceKey(), id, command.isAgain(), here, turn.request());
    long epoch = turn.state().claims().uniqueness().epoch();
    Homes.deliver(id.businessId(), new ReserveForRestart(restart, epoch), turn);
    turn.answerLater();
    return false;
  }

  /// Runs on the home of the business ID.
  static void reserve(ReserveForRestart command, Turn turn) {
    PendingRestart restart = command.restart();
    Uniqueness uniqueness = turn.state().claims().uniqueness();
    boolean canDecide = command.epoch() <= uniqueness.epoch() && uniqueness.isComplete();
    boolean isInUse = canDecide && uniqueness.isOn() && !UniqueIds.isFree(restart.id(), turn);
    boolean isReserved = canDecide && !isInUse;
    if (isReserved) UniqueIds.hold(restart.id(), turn);
    Mail.deliver(
        restart.partitionId(), new AnswerRestartReservation(restart, isReserved, isInUse), turn);
  }

  static void answered(AnswerRestartReservation answer, Turn turn) {
    PendingRestart restart = answer.restart();
    var receipts = new RestartReceipts(restart.id().tenantId(), restart.endedInstanceKey(), turn);
    // A concurrent call for the same instance may have got the ID first.
    boolean isOvertaken =
        receipts.hasReservation() || (!restart.isAgain() && receipts.restartedAs() != 0);
    if (answer.isReserved()) {
      if (isOvertaken) UniqueIds.release(restart.id(), turn);
      else receipts.reserve(restart.id());
    }
    turn.reply(
        restart.request(),
        answer.isInUse() && !isOvertaken
            ? new Rejection(Rejection.Reason.ALREADY_EXISTS, UniqueIds.inUse(restart.id()))
            : new Answer.Redirected(restart.partitionId()));
  }
}
