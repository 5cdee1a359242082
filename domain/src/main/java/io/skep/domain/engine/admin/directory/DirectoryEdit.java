package io.skep.domain.engine.admin.directory;

import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.DirectoryEntry;
import io.skep.domain.directory.EntrySize;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Predefined;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.directory.DirectoryEvent.AuthorizationChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryEvent.DirectoryPaged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.DirectoryVersioned;
import io.skep.domain.engine.admin.directory.DirectoryEvent.IdentityChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberAdded;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberRemoved;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The checks and changes that directory commands share, within one turn. A method whose name
/// begins with `refuses` has rejected the command if it returns `true`.
record DirectoryEdit(Turn turn) {
  DirectoryTable table() {
    return turn.state().directory();
  }

  boolean exists(IdentityType type, String id) {
    return table().find(type, id) != null || Predefined.has(type, id);
  }

  /// @param problem `null` if there is none
  boolean refusesInvalid(@Nullable String problem) {
    if (problem != null) turn.reject(Reason.INVALID_ARGUMENT, problem);
    return problem != null;
  }

  boolean refusesMissing(IdentityType type, String id) {
    if (exists(type, id)) return false;
    turn.reject(Reason.NOT_FOUND, Directories.notFound(type, id));
    return true;
  }

  boolean refusesGrowth(List<DirectoryEntry> added) {
    return refusesGrowth(List.of(), added);
  }

  boolean refusesGrowth(DirectoryEntry before, DirectoryEntry after) {
    return refusesGrowth(List.of(before), List.of(after));
  }

  /// Rejects a change that exceeds the [DirectoryLimits]. A change that adds nothing always passes.
  private boolean refusesGrowth(List<DirectoryEntry> before, List<DirectoryEntry> after) {
    int entries = after.size() - before.size();
    String problem;
    if (turn.replays(Replayed.UNPAGED_DIRECTORY)) {
      problem = unpagedExcess(entries, unpagedBytes(after) - unpagedBytes(before));
    } else {
      problem = excess(entries, EntrySize.of(after) - EntrySize.of(before));
      if (problem != null && isWithinUnpagedLimits(before, after)) return false;
    }
    if (problem != null) turn.reject(Reason.EXCEEDED_BATCH_RECORD_SIZE, problem);
    return problem != null;
  }

  private @Nullable String excess(int entries, long heapBytes) {
    if (entries > 0 && table().count() + entries > DirectoryLimits.MAX_ENTRIES)
      return tooMany(DirectoryLimits.MAX_ENTRIES);
    long megabytes = DirectoryLimits.heapMegabytes(turn.limits());
    if (heapBytes <= 0 || table().current().heapBytes() + heapBytes <= megabytes << 20) return null;
    return "Expected users, groups, roles, mapping rules, tenants, members and authorizations to take at most %d MB of heap, or to be at most %d entries of %d bytes in total, but they would exceed both limits: increase SKEP_MEMORY on all brokers and gateways, or delete some entries"
        .formatted(
            megabytes, DirectoryLimits.MAX_UNPAGED_ENTRIES, DirectoryLimits.MAX_UNPAGED_BYTES);
  }

  private boolean isWithinUnpagedLimits(List<DirectoryEntry> before, List<DirectoryEntry> after) {
    return table().count() + after.size() - before.size() <= DirectoryLimits.MAX_UNPAGED_ENTRIES
        && table().unpagedBytes() + unpagedBytes(after) - unpagedBytes(before)
            <= DirectoryLimits.MAX_UNPAGED_BYTES;
  }

  private static long unpagedBytes(List<DirectoryEntry> entries) {
    return entries.stream().mapToLong(Entries::bytes).sum();
  }

  private @Nullable String unpagedExcess(int entries, long bytes) {
    if (entries > 0 && table().count() + entries > DirectoryLimits.MAX_UNPAGED_ENTRIES)
      return tooMany(DirectoryLimits.MAX_UNPAGED_ENTRIES);
    return bytes > 0 && table().unpagedBytes() + bytes > DirectoryLimits.MAX_UNPAGED_BYTES
        ? tooMuch("%d bytes".formatted(DirectoryLimits.MAX_UNPAGED_BYTES))
        : null;
  }

  private static String tooMany(int limit) {
    return tooMuch(
        "%d users, groups, roles, mapping rules, tenants, members and authorizations"
            .formatted(limit));
  }

  private static String tooMuch(String limit) {
    return "Expected the directory to have at most %s, but it would have more: delete some entries, or grant permissions to groups instead of each user"
        .formatted(limit);
  }

  /// Creates an identity, and returns its key.
  long create(Identity identity) {
    long key = turn.nextKey();
    turn.append(new IdentityChanged(Change.CREATED, identity.withKey(key)));
    return key;
  }

  /// Creates an authorization, and returns its key.
  long create(Authorization authorization) {
    long key = turn.nextKey();
    turn.append(new AuthorizationChanged(Change.CREATED, authorization.withKey(key)));
    return key;
  }

  void add(Member member) {
    turn.append(new MemberAdded(holderKey(member), member));
  }

  void remove(Member member) {
    turn.append(new MemberRemoved(holderKey(member), member));
  }

  /// The key of the member's group, role or tenant; -1 if that is predefined.
  long holderKey(Member member) {
    Identity holder = table().find(member.holderType(), member.holderId());
    return holder == null ? -1 : holder.key();
  }

  /// Deletes an entry. Deleting an identity also deletes the entries that depend on it, so that a
  /// later identity with the same ID inherits nothing.
  void delete(DirectoryEntry entry) {
    switch (entry) {
      case Member member -> remove(member);
      case Authorization given -> turn.append(new AuthorizationChanged(Change.DELETED, given));
      case Identity identity -> {
        deleteAll(table().current().dependentsOf(identity));
        turn.append(new IdentityChanged(Change.DELETED, identity));
      }
    }
  }

  /// @param entries with the identities last, because the other entries may depend on them
  void deleteAll(List<DirectoryEntry> entries) {
    var ordered = new ArrayList<>(entries);
    if (turn.replays(Replayed.UNPAGED_DIRECTORY)) ordered.sort(Entries.formerOrder());
    ordered.forEach(this::delete);
  }

  /// Moves the entries into pages, unless they are paged or some brokers could not read pages.
  void page() {
    if (!turn.replays(Replayed.UNPAGED_DIRECTORY) && !table().isPaged())
      turn.append(new DirectoryPaged());
  }

  /// Assigns the directory's next version. Mixing in the time and the position makes it differ from
  /// the successor of the same version before a restore, or in another cluster.
  void nextVersion() {
    page();
    long next = mix(mix(mix(table().version()) + turn.machineMs()) + turn.position());
    turn.append(new DirectoryVersioned(next == 0 ? 1 : next));
  }

  /// Finishes a command that has changed the directory: assigns a new version, and answers.
  void done(long key) {
    nextVersion();
    turn.answer(new Answer.Done(key));
  }

  /// The finalizer of SplitMix64.
  private static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
    return mixed ^ mixed >>> 31;
  }
}
