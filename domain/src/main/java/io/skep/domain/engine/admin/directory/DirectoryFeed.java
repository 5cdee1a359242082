package io.skep.domain.engine.admin.directory;

import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.DirectoryCursor;
import io.skep.domain.directory.DirectoryDelta;
import io.skep.domain.directory.DirectoryEntry;
import io.skep.domain.directory.DirectoryUpdate;
import io.skep.domain.directory.EntrySize;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.SessionRegister;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.directory.DirectoryEvent.AuthorizationChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryEvent.IdentityChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberAdded;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberRemoved;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Buffers the latest changes of the directory, from which a leader updates the gateways' copies.
/// The buffer is not part of the replicated state. Followers keep it too, so that no copy has to be
/// reloaded after an election. Not thread-safe.
public final class DirectoryFeed {
  /// The limit on the [EntrySize] of the changes in one update, and separately of its page.
  static final int UPDATE_BYTES = 512 << 10;

  /// The buffer may use this much heap, or a sixteenth of the directory's heap if that is more.
  private static final int MIN_KEPT_BYTES = 1 << 20;

  private static final int KEPT_SHARE = 16;

  /// The overhead of a change, in addition to its entries.
  private static final int STEP_BYTES = 320;

  /// The size of a sign-out or a session key.
  private static final int SESSION_BYTES = 128;

  /// The changes, keyed by the version that they apply to, oldest first.
  private final LinkedHashMap<Long, Step> steps = new LinkedHashMap<>();

  private final int updateBytes;
  private long keptBytes;

  private record Step(DirectoryDelta delta, long nextVersion, long bytes) {}

  public DirectoryFeed() {
    this(UPDATE_BYTES);
  }

  /// For tests, so that a small directory has many pages.
  public DirectoryFeed(int updateBytes) {
    this.updateBytes = updateBytes;
  }

  /// Records a command that has changed the directory's version.
  public void add(Directory before, Directory after, List<Event> events) {
    SessionRegister ended = before.sessions().without(after.sessions());
    SessionRegister begun = after.sessions().without(before.sessions());
    var removed = new ArrayList<DirectoryEntry>();
    var added = new ArrayList<DirectoryEntry>();
    for (Event event : events) {
      if (event instanceof MemberAdded e) added.add(e.member());
      else if (event instanceof MemberRemoved e) removed.add(e.member());
      else if (event instanceof AuthorizationChanged(Change change, Authorization given))
        (change == Change.DELETED ? removed : added).add(given);
      else if (event instanceof IdentityChanged(Change change, Identity identity))
        (change == Change.DELETED ? removed : added).add(identity);
    }
    if (!removed.isEmpty() && removed.getLast() instanceof Identity deleted)
      removed.removeIf(entry -> dependsOn(entry, deleted));

    long bytes = STEP_BYTES + EntrySize.of(removed) + EntrySize.of(added);
    bytes += (long) SESSION_BYTES * (ended.size() + begun.size());
    // A change that is too large for an update is not buffered, so older copies are reloaded.
    if (bytes > 4L * UPDATE_BYTES) return;
    var delta =
        new DirectoryDelta(DirectoryContent.of(removed, ended), DirectoryContent.of(added, begun));
    Step replaced = steps.put(before.version(), new Step(delta, after.version(), bytes));
    keptBytes += bytes - (replaced == null ? 0 : replaced.bytes);
    long mostBytes = Math.max(MIN_KEPT_BYTES, after.heapBytes() / KEPT_SHARE);
    while (keptBytes > mostBytes && steps.size() > 1)
      keptBytes -= steps.pollFirstEntry().getValue().bytes;
  }

  private static boolean dependsOn(DirectoryEntry entry, Identity identity) {
    var type = identity.type().ownerType();
    String id = identity.id();
    return switch (entry) {
      case Identity _ -> false;
      case Member member ->
          (member.holderType() == identity.type() && member.holderId().equals(id))
              || (member.memberType() == type && member.memberId().equals(id));
      case Authorization given -> type != null && given.isOwnedBy(type, id);
    };
  }

  /// Returns the next update for a copy: the changes since its version, or a page for a reload.
  ///
  /// @param latest the committed directory; later changes are withheld
  /// @param loadedUpTo see [DirectoryUpdate#loadedUpTo]
  public DirectoryUpdate update(
      Directory latest, long knownVersion, @Nullable DirectoryCursor loadedUpTo) {
    var deltas = new ArrayList<DirectoryDelta>();
    long version = knownVersion;
    long bytes = 0;
    while (version != latest.version()) {
      Step step = steps.get(version);
      if (step == null) return page(latest, true, new ArrayList<>(), DirectoryCursor.START);
      if (bytes > 0 && bytes + step.bytes > updateBytes)
        return new DirectoryUpdate(version, false, deltas, loadedUpTo, false, latest.heapBytes());
      deltas.add(step.delta);
      bytes += step.bytes;
      version = step.nextVersion;
    }
    return loadedUpTo == null
        ? new DirectoryUpdate(version, false, deltas, null, true, latest.heapBytes())
        : page(latest, false, deltas, loadedUpTo);
  }

  private DirectoryUpdate page(
      Directory latest, boolean startsOver, List<DirectoryDelta> deltas, DirectoryCursor after) {
    var entries = new ArrayList<DirectoryEntry>();
    Iterator<DirectoryEntry> rest = latest.storedAfter(after).iterator();
    for (long bytes = 0; bytes < updateBytes && rest.hasNext(); ) {
      entries.add(rest.next());
      bytes += EntrySize.of(entries.getLast());
    }
    SessionRegister sessions = startsOver ? latest.sessions() : SessionRegister.EMPTY;
    deltas.add(new DirectoryDelta(DirectoryContent.EMPTY, DirectoryContent.of(entries, sessions)));
    DirectoryCursor last = rest.hasNext() ? DirectoryCursor.of(entries.getLast()) : null;
    return new DirectoryUpdate(
        latest.version(), startsOver, deltas, last, true, latest.heapBytes());
  }
}
