package io.skep.partition.directory;

import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.engine.admin.directory.DirectoryTable;
import io.skep.domain.protocol.PartitionQuery.FetchDirectory;
import io.skep.domain.protocol.QueryResult.DirectoryFetched;
import io.skep.partition.log.Sequencer;
import io.skep.partition.log.Withheld;
import io.skep.port.out.Reply;

/// Answers [FetchDirectory] with what is committed, without a turn of the engine.
public final class DirectoryServer {
  private final Sequencer sequencer;

  /// Of the thread that applies entries.
  private long appliedVersion;

  private volatile DirectoryFetched committed = new DirectoryFetched(0, DirectoryContent.EMPTY);

  public DirectoryServer(Sequencer sequencer) {
    this.sequencer = sequencer;
  }

  /// A command has run. To be called before its answer is withheld, so that whoever has the answer
  /// also gets the change.
  public void ran(DirectoryTable table, Withheld withheld) {
    if (table.version() == appliedVersion || !sequencer.isLeading()) return;
    DirectoryFetched changed = take(table);
    withheld.add(() -> committed = changed);
  }

  /// This replica is about to lead. In turn. Others take no copies, which for each command of a
  /// long log would hold up a start.
  public void lead(DirectoryTable table) {
    committed = take(table);
  }

  private DirectoryFetched take(DirectoryTable table) {
    appliedVersion = table.version();
    return new DirectoryFetched(appliedVersion, table.content());
  }

  /// Asks a quorum first: a leader that is cut off lacks what another has acknowledged since.
  public void answer(FetchDirectory query, Reply.Listener listener) {
    var _ =
        sequencer
            .confirmLead()
            .whenComplete(
                (isLeading, _) ->
                    listener.onReply(
                        Boolean.TRUE.equals(isLeading) ? replyTo(query) : sequencer.notLeader()));
  }

  private Reply replyTo(FetchDirectory query) {
    DirectoryFetched now = committed;
    return new Reply.Answered(
        now.version() == query.knownVersion() ? new DirectoryFetched(now.version(), null) : now);
  }
}
