package io.skep.domain.cluster;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// A partition's leader has a follower append entries to its log. It travels as a command, and is
/// never run by an engine. Answered with [io.skep.domain.engine.Answer.Done] once they are on the
/// follower's disk, and with a rejection unless its log ends exactly where they begin.
///
/// @param log tells the partition's log from that of any other, also of another cluster
/// @param term of the leader, of all the entries and of the one before them
/// @param committedIndex up to which the follower may apply its log; -1 if there is no news of that
/// @param entries in the log's own form; none as a sign of life
public record AppendEntries(
    long log, long term, long previousIndex, long committedIndex, List<byte[]> entries)
    implements Command {
  private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

  @Override
  public CommandKind kind() {
    return KIND;
  }
}
