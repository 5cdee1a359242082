package io.skep.partition.leader;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.scale.ScaleTable.Scale;
import io.skep.partition.log.Effect;
import io.skep.port.out.Membership;
import java.util.function.Consumer;

/// Watches the partition count and layout in a leader's state, and passes changes on to the mail
/// sender and to gossip. In turn only.
public final class ScaleWatcher implements LeaderDuty {
  private final Membership membership;
  private final MailSender mail;

  private Scale seen;

  public ScaleWatcher(Membership membership, MailSender mail) {
    this.membership = membership;
    this.mail = mail;
  }

  /// Begins anew as leader: the one before may have told nobody.
  @Override
  public void prepare(Engine engine) {
    seen = null;
  }

  /// Checks the state for a new partition count or layout.
  ///
  /// @param whenCommitted does something once what has been applied so far is committed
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
