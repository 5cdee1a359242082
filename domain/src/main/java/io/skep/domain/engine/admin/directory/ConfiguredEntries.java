package io.skep.domain.engine.admin.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.DirectoryEntry;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.admin.directory.DirectoryEvent.EntriesConfigured;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Creates the identity data that a configuration lists, and preserves it in a purge. An instance
/// is used for one turn.
final class ConfiguredEntries {
  private final DirectoryEdit edit;
  private final DirectoryTable table;

  // The entries to create.
  private final Map<Name, Identity> identities = new LinkedHashMap<>();
  private final Set<Member> members = new LinkedHashSet<>();
  private final Set<Authorization> authorizations = new LinkedHashSet<>();
  private final Set<Long> marks = new LinkedHashSet<>();

  /// @param type `null` for a client
  private record Name(@Nullable IdentityType type, String id) {}

  ConfiguredEntries(DirectoryEdit edit) {
    this.edit = edit;
    this.table = edit.table();
  }

  /// See [DirectoryCommand.InitializeDirectory].
  void make(DirectoryContent listed) {
    for (Identity each : listed.identities()) if (!plan(each)) return;
    for (Member each : listed.members()) if (!plan(each)) return;
    for (Authorization each : listed.authorizations()) if (!plan(each.withKey(0))) return;
    var planned = new ArrayList<DirectoryEntry>(identities.values());
    planned.addAll(members);
    planned.addAll(authorizations);
    if ((planned.isEmpty() && marks.isEmpty()) || edit.refusesGrowth(planned)) return;

    identities.values().forEach(edit::create);
    members.forEach(edit::add);
    authorizations.forEach(edit::create);
    if (!marks.isEmpty()) edit.turn().append(new EntriesConfigured(List.copyOf(marks)));
    GroupNaming.update(edit.turn());
    edit.done(-1);
  }

  /// Plans the creation of an entry. All three overloads return `false` if they reject the command.
  private boolean plan(Identity identity) {
    isListedFirst(Entries.mark(identity));
    if (edit.exists(identity.type(), identity.id())) return true;
    identities.putIfAbsent(new Name(identity.type(), identity.id()), identity);
    return !edit.refusesInvalid(Directories.problemOfNew(identity, edit.turn()));
  }

  private boolean plan(Member member) {
    boolean isWanted =
        isListedFirst(Entries.mark(member))
            || isNew(member.holderType(), member.holderId())
            || isNew(IdentityType.of(member.memberType()), member.memberId());
    if (!isWanted || table.has(member)) return true;
    members.add(member);
    return !edit.refusesInvalid(EntryChecks.problemOf(member))
        && isKnown(member.holderType(), member.holderId())
        && isKnown(member.memberType(), member.memberId());
  }

  private boolean plan(Authorization authorization) {
    boolean isWanted =
        isListedFirst(Entries.mark(authorization))
            || isNew(IdentityType.of(authorization.ownerType()), authorization.ownerId());
    if (!isWanted || table.keyOfSame(authorization) != 0) return true;
    authorizations.add(authorization);
    return !edit.refusesInvalid(EntryChecks.problemOf(authorization))
        && isKnown(authorization.ownerType(), authorization.ownerId());
  }

  /// Whether a configuration lists the entry for the first time. If so, remembers its mark.
  private boolean isListedFirst(long mark) {
    return !table.isConfigured(mark) && marks.add(mark);
  }

  private boolean isNew(@Nullable IdentityType type, String id) {
    return identities.containsKey(new Name(type, id));
  }

  private boolean isKnown(OwnerType type, String id) {
    return switch (type) {
      case USER, CLIENT, GROUP -> true;
      case ROLE -> isKnown(IdentityType.ROLE, id);
      case MAPPING_RULE -> isKnown(IdentityType.MAPPING_RULE, id);
    };
  }

  private boolean isKnown(IdentityType type, String id) {
    return isNew(type, id) || !edit.refusesMissing(type, id);
  }

  /// Deletes the entries that no configuration has listed, and returns whether there were any.
  boolean deleteOthers() {
    int before = table.count();
    if (before == 0) return false;
    DirectoryContent all = table.current().content();
    var others = new ArrayList<DirectoryEntry>(all.members());
    others.addAll(all.authorizations());
    others.addAll(all.identities());
    others.removeIf(each -> table.isConfigured(Entries.mark(each)));
    edit.deleteAll(others);
    if (table.count() == before) return false;
    edit.nextVersion();
    return true;
  }
}
