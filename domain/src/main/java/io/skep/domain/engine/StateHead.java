package io.skep.domain.engine;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.batch.BatchTable;
import io.skep.domain.engine.batch.RunningBatch;
import io.skep.domain.engine.businessid.Uniqueness;
import io.skep.domain.engine.clock.ClockSetting;
import io.skep.domain.engine.clock.PartitionTime;
import io.skep.domain.engine.clustervariable.ClusterVariable;
import io.skep.domain.engine.clustervariable.ClusterVariableTable;
import io.skep.domain.engine.directory.StoredDirectory;
import io.skep.domain.engine.document.DocumentListing;
import io.skep.domain.engine.erasure.Scrub;
import io.skep.domain.engine.listener.GlobalListener;
import io.skep.domain.engine.listener.GlobalListenerTable;
import io.skep.domain.engine.outbox.MailboxTable;
import io.skep.domain.engine.scale.ScaleTable.Scale;
import io.skep.domain.engine.trace.Sampling;
import io.skep.domain.engine.trace.TraceSetting;
import java.util.List;

/// The part of a stored state that is written as a whole each time: everything that is no
/// aggregate.
///
/// To take one costs little, whatever there is: messages for other partitions and follow-ups that
/// were left, of which there may be many, never change and are written later, perhaps by another
/// thread.
final class StateHead {
  /// Grows with each change of the format of heads and aggregates. The next is 20, and has all that
  /// 9 to 19 have.
  private static final int FORMAT = 8;

  /// With the setting of a clock that was moved. Others are written in the format before, which
  /// older versions read.
  private static final int WITH_MOVED_CLOCK = 9;

  /// With batches that have not ended. Others are written in a format before, likewise.
  private static final int WITH_BATCHES = 10;

  /// With cluster variables. Others are written in a format before, likewise.
  private static final int WITH_CLUSTER_VARIABLES = 11;

  /// With global listeners. Likewise.
  private static final int WITH_GLOBAL_LISTENERS = 12;

  /// With the id of the last backup. Likewise.
  private static final int WITH_BACKUP = 13;

  /// With what is known of a cluster that was changed. Likewise.
  private static final int WITH_SCALE = 14;

  /// With a count of the instances that signals among the follow-ups have started. Likewise.
  private static final int WITH_SIGNAL_STARTS = 15;

  /// Of every state in which logic version 4 has had a part. Older versions refuse those anyway.
  private static final int WITH_LOGIC_4 = 16;

  /// With a directory that was ever changed. Others are written in the format before.
  private static final int WITH_DIRECTORY = 17;

  /// Of every state in which logic version 7 has had a part. It says whether a directory follows.
  private static final int WITH_LOGIC_7 = 18;

  /// Of every state in which logic version 8 has had a part.
  private static final int WITH_LOGIC_8 = 19;

  /// The oldest format that is still read.
  private static final int OLDEST_FORMAT = 5;

  /// From this one on there are timers that start processes.
  private static final int WITH_START_TIMERS = 7;

  /// From this one on there are decisions, forms and other files.
  private static final int WITH_RESOURCES = 8;

  /// The oldest behaviour of the engine that is still known.
  private static final int OLDEST_LOGIC = 1;

  private final StateWriter out = new StateWriter();
  private final MailboxTable.Frozen mailboxes;
  private final List<Command> backlog;
  private final ClockSetting clock;
  private final List<RunningBatch> batches;
  private final List<ClusterVariable> clusterVariables;
  private final List<GlobalListener> listeners;
  private final DocumentListing documents;

  /// `null` if it was never changed.
  private final StoredDirectory directory;

  private final byte[] contextClaims;
  private final byte[] jobTypes;
  private final byte[] quotas;
  private final byte[] timerControls;
  private final Scrub scrub;
  private final long backupId;
  private final long restoredId;
  private final Scale scale;
  private final Sampling sampling;
  private final Uniqueness uniqueness;
  private final long signalStarts;
  private final int format;

  private StateHead(State state, long position, long nowMs) {
    clock = state.time().setting();
    batches = state.batches().all();
    clusterVariables = state.clusterVariables().all();
    listeners = state.globalListeners().all();
    documents = state.documents().listing();
    directory = state.directory().stored();
    contextClaims = state.processes().inbound().stored();
    jobTypes = state.jobTypes().stored();
    quotas = state.quotas().stored();
    timerControls = state.startTimers().controls();
    scrub = state.scrubs().last();
    backupId = state.backupMark().backupId();
    restoredId = state.backupMark().restoredId();
    scale = state.scale().get();
    sampling = state.tracing().sampling();
    uniqueness = state.claims().uniqueness();
    signalStarts = state.backlog().signalStarts();
    int logicVersion = state.logicVersion() == 0 ? Engine.LOGIC_VERSION : state.logicVersion();
    format = format(logicVersion);
    out.writeInt(format).writeInt(logicVersion).writeInt(state.partitionId());
    out.writeLong(position).writeLong(nowMs).writeLong(state.lastKey());
    state.due().write(out);
    state.processes().write(out);
    state.distributions().write(out);
    state.startSubscriptions().write(out);
    state.startTimers().write(out);
    state.resources().write(out);
    mailboxes = state.mailboxes().freeze();
    backlog = state.backlog().commands();
  }

