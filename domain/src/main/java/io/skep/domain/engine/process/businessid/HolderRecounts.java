package io.skep.domain.engine.process.businessid;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.RecountHolders;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.slot.SlotTable;

/// Releases business IDs whose holders were lost, or whose release was lost, in a forced recovery.
///
/// The home asks one partition after the other. Each question travels behind the home's grants, and
/// each answer behind that partition's releases. If the claim changes meanwhile, the count starts
/// over. A count only ever lowers the number of holders, and a slot move ends it.
public final class HolderRecounts {
  private HolderRecounts() {}

  /// Begins a count.
  ///
  /// @param key of any aggregate; nothing happens unless it is a claim
  public static void begin(long key, Turn turn) {
    Claim claim = turn.state().claims().find(key);
    if (claim == null) return;
    var count = new RecountHolders(claim.id(), key, claim.holders(), 0, 0);
    if (!isComplete(count, turn)) askNext(count, turn);
  }

  /// Whether a claim gets a new key when it passes to a waiting message. A count would otherwise
  /// miss the new holder on a partition that it has already asked.
  static boolean needsNewKeyAtHandover(Turn turn) {
    return turn.wasRecovered();
  }

  static void advance(RecountHolders count, Turn turn) {
    if (SlotTable.of(turn.state()).move() != null) return;
    if (Routing.ofKey(count.claimKey()) == turn.state().partitionId()) continueAtHome(count, turn);
    else answer(count, turn);
  }

  private static void answer(RecountHolders count, Turn turn) {
    int self = turn.state().partitionId();
    // A postponed follow-up may start an instance, so the home has to ask again.
    RecountHolders answer =
        turn.state().backlog().isEmpty() ? count.after(self, holdersHere(count.id(), turn)) : count;
    Mail.send(Routing.ofKey(count.claimKey()), answer, turn);
  }

  private static void continueAtHome(RecountHolders count, Turn turn) {
    Claim claim = turn.state().claims().find(count.claimKey());
    if (claim == null) return;
    if (claim.holders() != count.holders() || !turn.state().backlog().isEmpty()) {
      begin(count.claimKey(), turn);
      return;
    }
    if (isComplete(count, turn) || askNext(count, turn)) return;
    int lost = count.holders() - count.found() - holdersHere(count.id(), turn);
    for (int i = 0; i < lost; i++) Claims.release(count.id(), turn);
  }

  private static boolean isComplete(RecountHolders count, Turn turn) {
    return count.found() + holdersHere(count.id(), turn) >= count.holders();
  }

  /// @return whether a partition was left to ask
  private static boolean askNext(RecountHolders count, Turn turn) {
    int next = count.askedUpTo() + 1;
    if (next == turn.state().partitionId()) next++;
    if (next > turn.partitionCount()) return false;
    Mail.send(next, count, turn);
    return true;
  }

  private static int holdersHere(UniqueId id, Turn turn) {
    State state = turn.state();
    int holders = turn.reservationsOf(id);
    for (ElementInstance root : state.elements().detailed().withBusinessId(id.businessId()))
      if (root.details().isCounted() && UniqueId.of(root.definition(), id.businessId()).equals(id))
        holders++;
    return holders;
  }
}
