package io.skep.domain.engine.admin.recovery;

import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.scale.ScaleCommand.FlushMail;
import io.skep.domain.engine.admin.scale.ScaleTable.Scale;
import org.jspecify.annotations.Nullable;

/// Delays the retirement of a partition after a forced recovery.
///
/// The partition must reconcile first, because partition 1 waits for its reports. Its leader then
/// gives every other partition a [FlushMail] again, because the earlier one or its answer may be
/// lost. This is not part of the replicated state: a new leader starts over.
public final class RepeatedFlush {
  private final long recoveryId;

  /// The partitions up to this ID have accepted their [FlushMail].
  private int askedUpTo;

  /// The value of [Scale#unflushed] once all have answered.
  private int target;

  private boolean isFinished;

  /// The leader's next action while the retirement is delayed.
  ///
  /// @param waitingFor a human-readable reason
  /// @param partitionToAsk gets a [FlushMail], followed by a call of [#asked]; 0 for none
  public record Delay(String waitingFor, int partitionToAsk) {}

  public RepeatedFlush(long recoveryId) {
    this.recoveryId = recoveryId;
  }

  /// What delays the retirement, or `null` if it can continue. To be called between two turns.
  ///
  /// @param state of the retiring partition
  public @Nullable Delay next(State state) {
    if (isFinished) return null;
    int self = state.partitionId();
    RecoveryMark mark = RecoveryMark.of(state);
    if (mark.id() != recoveryId || !mark.isDone())
      return new Delay("partition %d to reconcile with the others".formatted(self), 0);
    Scale scale = state.scale().get();
    String mail = "the last messages to and from partition %d".formatted(self);
    if (scale.isRetired()) {
      if (askedUpTo == 0) {
        // The request bypasses the mailbox, and must not overtake its messages.
        if (state.mailboxes().hasUnacknowledged()) return new Delay(mail, 0);
        target = scale.unflushed() - (self - 1);
      }
      if (askedUpTo < self - 1) return new Delay(mail, askedUpTo + 1);
      if (scale.unflushed() > target) return new Delay(mail, 0);
    }
    isFinished = true;
    return null;
  }

  /// Records that the partition named by the last [Delay] has accepted its [FlushMail].
  public void asked() {
    askedUpTo++;
  }
}
