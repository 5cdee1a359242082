package io.skep.domain.engine.process.businessid;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.AnswerClaim;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ClaimBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.HandOverBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdEvent.ClaimChanged;
import io.skep.domain.engine.process.businessid.Claim.Waiter;
import io.skep.domain.engine.process.slot.Homes;
import java.util.ArrayList;
import java.util.List;

/// Grants and releases business IDs on their home partition. A message with a time to live that
/// requests an ID in use waits in the ID's [Claim].
final class Claims {
  private Claims() {}

  static boolean isFree(UniqueId id, Turn turn) {
    return turn.state().claims().keyOf(id) == 0;
  }

  static void hold(UniqueId id, Turn turn) {
    long key = turn.state().claims().keyOf(id);
    if (key == 0) {
      turn.append(new ClaimChanged(turn.nextKey(), new Claim(id, 1, List.of())));
      return;
    }
    Claim claim = turn.state().claims().get(key);
    turn.append(new ClaimChanged(key, new Claim(id, claim.holders() + 1, claim.waiters())));
  }

  /// Removes one holder. The last holder passes the ID directly to the oldest waiting message, so
  /// that no other request overtakes that message.
  static void release(UniqueId id, Turn turn) {
    long key = turn.state().claims().keyOf(id);
    // A purge has reached this partition first.
    if (key == 0) return;
    Claim claim = turn.state().claims().get(key);
    List<Waiter> waiters = claim.waitersAt(turn.nowMs());
    if (claim.holders() > 1 || waiters.isEmpty()) {
      turn.append(new ClaimChanged(key, new Claim(id, claim.holders() - 1, waiters)));
      return;
    }
    Waiter next = waiters.getFirst();
    if (HolderRecounts.needsNewKeyAtHandover(turn)) {
      turn.append(new ClaimChanged(key, new Claim(id, 0, List.of())));
      key = turn.nextKey();
    }
    turn.append(
        new ClaimChanged(key, new Claim(id, 1, List.copyOf(waiters.subList(1, waiters.size())))));
    var handOver = new HandOverBusinessId(id, next.messageKey());
    Homes.deliver(next.slot(), Routing.ofKey(next.messageKey()), handOver, turn);
  }

  static void claim(ClaimBusinessId command, Turn turn) {
    Uniqueness uniqueness = turn.state().claims().uniqueness();
    if (command.epoch() > uniqueness.epoch() || !uniqueness.isComplete()) {
      UniquenessSwitch.defer(command, turn);
      return;
    }
    MessageStart start = command.start();
    var granted = new ArrayList<String>();
    for (String processId : start.processIds()) {
      UniqueId id = start.idIn(processId);
      if (!uniqueness.isOn() || isFree(id, turn)) {
        hold(id, turn);
        granted.add(processId);
      } else if (start.content().timeToLiveMs() > 0) {
        await(id, waiterOf(start, turn), turn);
      }
    }
    Homes.deliver(
        slotOf(start, turn),
        Routing.ofKey(start.messageKey()),
        new AnswerClaim(start, List.copyOf(granted)),
        turn);
  }

  private static int slotOf(MessageStart start, Turn turn) {
    return Homes.slotOf(start.content().correlationKey(), turn);
  }

  private static Waiter waiterOf(MessageStart start, Turn turn) {
    long deadlineMs = start.content().deadlineMs();
    if (turn.replays(Replayed.UNORDERED_BUSINESS_ID_WAITS))
      return new Waiter(start.messageKey(), deadlineMs, 0, slotOf(start, turn));
    // The publication time cannot be derived from an infinite deadline.
    long publishedAtMs =
        deadlineMs == Long.MAX_VALUE ? turn.nowMs() : deadlineMs - start.content().timeToLiveMs();
    return new Waiter(start.messageKey(), deadlineMs, publishedAtMs, slotOf(start, turn));
  }

  /// Claims from different partitions arrive in any order, so an older message moves ahead.
  private static void await(UniqueId id, Waiter waiter, Turn turn) {
    long key = turn.state().claims().keyOf(id);
    Claim claim = turn.state().claims().get(key);
    if (claim.waiters().stream().anyMatch(each -> each.messageKey() == waiter.messageKey())) return;
    var waiters = new ArrayList<>(claim.waitersAt(turn.nowMs()));
    int at = turn.replays(Replayed.UNORDERED_BUSINESS_ID_WAITS) ? waiters.size() : 0;
    while (at < waiters.size() && !waiters.get(at).isNewerThan(waiter)) at++;
    waiters.add(at, waiter);
    turn.append(new ClaimChanged(key, new Claim(id, claim.holders(), List.copyOf(waiters))));
  }
}
