package io.skep.partition.directory;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.directory.DirectoryFeed;
import io.skep.domain.engine.admin.directory.DirectoryLimits;
import io.skep.domain.protocol.PartitionQuery.FetchDirectory;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.DirectoryFetched;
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
  private static final Rejection TOO_LARGE =
      new Rejection(
          Rejection.Reason.INVALID_STATE,
          "Expected at most %d entries and %d bytes of identity data for a gateway of an earlier release, but there is more: upgrade this gateway"
              .formatted(DirectoryLimits.MAX_UNPAGED_ENTRIES, DirectoryLimits.MAX_UNPAGED_BYTES));

  private static final int LIST_BYTES = 16;

  private final Sequencer sequencer;

  /// Guarded by itself.
  private final DirectoryFeed feed = new DirectoryFeed();

  /// `null` on a follower, which may lack the memory to keep it while receiving a snapshot.
  private volatile @Nullable Directory committed;

  /// The last version that was found too large for one message.
  private volatile long tooLargeVersion = -1;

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

  /// Answers a gateway of an earlier release with the whole directory.
  public void answer(FetchDirectory query, Reply.Listener listener) {
    confirmed(
        listener,
        latest ->
            latest.version() == query.knownVersion()
                ? new DirectoryFetched(latest.version(), null)
                : whole(latest));
  }

  private PartitionResponse whole(Directory latest) {
    if (latest.size() > DirectoryLimits.MAX_UNPAGED_ENTRIES
        || latest.heapBytes() > DirectoryLimits.UNPAGED_HEAP_MEGABYTES << 20
        || latest.version() == tooLargeVersion) return TOO_LARGE;
    DirectoryContent all = latest.content();
    if (entryBytes(all) <= DirectoryLimits.MAX_UNPAGED_BYTES)
      return new DirectoryFetched(latest.version(), all);
    tooLargeVersion = latest.version();
    return TOO_LARGE;
  }

  /// The limit does not count the sessions, nor the lengths of the lists.
  private static int entryBytes(DirectoryContent all) {
    var entries = new DirectoryContent(all.identities(), all.members(), all.authorizations());
    return RecordForm.of(DirectoryContent.class).toBytes(entries).length - LIST_BYTES;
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
