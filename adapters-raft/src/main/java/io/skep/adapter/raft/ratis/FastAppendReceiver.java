package io.skep.adapter.raft.ratis;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.port.in.DiskRoom;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.impl.SteadyState;
import org.apache.ratis.server.protocol.TermIndex;

/// A follower's end of a [FastAppendPath].
final class FastAppendReceiver {
  private static final Reply DONE = new Reply.Answered(new Answer.Done(-1));

  private final SteadyState steady;
  private final long logId;
  private final DiskRoom room;
  private final ReplicaGuard guard;

  FastAppendReceiver(RatisGroup group, DiskRoom room, ReplicaGuard guard) {
    this.steady = group.steadyState();
    this.logId = group.id().getUuid().getLeastSignificantBits();
    this.room = room;
    this.guard = guard;
  }

  /// See [io.skep.port.out.PartitionLog#append].
  @SuppressWarnings("FutureReturnValueIgnored") // The leader is told of success and failure.
  void append(AppendEntries call, Reply.Listener leader) {
    try {
      boolean isWanted = call.log() == logId && room.isEnoughToReplicate();
      var previous = TermIndex.valueOf(call.term(), call.previousIndex());
      var written = isWanted ? steady.append(previous, entries(call), call.committedIndex()) : null;
      // After a snapshot, this can be the first message that has the leader's commit index.
      if (written != null && call.committedIndex() >= 0)
        guard.noteLeader(call.term(), call.committedIndex());
      if (written == null) leader.onReply(refusal("it is not ready for them"));
      else
        written.whenComplete(
            (_, failure) -> leader.onReply(failure == null ? DONE : refusal(failure.toString())));
    } catch (IOException | IllegalStateException | IllegalArgumentException e) {
      leader.onReply(refusal(e.toString()));
    }
  }

  private static List<LogEntryProto> entries(AppendEntries call) throws IOException {
    var entries = new ArrayList<LogEntryProto>(call.entries().size());
    for (byte[] bytes : call.entries()) {
      var entry = LogEntryProto.parseFrom(bytes);
      entries.add(entry);
      if (entry.getTerm() != call.term()
          || entry.getIndex() != call.previousIndex() + entries.size()
          || !entry.hasStateMachineLogEntry())
        throw new IOException("entry " + entry.getIndex() + " is out of place");
    }
    return entries;
  }

  private static Reply refusal(String why) {
    return new Reply.Answered(
        new Rejection(
            Rejection.Reason.INVALID_STATE,
            "Expected the follower to append entries, but: " + why));
  }
}
