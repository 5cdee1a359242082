package io.skep.domain.engine.admin.purge;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.directory.Directories;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.purge.PurgeCommand.SentUpTo;
import io.skep.domain.engine.admin.purge.PurgeCommand.SkipMessage;
import io.skep.domain.engine.admin.purge.PurgeEvent.PartitionPurged;
import io.skep.domain.engine.admin.slot.SlotMoves;
import java.util.ArrayList;
import java.util.List;

/// Handles a [PurgeCommand]: deletes a partition's data, except for configured identity data and
/// the settings that survive a purge. It is rejected while slots are moving.
public final class Purges {
  private Purges() {}

  public static void process(PurgeCommand command, Turn turn) {
    switch (command) {
      case PurgePartition(List<SentUpTo> dropped) -> purge(dropped, turn);
      case SkipMessage _ -> {}
    }
  }

  private static void purge(List<SentUpTo> dropped, Turn turn) {
    if (SlotMoves.refuses("purge the cluster", turn)) return;
    State state = turn.state();
    boolean wasEmpty = !Directories.purge(turn) && state.isEmpty();
    abandonRequests(turn);
    var sent = new ArrayList<SentUpTo>();
    for (int partition = 1; partition <= turn.partitionCount(); partition++)
      if (partition != state.partitionId())
        sent.add(new SentUpTo(partition, state.mailboxes().get(partition).lastSent()));
    // Must be the last event of the turn, because it cannot be rolled back.
    turn.append(new PartitionPurged(-1, dropped));
    turn.answer(new Answer.Purged(wasEmpty, sent));
  }

  /// Abandons the requests that wait for a result or a distribution, which will now never come.
  private static void abandonRequests(Turn turn) {
    State state = turn.state();
    for (long key : state.awaitedResults().sortedKeys())
      turn.abandon(state.awaitedResults().get(key).request());
    for (long key : state.distributions().sortedKeys())
      turn.abandon(state.distributions().get(key).started().request());
  }
}
