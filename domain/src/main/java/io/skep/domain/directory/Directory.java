package io.skep.domain.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.directory.Identity.User;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An immutable version of the cluster's identity data, including the [Predefined] entries, indexed
/// for lookups.
///
/// A lookup or a change takes logarithmic time for each entry, and a changed directory shares all
/// other entries with this one. Lists are views unless their method says otherwise. IDs are ordered
/// by code points.
public final class Directory {
  /// The directory of a new cluster, with only the predefined entries.
  public static final Directory INITIAL =
      new Directory(
              0,
              SessionRegister.EMPTY,
              SortedTree.empty(EntryOrder.BY_ID),
              SortedTree.empty(EntryOrder.BY_OWNER),
              -EntrySize.of(Predefined.CONTENT.entries()))
          .with(Predefined.CONTENT.entries());

  private final long version;
  private final SessionRegister sessions;
  private final SortedTree<DirectoryEntry> byId;
  private final SortedTree<DirectoryEntry> byOwner;
  private final long heapBytes;

  private Directory(
      long version,
      SessionRegister sessions,
      SortedTree<DirectoryEntry> byId,
      SortedTree<DirectoryEntry> byOwner,
      long heapBytes) {
    this.version = version;
    this.sessions = sessions;
    this.byId = byId;
    this.byOwner = byOwner;
    this.heapBytes = heapBytes;
  }

  /// Builds a directory, which takes time in proportion to the content.
  ///
  /// @param version see [#version]
  /// @param content without what is predefined
  public static Directory of(long version, DirectoryContent content) {
    return INITIAL.with(content.entries()).with(content.sessions()).at(version);
  }

  /// Returns the version. Equal versions have equal content, even across a restore, a purge or a
  /// recreated cluster. Versions have no order. [#INITIAL] has version 0.
  public long version() {
    return version;
  }

  public SessionRegister sessions() {
    return sessions;
  }

  /// How many entries there are, without predefined ones.
  public int size() {
    return byId.size() - Predefined.CONTENT.size();
  }

  /// The [EntrySize] of those entries.
  public long heapBytes() {
    return heapBytes;
  }

  // ---- changes

  /// The same content under another version; this object if the version is the same.
  public Directory at(long next) {
    return next == version ? this : new Directory(next, sessions, byId, byOwner, heapBytes);
  }

  public Directory with(SessionRegister next) {
    return new Directory(version, next, byId, byOwner, heapBytes);
  }

  /// Adds or replaces entries, and keeps the version.
  ///
  /// @param entries each at most once
  public Directory with(List<? extends DirectoryEntry> entries) {
    List<DirectoryEntry> replaced = existing(entries);
    return new Directory(
        version,
        sessions,
        byId.with(entries),
        byOwner.without(withOwner(replaced)).with(withOwner(entries)),
        heapBytes + EntrySize.of(entries) - EntrySize.of(replaced));
  }

  /// Removes those of some entries that exist, but not their dependents, and keeps the version.
  ///
  /// @param entries each at most once
  public Directory without(List<? extends DirectoryEntry> entries) {
    List<DirectoryEntry> removed = existing(entries);
    return new Directory(
        version,
        sessions,
        byId.without(removed),
        byOwner.without(withOwner(removed)),
        heapBytes - EntrySize.of(removed));
  }

  private List<DirectoryEntry> existing(List<? extends DirectoryEntry> entries) {
    var found = new ArrayList<DirectoryEntry>();
    for (DirectoryEntry entry : entries) {
      DirectoryEntry own = byId.find(entry);
      if (own != null) found.add(own);
    }
    return found;
  }

  private static List<DirectoryEntry> withOwner(List<? extends DirectoryEntry> entries) {
    var found = new ArrayList<DirectoryEntry>(entries.size());
    for (DirectoryEntry entry : entries) if (EntryOrder.hasOwner(entry)) found.add(entry);
    return found;
  }

  // ---- entries of any kind

  /// This directory's version of an entry; `null` if there is none.
  public @Nullable DirectoryEntry find(DirectoryEntry entry) {
    return byId.find(entry);
  }

  /// This directory's own object if it has an equal entry, otherwise the entry itself.
  public DirectoryEntry shared(DirectoryEntry entry) {
    DirectoryEntry own = byId.find(entry);
    return own != null && own.equals(entry) ? own : entry;
  }

