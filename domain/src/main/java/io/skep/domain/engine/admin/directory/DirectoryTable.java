package io.skep.domain.engine.admin.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.SessionRegister;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.admin.directory.DirectoryEvent.AuthorizationChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryEvent.DirectoryVersioned;
import io.skep.domain.engine.admin.directory.DirectoryEvent.EntriesConfigured;
import io.skep.domain.engine.admin.directory.DirectoryEvent.IdentityChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberAdded;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberRemoved;
import io.skep.domain.engine.admin.directory.DirectoryEvent.SessionRegisterChanged;
import io.skep.domain.engine.kernel.store.Journal;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The entries of the directory, without predefined ones. Only [io.skep.domain.engine.State#apply]
/// changes them.
public final class DirectoryTable {
  private static final Journal.Undoable BY_RUNNING = (_, undo) -> ((Runnable) undo).run();

  private final Journal journal;
  private final TreeMap<String, Identity> identities = new TreeMap<>();

  private final TreeMap<String, Member> members = new TreeMap<>();

  private final TreeMap<Long, Authorization> authorizations = new TreeMap<>();

  /// The keys of the same, by what they are without one.
  private final Map<Authorization, Long> keys = new HashMap<>();

  private final TreeSet<Long> marks = new TreeSet<>();
  private SessionRegister sessions = SessionRegister.EMPTY;
  private long version;
  private long bytes;

  public DirectoryTable(Journal journal) {
    this.journal = journal;
  }

  public void apply(DirectoryEvent event) {
    switch (event) {
      case IdentityChanged(Change change, Identity identity) -> {
        String name = nameOf(identity.type(), identity.id());
        Identity before = set(name, change == Change.DELETED ? null : identity);
        onUndo(() -> set(name, before));
      }
      case AuthorizationChanged(Change change, Authorization authorization) -> {
        Authorization before = set(event.key(), change == Change.DELETED ? null : authorization);
        onUndo(() -> set(event.key(), before));
      }
      case MemberAdded(_, Member member) -> {
        add(member);
        onUndo(() -> remove(member));
      }
      case MemberRemoved(_, Member member) -> {
        remove(member);
        onUndo(() -> add(member));
      }
      case EntriesConfigured(List<Long> added) -> {
        marks.addAll(added);
        onUndo(() -> added.forEach(marks::remove));
      }
      case SessionRegisterChanged(SessionRegister next) -> {
        SessionRegister before = sessions;
        sessions = next;
        onUndo(() -> sessions = before);
      }
      case DirectoryVersioned(long next) -> {
        long before = version;
        version = next;
        onUndo(() -> version = before);
      }
    }
  }

  private void onUndo(Runnable undo) {
    journal.note(BY_RUNNING, 0, undo);
  }

  private static String nameOf(IdentityType type, String id) {
    return type.number() + ":" + id;
  }

  /// The length keeps ids apart that have a colon in them.
  private static String nameOf(Member member) {
    return nameOf(member.holderType(), member.holderId().length() + ":" + member.holderId())
        + ":"
        + member.memberType().number()
        + ":"
        + member.memberId();
  }

  /// @param identity `null` for none
  /// @return what was there before
  private @Nullable Identity set(String name, @Nullable Identity identity) {
    Identity before = identity == null ? identities.remove(name) : identities.put(name, identity);
    if (before != null) bytes -= Entries.bytes(before);
    if (identity != null) bytes += Entries.bytes(identity);
    return before;
  }

  /// Likewise.
  private @Nullable Authorization set(long key, @Nullable Authorization authorization) {
    Authorization before =
        authorization == null ? authorizations.remove(key) : authorizations.put(key, authorization);
    if (before != null) {
      keys.remove(before.withKey(0));
      bytes -= Entries.bytes(before);
    }
    if (authorization != null) {
      keys.put(authorization.withKey(0), key);
      bytes += Entries.bytes(authorization);
    }
    return before;
  }

  private void add(Member member) {
    members.put(nameOf(member), member);
    bytes += Entries.bytes(member);
  }

  private void remove(Member member) {
    members.remove(nameOf(member));
    bytes -= Entries.bytes(member);
  }

  /// See [io.skep.domain.directory.Directory#version].
  public long version() {
    return version;
  }

  /// All of it as it is now. Copies a reference for each entry.
  public DirectoryContent content() {
    return new DirectoryContent(
        List.copyOf(identities.values()),
        List.copyOf(members.values()),
        List.copyOf(authorizations.values()),
        sessions);
  }

  SessionRegister sessions() {
    return sessions;
  }

  /// `null` if there is none.
  @Nullable Identity find(IdentityType type, String id) {
    return identities.get(nameOf(type, id));
  }

  /// In the order of their ids.
  Collection<Identity> all(IdentityType type) {
    return identities.subMap(type.number() + ":", type.number() + ";").values();
  }

  boolean has(Member member) {
    return members.containsKey(nameOf(member));
  }

  /// `null` if there is none.
  @Nullable Authorization authorization(long key) {
    return authorizations.get(key);
  }

  /// The key of the one that says the same, 0 if there is none.
  long keyOfSame(Authorization authorization) {
    return keys.getOrDefault(authorization.withKey(0), 0L);
  }

  /// Those in which it is the holder or the member.
  List<Member> membersWith(Identity identity) {
    OwnerType asMember = identity.type().ownerType();
    return members.values().stream()
        .filter(
            each ->
                (each.holderType() == identity.type() && each.holderId().equals(identity.id()))
                    || (each.memberType() == asMember && each.memberId().equals(identity.id())))
        .toList();
  }

  List<Authorization> authorizationsOf(Identity owner) {
    OwnerType type = owner.type().ownerType();
    if (type == null) return List.of();
    return authorizations.values().stream()
        .filter(each -> each.isOwnedBy(type, owner.id()))
        .toList();
  }

  /// Whether a configuration has ever listed the entry with this mark.
  boolean isConfigured(long mark) {
    return marks.contains(mark);
  }

  int count() {
    return identities.size() + members.size() + authorizations.size();
  }

  long bytes() {
    return bytes;
  }

  /// As it is now, to be written by any thread. `null` if it was never changed.
  public @Nullable StoredDirectory stored() {
    return version == 0 ? null : new StoredDirectory(version, content(), List.copyOf(marks));
  }

  /// Takes what [StoredDirectory#write] has stored, into a table that is new.
  public void read(StateReader in) {
    StoredDirectory stored = RecordForm.of(StoredDirectory.class).read(in);
    if (stored == null) throw new CorruptStateException("Expected a directory, but there is null");
    version = stored.version();
    for (Identity each : stored.content().identities()) set(nameOf(each.type(), each.id()), each);
    stored.content().members().forEach(this::add);
    for (Authorization each : stored.content().authorizations()) set(each.key(), each);
    sessions = stored.content().sessions();
    marks.addAll(stored.marks());
  }
}
