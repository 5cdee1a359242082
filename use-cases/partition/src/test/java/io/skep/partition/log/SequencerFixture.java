package io.skep.partition.log;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.port.in.LimitSettings;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.LogCodec;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.Replica;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.StoredState;
import java.util.ArrayList;
import java.util.List;

/// A sequencer on a log of two members, and what was applied where it is.
final class SequencerFixture {
  static final int MAX_IN_FLIGHT = 20;
  private static final int COMMAND_BYTES = 100;

  final SimulatedTime time = new SimulatedTime();
  final FakeMembership membership = new FakeMembership(1, 1);
  private final FakeCodec codec = new FakeCodec();
  final SimulatedLog log = new SimulatedLog();
  boolean hasRoom = true;
  boolean hasTime = true;
  int overdue;
  private final NoMetrics metrics =
      new NoMetrics() {
        @Override
        public void overdue(int partitionId) {
          overdue++;
        }
      };
  final Sequencer sequencer =
      new Sequencer(
          1,
          codec,
          new PartitionClock(time),
          new InFlightLimit(LimitSettings.fixed(MAX_IN_FLIGHT)),
          () -> hasRoom,
          () -> hasTime,
          () -> 0,
          new ClusterLogicVersion(membership),
          new OverdueCommands(1, time, time, metrics),
          1L << 30);
  final List<LogCodec.Entry> applied = new ArrayList<>();
  final SimulatedLog.Member member = log.join(0, new AnsweringReplica(), 0);
  final SimulatedLog.Member other = log.join(1, new IdleReplica(), 0);

  SequencerFixture() {
    sequencer.use(member);
  }

  Asker submit(long number) {
    return submit(number, COMMAND_BYTES);
  }

  Asker submit(long number, int bytes) {
    return submit(new ResolveIncident(number), bytes);
  }

  Asker submit(Command command, int bytes) {
    return submit(command, codec.encode(command, bytes));
  }

  Asker submit(Command command) {
    return submit(command, COMMAND_BYTES);
  }

  Asker submit(Command command, JobsAvailable session) {
    return submit(command, codec.encode(command, COMMAND_BYTES), session);
  }

  private Asker submit(Command command, byte[] encoded) {
    return submit(command, encoded, null);
  }

  private Asker submit(Command command, byte[] encoded, JobsAvailable session) {
    var asker = new Asker();
    sequencer.submit(new Pending(command, encoded, session, asker, !command.kind().endsWork(), 0));
    return asker;
  }

  /// As a gateway sends it.
  Asker submitWithTimeout(Command command, long timeoutMs) {
    var asker = new Asker();
    asker.leftMs = timeoutMs;
    byte[] encoded = codec.encode(command, COMMAND_BYTES);
    boolean isLimited = !command.kind().endsWork();
    sequencer.submit(
        new Pending(command, encoded, new FakeSession(), asker, isLimited, time.nanoTime()));
    return asker;
  }

  static long number(Command command) {
    return ((ResolveIncident) command).incidentKey();
  }

  /// How long each entry seems to take.
  long entryNanos = 1_000_000_000;

  /// Answers each command and does nothing else.
  private final class AnsweringReplica extends IdleReplica {
    @Override
    public void apply(long index, byte[] content, PartitionLog.Proposal own) {
      applied.add(codec.decodeEntry(content));
      if (!(own instanceof Sequencer.Batch batch)) return;
      for (Pending pending : batch.commands) pending.answer(new Answer.Done(1));
      sequencer.took(batch, entryNanos);
      sequencer.applied();
      sequencer.answered(batch);
    }

    @Override
    public void leading(long term) {
      sequencer.lead(term, 0, null);
    }

    @Override
    public void notLeading() {
      sequencer.follow();
    }
  }

  private static class IdleReplica implements Replica {
    @Override
    public void apply(long index, byte[] content, PartitionLog.Proposal own) {}

    @Override
    public void committed(long index) {}

    @Override
    public void leading(long term) {}

    @Override
    public void notLeading() {}

    @Override
    public void hold() {}

    @Override
    public void release() {}

    @Override
    public boolean isDrained() {
      return true;
    }

    @Override
    public boolean isAwaited() {
      return false;
    }

    @Override
    public void failed(Throwable cause) {}

    @Override
    public void use(Archive archive) {}

    @Override
    public Checkpoint checkpoint() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean wantsCheckpoint() {
      return false;
    }

    @Override
    public void restore(StoredState stored) {
      throw new UnsupportedOperationException();
    }
  }
}
