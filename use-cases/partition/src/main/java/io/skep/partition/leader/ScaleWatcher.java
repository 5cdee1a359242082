package io.skep.partition.leader;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.scale.ScaleTable.Scale;
import io.skep.partition.log.Effect;
import io.skep.port.out.Membership;
import java.util.function.Consumer;

/// Watches the partition count and layout in a leader's state, and passes changes to the
/// [MailSender] and to gossip. Requires the engine's lock.
public final class ScaleWatcher implements LeaderDuty {
  private final Membership membership;
  private final MailSender mail;

  private Scale seen;

  public ScaleWatcher(Membership membership, MailSender mail) {
    this.membership = membership;
    this.mail = mail;
  }

  /// Makes a new leader publish the layout again, because its predecessor may not have done so.
  @Override
  public void prepare(Engine engine) {
    seen = null;
  }

  /// Checks the state for a new partition count or layout.
  ///
  /// @param whenCommitted releases an effect once all applied entries are committed
  @SuppressWarnings("ReferenceEquality") // each change makes a new object
  public void look(Engine engine, Consumer<Effect> whenCommitted) {
    Scale now = engine.state().scale().get();
    if (now == seen) return;
    if (seen == null || now.partitionCount() != seen.partitionCount())
      mail.reset(engine.partitionCount());
    if (now.layout() != null) whenCommitted.accept(() -> membership.publish(now.layout()));
    seen = now;
  }
}
