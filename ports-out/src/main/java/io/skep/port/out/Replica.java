package io.skep.port.out;

import io.skep.domain.engine.kernel.store.Archive;
import java.io.IOException;
import java.util.List;

/// What a log drives: the state machine of a partition. All calls but [#committed], [#notLeading]
/// and [#failed] come from one thread, or one after the other with everything of the former visible
/// to the latter.
public interface Replica {

  /// Applies an entry that is committed, or will be unless this replica fails or its process dies.
  /// Nobody may be told what came of it before [#committed]. Must not throw, wait or do I/O.
  ///
  /// @param index grows from call to call, not always by one
  /// @param content not to be written to, unless [PartitionLog#isWrittenAfterApplying]
  /// @param own what was given to [PartitionLog#propose] if this member proposed the entry and has
  ///   led ever since; else `null`
  void apply(long index, byte[] content, PartitionLog.Proposal own);

  /// Entries up to this one are applied and committed: whoever waits for what came of them is told.
  /// Comes from one thread at a time, perhaps another than [#apply] and beside it.
  ///
  /// @param index no lower than the last
  void committed(long index);

  /// This member leads, and everything that earlier leaders committed has been applied.
  ///
  /// @param term grows with each election; there is no other leader in it
  void leading(long term);

  /// The lead is about to be handed over: commands wait instead of being proposed, until [#release]
  /// or [#notLeading]. Comes from any thread, as do the three that follow.
  void hold();

  /// The lead stays here after all: what waits is proposed.
  void release();

  /// Whether nothing that this member proposed is under way.
  boolean isDrained();

  /// Whether somebody waits here for more than the log: for a deployment to be distributed, or for
  /// the result of an instance. With the lead their answers would be lost.
  boolean isAwaited();

  /// Whether the lead should be handed to a member, or stay with this one: not while its history is
  /// incomplete, its clock is wrong or its disk is full. Elections do not ask. From any thread.
  default boolean isFitToLead(int nodeId) {
    return true;
  }

  /// Selects the members that the rest of the cluster reaches best. They should lead, whatever
  /// their priority. From any thread.
  ///
  /// @return empty only if there are no candidates
  default List<Integer> bestConnected(List<Integer> candidates) {
    return candidates;
  }

  /// This member no longer leads. Comes from any thread, perhaps more than once.
  void notLeading();

  /// The log cannot go on: a disk error, a broken entry, or an [OtherHistoryException]. What was
  /// applied and is not [#committed] may be lost. Comes from any thread; nothing follows.
  void failed(Throwable cause);

  /// Where to read what checkpoints are going to store. Comes before the first entry if there is
  /// nothing to be restored; otherwise [#restore] brings it.
  void use(Archive archive);

  /// Begins a checkpoint of the state as it is now, all of which is [#committed]. Takes no longer
  /// than an entry. There is one at a time: the next begins after [Checkpoint#stored] or
  /// [Checkpoint#failed] of this one.
  Checkpoint checkpoint();

  /// Whether so much has changed that a checkpoint should not wait for its time. From any thread.
  boolean wantsCheckpoint();

  /// Whether a restart would take long to apply the entries since the last checkpoint again. From
  /// any thread.
  default boolean hasLongReplay() {
    return false;
  }

  /// Whether memory is so short that the next entry should wait until a checkpoint is stored. To be
  /// asked between entries that are replayed or replicated, which cannot be refused as commands
  /// can.
  default boolean needsCheckpoint() {
    return false;
  }

  /// The index of the last entry that has ordered an erasure, -1 if none has. Files of the log up
  /// to it, and stored records that had ended by then, have to go soon. From any thread.
  default long erasedIndex() {
    return -1;
  }

  /// The highest index up to which the log may be compacted. From any thread.
  default long droppableIndex() {
    return Long.MAX_VALUE;
  }

  /// Whether no checkpoint should begin just now. From any thread.
  default boolean postponesCheckpoint() {
    return false;
  }

  /// Replaces the state by what checkpoints have stored. Whatever checkpoint was under way is void.
  /// If this fails, the state is as it was before.
  ///
  /// @throws IOException if it cannot be read or is not the state of this partition; the message
  ///   says what is wrong
  void restore(StoredState stored) throws IOException;
}
