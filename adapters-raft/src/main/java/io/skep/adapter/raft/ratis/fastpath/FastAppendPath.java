package io.skep.adapter.raft.ratis.fastpath;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Answer;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.SteadyState;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/// Sends a follower that has caught up its entries over the Command API, from the thread that has
/// appended them, and takes its answers on the event loop that reads them.
///
/// Either this line or Ratis' transport sends entries, never both. The line opens when Ratis has
/// nothing under way, and closes at anything out of the ordinary. It never goes back in the log:
/// Ratis then finds out where the follower is.
///
/// Ratis' lock on the partition may be held by callers, so it is never taken under this one.
public final class FastAppendPath {
  /// A follower that is further behind is left to a thread that may read the log from the disk.
  private static final int MOST_UNANSWERED = 64;

  /// Larger entries would hold up the commands that share the connection.
  private static final int MOST_BYTES = 256 << 10;

  /// So many heartbeats lie between two attempts to reach a follower that was not reached.
  private static final int BEATS_TO_PROBE = 10;

  private final LogAppender appender;
  private final LeaderState leader;
  private final FollowerCalls calls;
  private final FastAppendPaths.@Nullable Partition partition;
  private final SteadyState steady;
  private final RaftLog log;
  private final FollowerInfo follower;
  private final int nodeId;
  private final long logId;
  private final long term;

  private volatile boolean isOpen;

  /// Calls with entries.
  private volatile int unanswered;

  /// Whether the follower has answered a probe since the line failed.
  private volatile boolean isReachable;

  /// The number of the next call, and of the newest one that the follower has accepted.
  private final AtomicLong nextCall = new AtomicLong();

  private final AtomicLong acceptedCall = new AtomicLong(-1);

  private long sentIndex;
  private int beats;

  public FastAppendPath(LogAppender appender, LeaderState leader, FastAppendPaths paths) {
    this.leader = leader;
    this.appender = appender;
    RaftServer.Division division = appender.getServer();
    UUID group = division.getMemberId().getGroupId().getUuid();
    calls = paths.calls();
    partition = paths.partition(group);
    steady = new SteadyState(division);
    log = division.getRaftLog();
    follower = appender.getFollower();
    nodeId = Integer.parseInt(follower.getId().toString());
    logId = group.getLeastSignificantBits();
    term = division.getInfo().getCurrentTerm();
  }

  /// Missing only if the partition was closed before this path was made.
  private FastAppendPaths.Partition partition() {
    return requireNonNull(partition);
  }

  public boolean isOpen() {
    return isOpen;
  }

  /// Whether Ratis has to leave the entries to this line.
  public boolean isInCharge() {
    return isOpen || unanswered > 0;
  }

  /// The number that the next call gets.
  public long nextCall() {
    return nextCall.get();
  }

  /// Whether the follower has accepted this leader in that call or a later one.
  public boolean hasAcceptedSince(long call) {
    return acceptedCall.get() >= call;
  }

  /// Opens if it can. By the thread that sends for Ratis, while no entries are under way.
  public synchronized void tryToOpen() {
    long matched = follower.getMatchIndex();
    if (!isReachable
        || follower.getNextIndex() != matched + 1
        || leader.isFollowerBootstrapping(follower)) return;
    if (!TermIndex.valueOf(term, matched).equals(log.getTermIndex(matched))) return;
    sentIndex = matched;
    isOpen = true;
    send(-1);
  }

  /// Sends what the log has got since.
  ///
  /// @return whether that was all there is to do
  public boolean flush() {
    if (isOpen) send(-1);
    return isOpen;
  }

  /// Sends the follower a heartbeat with the commit index. The follower applies entries only then,
  /// many at a time.
  public void beat() {
    if (isOpen) {
      send(log.getLastCommittedIndex());
      if (appender.getHeartbeatWaitTimeMs() <= 0) wakeRatis();
    } else if (!isReachable && beats++ % BEATS_TO_PROBE == 0) {
      var probe = new AppendEntries(logId, term, -1, -1, List.of());
      calls.send(
          nodeId, partition().id(), probe, reply -> isReachable = reply instanceof Reply.Answered);
    }
  }

  /// @param committedIndex -1 unless it is a heartbeat
  private synchronized void send(long committedIndex) {
    if (!isOpen) return;
    List<byte[]> entries = unsent();
    // After the log was read: under the next leader it holds other entries, and commits them.
    if (entries == null
        || appender.getServer().getInfo().getCurrentTerm() != term
        || !appender.isRunning()) {
      close();
      return;
    }
    boolean isEmpty = entries.isEmpty();
    if (isEmpty && committedIndex < 0) return;

    var call = new AppendEntries(logId, term, sentIndex, committedIndex, entries);
    long last = sentIndex += entries.size();
    if (!isEmpty) {
      unanswered++;
      follower.updateNextIndex(last + 1);
    }
    long number = nextCall.getAndIncrement();
    calls.send(
        nodeId, partition().id(), call, reply -> answered(isEmpty ? -1 : last, number, reply));
  }

  /// @return `null` if there is something among them for Ratis to send
  private @Nullable List<byte[]> unsent() {
    try {
      long end = log.getNextIndex();
      if (end - follower.getMatchIndex() > MOST_UNANSWERED) return null;
      var entries = new ArrayList<byte[]>();
      int bytes = 0;
      for (long index = sentIndex + 1; index < end; index++) {
        LogEntryProto entry = log.get(index);
        if (entry == null || !entry.hasStateMachineLogEntry()) return null;
        bytes += entry.getSerializedSize();
        if (bytes > MOST_BYTES) return null;
        entries.add(entry.toByteArray());
      }
      return entries;
    } catch (IOException | IllegalStateException | IllegalArgumentException e) {
      // The log has failed or is closed, which Ratis will find as well.
      return null;
    }
  }

  /// @param last index of the last entry that was sent with it, -1 if none was
  private void answered(long last, long number, Reply reply) {
    if (reply instanceof Reply.Answered(Answer.Done _)) {
      follower.updateLastRpcResponseTime();
      // Heartbeats overtake entries, which wait for the disk.
      acceptedCall.accumulateAndGet(number, Math::max);
      if (last >= 0 && follower.updateMatchIndex(last)) steady.matched(leader, follower);
    } else {
      isReachable = false;
      close();
      // It may have them. It says so only in answer to another entry.
      if (last >= 0) Thread.startVirtualThread(partition().writeNothing());
    }
    if (last >= 0) ended();
  }

  private synchronized void ended() {
    if (--unanswered == 0 && !isOpen) wakeRatis();
  }

  private synchronized void close() {
    isOpen = false;
    wakeRatis();
  }

  private void wakeRatis() {
    appender.getEventAwaitForSignal().signal();
  }
}
