package io.skep.domain.engine.process.businessid;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.*;
import io.skep.domain.engine.process.businessid.BusinessIdEvent.ClaimChanged;
import io.skep.domain.engine.process.businessid.Claim.Waiter;
import io.skep.domain.engine.process.message.Message;
import io.skep.domain.engine.process.slot.Homes;
import java.util.List;

/// Moves claims to the new owner of their slot. Before the first move, it also looks up the slots
/// of the messages that wait in claims, because a message's key will no longer identify its
/// partition.
public final class MovedClaims {
  /// The slot reported for an expired message. Any partition can answer that it lacks the message.
  private static final int ANY_SLOT = 1;

  private MovedClaims() {}

  /// Sends a claim to another partition.
  public static void handOver(long key, int partitionId, Turn turn) {
    Claim claim = turn.state().claims().get(key);
    Mail.send(partitionId, new TakeOverClaim(claim), turn);
    turn.append(new ClaimChanged(key, new Claim(claim.id(), 0, List.of())));
  }

  /// Whether the key belongs to a claim with a waiting message whose slot is unknown.
  public static boolean hasUnlocated(long key, State state) {
    Claim claim = state.claims().find(key);
    return claim != null && claim.waiters().stream().anyMatch(each -> each.slot() == Homes.NO_SLOT);
  }

  /// Requests the unknown slots of a claim's waiting messages, if the claim still exists.
  public static void locate(long key, Turn turn) {
    Claim claim = turn.state().claims().find(key);
    if (claim == null) return;
    for (Waiter waiter : claim.waiters()) {
      long messageKey = waiter.messageKey();
      if (waiter.slot() == Homes.NO_SLOT)
        Mail.deliver(Routing.ofKey(messageKey), new LocateWaiter(claim.id(), messageKey), turn);
    }
  }

  static void report(LocateWaiter query, Turn turn) {
    Message message = turn.state().messages().get(query.messageKey());
    // The sender may have heard of the move before this partition.
    int slot = message == null ? ANY_SLOT : turn.slots().of(message.content().correlationKey());
    var located = new WaiterLocated(query.id(), query.messageKey(), slot);
    Homes.deliver(query.id().businessId(), located, turn);
  }

  static void note(WaiterLocated located, Turn turn) {
    long key = turn.state().claims().keyOf(located.id());
    if (key == 0) return;
    Claim claim = turn.state().claims().get(key);
    List<Waiter> waiters =
        claim.waiters().stream()
            .map(each -> each.messageKey() == located.messageKey() ? each.in(located.slot()) : each)
            .toList();
    turn.append(new ClaimChanged(key, new Claim(claim.id(), claim.holders(), waiters)));
  }
}
