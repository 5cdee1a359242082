package io.skep.adapter.access;

import io.skep.domain.directory.Directory;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.admin.directory.DirectoryTable;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import java.util.concurrent.CompletionStage;

/// An engine that holds the identity directory, and copies of it that update only on request.
public final class FirstPartition implements CommandGateway {
  private final EngineFixture engine = new EngineFixture();
  private final Clock clock;
  public volatile boolean isAway;

  public FirstPartition(Clock clock) {
    this.clock = clock;
  }

  @Override
  public synchronized void send(
      PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener) {
    engine.setClock(clock.nowMs());
    listener.onReply(
        isAway
            ? new Reply.Refused(Reply.Reason.UNREACHABLE, "it is away", -1)
            : new Reply.Answered(engine.process((Command) command).answer()));
  }

  public DirectoryCopy copy() {
    return new DirectoryCopy() {
      private volatile Directory current;

      @Override
      public Directory current() {
        return current;
      }

      @Override
      public CompletionStage<Void> refresh() {
        synchronized (FirstPartition.this) {
          DirectoryTable table = engine.state().directory();
          if (!isAway) current = table.current();
        }
        return DirectoryCopy.super.refresh();
      }
    };
  }
}
