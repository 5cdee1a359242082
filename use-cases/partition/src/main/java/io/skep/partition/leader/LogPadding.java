package io.skep.partition.leader;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.erasure.ErasureCommand.PadLog;
import io.skep.domain.engine.admin.erasure.ErasureMark;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.Scheduler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Appends one log file's worth of padding after an erasure. The log file that contains the erased
/// values is then complete on every replica, and can be deleted.
public final class LogPadding implements LeaderDuty {
  private static final int PIECE_BYTES = 256 << 10;

  /// The pause between two pieces, which limits padding to about 12 MB per second.
  private static final long PAUSE_MS = 20;

  private final Scheduler scheduler;
  private final DueTrigger.Proposer proposer;
  private final Supplier<PartitionLog> log;
  private volatile AtomicBoolean isUnderWay = new AtomicBoolean();
  private volatile ErasureMark scrub = ErasureMark.NONE;
  private volatile boolean isLeading;

  public LogPadding(Scheduler scheduler, DueTrigger.Proposer proposer, Supplier<PartitionLog> log) {
    this.scheduler = scheduler;
    this.proposer = proposer;
    this.log = log;
  }

  @Override
  public void start(Engine engine) {
    isUnderWay = new AtomicBoolean();
    isLeading = true;
    changed(engine.state().scrubs().last());
  }

  @Override
  public void stop() {
    isLeading = false;
  }

  /// To be called when an entry has changed the partition's last scrub.
  public void changed(ErasureMark last) {
    scrub = last;
    goOn();
  }

  private void goOn() {
    if (!isLeading || !scrub.isOrdered() || scrub.paddedBytes() >= log.get().fileBytes()) return;
    AtomicBoolean ofThisLead = isUnderWay;
    if (!ofThisLead.compareAndSet(false, true)) return;
    int bytes = Math.min(PIECE_BYTES, log.get().maxEntryBytes() / 2);
    proposer.propose(
        new PadLog(new byte[bytes]),
        _ ->
            scheduler.schedule(
                PAUSE_MS,
                () -> {
                  ofThisLead.set(false);
                  goOn();
                }));
  }
}