  /// The oldest one that has all there is.
  private int format(int logicVersion) {
    if (logicVersion >= 8) return WITH_LOGIC_8;
    if (logicVersion >= 7 || !uniqueness.isNever()) return WITH_LOGIC_7;
    if (directory != null) return WITH_DIRECTORY;
    if (logicVersion >= 4 || restoredId != 0) return WITH_LOGIC_4;
    if (signalStarts != 0) return WITH_SIGNAL_STARTS;
    if (scale.isChanged()) return WITH_SCALE;
    if (backupId != 0) return WITH_BACKUP;
    if (!listeners.isEmpty()) return WITH_GLOBAL_LISTENERS;
    if (!clusterVariables.isEmpty()) return WITH_CLUSTER_VARIABLES;
    if (!batches.isEmpty()) return WITH_BATCHES;
    return clock.isMoved() ? WITH_MOVED_CLOCK : FORMAT;
  }

  /// Between two turns.
  static StateHead of(State state, long position, long nowMs) {
    return new StateHead(state, position, nowMs);
  }

  /// Once. The state may have gone on.
  byte[] toBytes() {
    mailboxes.write(out);
    FollowUpBacklog.write(backlog, out);
    if (format >= WITH_MOVED_CLOCK) PartitionTime.write(clock, out);
    if (format >= WITH_BATCHES) BatchTable.write(batches, out);
    if (format >= WITH_CLUSTER_VARIABLES) ClusterVariableTable.write(clusterVariables, out);
    if (format >= WITH_GLOBAL_LISTENERS) GlobalListenerTable.write(listeners, out);
    if (format >= WITH_BACKUP) out.writeLong(backupId);
    if (format >= WITH_SCALE) scale.write(out);
    if (format >= WITH_SIGNAL_STARTS) out.writeLong(signalStarts);
    if (format >= WITH_LOGIC_4) out.writeLong(restoredId);
    if (format >= WITH_LOGIC_4) documents.write(out);
    if (format >= WITH_LOGIC_7) out.writeBoolean(directory != null);
    if (directory != null) directory.write(out);
    if (format >= WITH_LOGIC_7) uniqueness.write(out);
    if (format >= WITH_LOGIC_7) out.writeBytes(contextClaims);
    if (format >= WITH_LOGIC_7) ClusterVariableTable.writeDescriptions(clusterVariables, out);
    if (format >= WITH_LOGIC_8) out.writeBytes(jobTypes);
    if (format >= WITH_LOGIC_8) out.writeBytes(quotas);
    if (format >= WITH_LOGIC_8) out.writeBytes(timerControls);
    if (format >= WITH_LOGIC_8) scrub.write(out);
    if (format >= WITH_LOGIC_8) TraceSetting.write(sampling, out);
    return out.toBytes();
  }

  /// Reads into an engine that is new.
  static void read(byte[] bytes, Engine engine) {
    State state = engine.state();
    var in = new StateReader(bytes);
    int format = in.readInt();
    check("state format", format, OLDEST_FORMAT, WITH_LOGIC_8);
    int logicVersion = in.readInt();
    check("logic version", logicVersion, OLDEST_LOGIC, Engine.LOGIC_VERSION);
    state.acted(logicVersion);
    int writtenBy = in.readInt();
    if (writtenBy != state.partitionId()) {
      throw new CorruptStateException(
          "Expected the state of partition %d, but it is that of partition %d"
              .formatted(state.partitionId(), writtenBy));
    }
    engine.restore(in.readLong(), in.readLong());
    state.restoreLastKey(in.readLong());
    state.due().read(in);
    state.processes().read(in);
    state.distributions().read(in);
    state.startSubscriptions().read(in);
    if (format >= WITH_START_TIMERS) state.startTimers().read(in);
    if (format >= WITH_RESOURCES) state.resources().read(in);
    state.mailboxes().read(in);
    state.backlog().read(in);
    if (format >= WITH_MOVED_CLOCK) state.time().read(in);
    if (format >= WITH_BATCHES) state.batches().read(in);
    if (format >= WITH_CLUSTER_VARIABLES) state.clusterVariables().read(in);
    if (format >= WITH_GLOBAL_LISTENERS) state.globalListeners().read(in);
    if (format >= WITH_BACKUP) state.backupMark().restore(in.readLong());
    if (format >= WITH_SCALE) state.scale().read(in);
    if (format >= WITH_SIGNAL_STARTS) state.backlog().restoreSignalStarts(in.readLong());
    if (format >= WITH_LOGIC_4) state.backupMark().restoreRestoredId(in.readLong());
    if (format >= WITH_LOGIC_4) state.documents().read(in);
    boolean hasDirectory = format >= WITH_LOGIC_7 ? in.readBoolean() : format == WITH_DIRECTORY;
    if (hasDirectory) state.directory().read(in);
    if (format >= WITH_LOGIC_7) state.claims().restore(Uniqueness.read(in));
    if (format >= WITH_LOGIC_7) state.processes().inbound().read(in.readBytes());
    if (format >= WITH_LOGIC_7) state.clusterVariables().readDescriptions(in);
    if (format >= WITH_LOGIC_8) state.jobTypes().read(in.readBytes());
    if (format >= WITH_LOGIC_8) state.quotas().read(in.readBytes());
    if (format >= WITH_LOGIC_8) state.startTimers().readControls(in.readBytes());
    if (format >= WITH_LOGIC_8) state.scrubs().restore(Scrub.read(in));
    if (format >= WITH_LOGIC_8) state.tracing().read(in);
    if (!in.atEnd())
      throw new CorruptStateException("Expected the end of a state's head, but there is more");
  }

  private static void check(String what, int found, int oldest, int newest) {
    if (found >= oldest && found <= newest) return;
    String range = oldest == newest ? String.valueOf(newest) : "%d to %d".formatted(oldest, newest);
    throw new CorruptStateException(
        "Expected %s %s, but it is %d: it was written by %s version"
            .formatted(what, range, found, found > newest ? "a newer" : "an older"));
  }
}