  /// The entries after a position in [EntryOrder#BY_ID], without predefined ones.
  public Stream<DirectoryEntry> storedAfter(DirectoryCursor cursor) {
    return byId.range(entry -> cursor.isBefore(entry) ? 0 : -1).stream()
        .filter(entry -> !Predefined.has(entry));
  }

  /// A copy of all entries but the predefined ones, with the sessions.
  public DirectoryContent content() {
    return DirectoryContent.of(storedAfter(DirectoryCursor.START).toList(), sessions);
  }

  /// What is deleted with an identity, in a new list: its members, its memberships, and then its
  /// authorizations.
  public List<DirectoryEntry> dependentsOf(Identity identity) {
    var all = new ArrayList<DirectoryEntry>(membersOf(identity.type(), identity.id()));
    OwnerType type = identity.type().ownerType();
    if (type == null) return all;
    all.addAll(membershipsOf(type, identity.id()));
    all.addAll(authorizationsOf(type, identity.id()));
    return all;
  }

  @SuppressWarnings("unchecked") // Each range has entries of one kind.
  private static <E extends DirectoryEntry> List<E> range(
      SortedTree<DirectoryEntry> tree, ToIntFunction<DirectoryEntry> place) {
    return (List<E>) tree.range(place);
  }

  private @Nullable DirectoryEntry one(ToIntFunction<DirectoryEntry> place) {
    List<DirectoryEntry> found = byId.range(place);
    return found.isEmpty() ? null : found.getFirst();
  }

  // ---- identities

  /// `null` if there is none.
  public @Nullable Identity find(IdentityType type, String id) {
    return (Identity) one(entry -> EntryOrder.toIdentity(entry, type, id));
  }

  /// `null` if there is none.
  public @Nullable User user(String username) {
    return (User) find(IdentityType.USER, username);
  }

  /// In the order of their ids.
  public List<Identity> all(IdentityType type) {
    return range(byId, entry -> EntryOrder.toType(entry, type));
  }

  /// The different claim names of all mapping rules, in a new list.
  public List<String> claimNames() {
    List<MappingRule> rules = range(byOwner, entry -> entry instanceof MappingRule ? 0 : 1);
    var names = new ArrayList<String>();
    for (int at = 0; at < rules.size(); ) {
      String name = rules.get(at).claimName();
      names.add(name);
      at += byOwner.range(entry -> EntryOrder.toClaim(entry, name)).size();
    }
    return names;
  }

  /// The rules for one value of a claim, in the order of their ids.
  public List<MappingRule> mappingRules(String claimName, String claimValue) {
    return range(byOwner, entry -> EntryOrder.toClaim(entry, claimName, claimValue));
  }

  // ---- members

  /// All memberships.
  public List<Member> members() {
    return range(byId, EntryOrder::toMembers);
  }

  /// Returns the direct memberships in groups, roles and tenants, each kind sorted by ID.
  public List<Member> membershipsOf(OwnerType memberType, String memberId) {
    return range(byOwner, entry -> EntryOrder.toMemberships(entry, memberType, memberId));
  }

  /// The members of a group, a role or a tenant.
  public List<Member> membersOf(IdentityType holderType, String holderId) {
    return range(byId, entry -> EntryOrder.toHolder(entry, holderType, holderId));
  }

  /// The members of one type, in the order of their ids.
  public List<Member> membersOf(IdentityType holderType, String holderId, OwnerType memberType) {
    return range(byId, entry -> EntryOrder.toHolder(entry, holderType, holderId, memberType));
  }

  // ---- authorizations

  /// Returns an owner's direct authorizations in a new list, sorted by key.
  public List<Authorization> authorizationsOf(OwnerType ownerType, String ownerId) {
    List<Authorization> own =
        range(byOwner, entry -> EntryOrder.toOwner(entry, ownerType, ownerId));
    return own.stream().sorted(Comparator.comparingLong(Authorization::key)).toList();
  }

  /// Those with the same owner and resource as this one.
  public List<Authorization> authorizationsLike(Authorization other) {
    return range(byOwner, entry -> EntryOrder.toResource(entry, other));
  }

  /// `null` if there is none.
  public @Nullable Authorization authorization(long key) {
    return (Authorization) one(entry -> EntryOrder.toKey(entry, key));
  }

  /// In the order of their keys.
  public List<Authorization> authorizations() {
    return range(byId, entry -> entry instanceof Authorization ? 0 : -1);
  }
}
