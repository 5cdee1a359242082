package io.skep.domain.engine.process.job.quota;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Partition 1's record of which partitions hold and want the slots of one [pool][Pools].
///
/// @param claims the partitions that have been without a slot longest come first
public record Account(long pool, List<Claim> claims) {

  /// The share of one partition: its last report, updated by the grants since. See [Share].
  ///
  /// @param keep -1 if the partition has had no grant since its report
  public record Claim(
      int partitionId,
      long report,
      int size,
      int want,
      int keep,
      boolean isContended,
      int priority) {}

  /// A copy in which the given claim replaces that partition's earlier one.
  Account with(Claim claim) {
    var next = new ArrayList<>(claims);
    int at = 0;
    while (at < next.size() && next.get(at).partitionId != claim.partitionId) at++;
    if (at < next.size() && next.remove(at).size > 0 && claim.size == 0) at = next.size();
    if (claim.size > 0 || claim.want > 0) next.add(at, claim);
    return new Account(pool, List.copyOf(next));
  }

  Account without(int partitionId) {
    return with(new Claim(partitionId, 0, 0, 0, 0, false, 0));
  }

  /// Grants free slots to the partitions that have less than their fair part, and computes how many
  /// each may keep.
  ///
  /// @param isSilent tests a partition ID; a silent partition's slots stay taken, and its claim
  ///   stays unchanged
  /// @param isFrozen whether there may be activated jobs that no claim covers
  Account divided(int capacity, Predicate<Integer> isSilent, boolean isFrozen) {
    int count = claims.size();
    int[] sizes = new int[count];
    int[] wants = new int[count];
    long free = capacity;
    long divisible = capacity;
    for (int i = 0; i < count; i++) {
      Claim claim = claims.get(i);
      free -= claim.size;
      if (isSilent.test(claim.partitionId)) divisible -= claim.size;
      else wants[i] = claim.want;
      sizes[i] = claim.size;
    }
    // Above a limit that was set or lowered, no slot is used again until enough jobs have ended.
    if (isFrozen || free < 0) divisible = 0;
    int[] parts = partsByPriority(divisible, sizes, wants);
    for (int i = 0; i < count; i++) {
      int more = (int) Math.min(free, parts[i] - sizes[i]);
      if (more <= 0) continue;
      sizes[i] += more;
      free -= more;
    }
    parts = partsByPriority(divisible, sizes, wants);
    int hungry = 0;
    for (int i = 0; i < count; i++) if (wants[i] > sizes[i]) hungry++;
    var next = new ArrayList<>(claims);
    for (int i = 0; i < count; i++) {
      Claim claim = claims.get(i);
      if (isSilent.test(claim.partitionId)) continue;
      boolean isContended = free < 0 || hungry > (wants[i] > sizes[i] ? 1 : 0);
      next.set(
          i,
          new Claim(
              claim.partitionId,
              claim.report,
              sizes[i],
              claim.want,
              parts[i],
              isContended,
              claim.priority));
    }
    return new Account(pool, List.copyOf(next));
  }

  /// Claims of a lower priority share what those of the higher priorities do not want.
  private int[] partsByPriority(long slots, int[] sizes, int[] wants) {
    var priorities = new TreeSet<Integer>();
    for (Claim claim : claims) priorities.add(claim.priority);
    int[] parts = new int[wants.length];
    long left = slots;
    for (int priority : priorities.descendingSet()) {
      int[] wanted = new int[wants.length];
      for (int i = 0; i < wants.length; i++)
        if (claims.get(i).priority == priority) wanted[i] = wants[i];
      int[] given = fairParts(left, sizes, wanted);
      for (int i = 0; i < wants.length; i++) {
        parts[i] += given[i];
        left -= given[i];
      }
    }
    return parts;
  }

  /// Divides slots equally, but gives no claim more than it wants. The remainder goes first to
  /// claims without a slot.
  private static int[] fairParts(long slots, int[] sizes, int[] wants) {
    int[] parts = new int[wants.length];
    long left = slots;
    while (left > 0) {
      int open = 0;
      for (int i = 0; i < parts.length; i++) if (parts[i] < wants[i]) open++;
      if (open == 0) break;
      long each = Math.max(1, left / open);
      for (int at = 0; at < 2 * parts.length && left > 0; at++) {
        int i = at % parts.length;
        if ((sizes[i] == 0) != (at < parts.length)) continue;
        int more = (int) Math.min(each, wants[i] - parts[i]);
        parts[i] += more;
        left -= more;
      }
    }
    return parts;
  }
}
