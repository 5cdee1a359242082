package io.skep.partition.directory;

import io.skep.domain.directory.Directory;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.directory.DirectoryFeed;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.DirectoryUpdated;
import io.skep.partition.leader.LeaderDuty;
import io.skep.partition.log.Sequencer;
import io.skep.partition.log.Withheld;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Serves the committed identity data (the directory) from the leader to the nodes that keep a copy
/// of it. Requests need no log entry, but a quorum confirms the leadership first.
public final class DirectoryServer implements LeaderDuty {

  private final Sequencer sequencer;

  /// Guarded by itself.
  private final DirectoryFeed feed = new DirectoryFeed();

  /// `null` on a follower, which may lack the memory to keep it while receiving a snapshot.
  private volatile @Nullable Directory committed;

  public DirectoryServer(Sequencer sequencer) {
    this.sequencer = sequencer;
  }

  /// Records a command's changes. Call it before the command's answer is withheld, so that a client
  /// that has the answer also sees the changes.
  public void ran(Directory before, Directory after, List<Event> events, Withheld withheld) {
    if (after.version() == before.version()) return;
    synchronized (feed) {
      feed.add(before, after, events);
    }
    if (sequencer.isLeading()) withheld.add(() -> committed = after);
  }

  @Override
  public void prepare(Engine engine) {
    committed = engine.state().directory().current();
  }

  @Override
  public void stop() {
    committed = null;
  }

  /// Answers with the changes or entries that a copy lacks.
  public void update(FetchDirectoryUpdate query, Reply.Listener listener) {
    confirmed(
        listener,
        latest -> {
          synchronized (feed) {
            return new DirectoryUpdated(
                feed.update(latest, query.knownVersion(), query.loadedUpTo()));
          }
        });
  }

  /// Confirms the leadership first: an isolated leader lacks the changes of its successor.
  private void confirmed(Reply.Listener listener, Function<Directory, PartitionResponse> answer) {
    var _ =
        sequencer
            .confirmLead()
            .whenComplete(
                (isLeading, _) -> {
                  Directory latest = committed;
                  listener.onReply(
                      Boolean.TRUE.equals(isLeading) && latest != null
                          ? new Reply.Answered(answer.apply(latest))
                          : sequencer.notLeader());
                });
  }
}
