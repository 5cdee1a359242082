package io.skep.domain.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.TextOrder;
import java.util.Comparator;

/// The two orders in which a [Directory] keeps its entries. Each method that takes an entry returns
/// a negative number, 0 or a positive number if the entry is before, in or after a range.
public final class EntryOrder {
  /// Identities by type and ID, then memberships by holder and member, then authorizations by key.
  /// Stored pages and the cursors of other nodes rely on it, so it never changes.
  public static final Comparator<DirectoryEntry> BY_ID =
      (entry, other) ->
          switch (other) {
            case Identity identity -> toIdentity(entry, identity.type(), identity.id());
            case Member member -> toMember(entry, member);
            case Authorization authorization -> toKey(entry, authorization.key());
          };

  /// Mapping rules by claim, then memberships by member, then authorizations by owner and resource.
  /// It does not apply to other identities.
  static final Comparator<DirectoryEntry> BY_OWNER = EntryOrder::compareByOwner;

  private EntryOrder() {}

  private static int compare(Numbered a, Numbered b) {
    return a.number() - b.number();
  }

  private static int compare(Numbered type, String id, Numbered otherType, String otherId) {
    return type.equals(otherType) ? TextOrder.compare(id, otherId) : compare(type, otherType);
  }

  private static int besideMembers(DirectoryEntry entry) {
    return entry instanceof Authorization ? 1 : -1;
  }

  // ---- by ID

  static int toType(DirectoryEntry entry, IdentityType type) {
    return entry instanceof Identity identity ? compare(identity.type(), type) : 1;
  }

  static int toIdentity(DirectoryEntry entry, IdentityType type, String id) {
    return entry instanceof Identity own ? compare(own.type(), own.id(), type, id) : 1;
  }

  static int toMembers(DirectoryEntry entry) {
    return entry instanceof Member ? 0 : besideMembers(entry);
  }

  static int toHolder(DirectoryEntry entry, IdentityType type, String id) {
    return entry instanceof Member own
        ? compare(own.holderType(), own.holderId(), type, id)
        : besideMembers(entry);
  }

  static int toHolder(DirectoryEntry entry, IdentityType type, String id, OwnerType memberType) {
    int order = toHolder(entry, type, id);
    return order != 0 ? order : compare(((Member) entry).memberType(), memberType);
  }

  static int toMember(DirectoryEntry entry, Member member) {
    int order = toHolder(entry, member.holderType(), member.holderId(), member.memberType());
    return order != 0 ? order : TextOrder.compare(((Member) entry).memberId(), member.memberId());
  }

  static int toKey(DirectoryEntry entry, long key) {
    return entry instanceof Authorization own ? Long.compare(own.key(), key) : -1;
  }

  // ---- by owner

  static boolean hasOwner(DirectoryEntry entry) {
    return !(entry instanceof Identity) || entry instanceof MappingRule;
  }

  static int toClaim(DirectoryEntry entry, String name) {
    return entry instanceof MappingRule rule ? TextOrder.compare(rule.claimName(), name) : 1;
  }

  static int toClaim(DirectoryEntry entry, String name, String value) {
    int order = toClaim(entry, name);
    return order != 0 ? order : TextOrder.compare(((MappingRule) entry).claimValue(), value);
  }

  static int toMemberships(DirectoryEntry entry, OwnerType type, String id) {
    return entry instanceof Member own
        ? compare(own.memberType(), own.memberId(), type, id)
        : besideMembers(entry);
  }

  static int toOwner(DirectoryEntry entry, OwnerType type, String id) {
    return entry instanceof Authorization own
        ? compare(own.ownerType(), own.ownerId(), type, id)
        : -1;
  }

  /// The range has the authorizations with the same owner and resource.
  static int toResource(DirectoryEntry entry, Authorization other) {
    int order = toOwner(entry, other.ownerType(), other.ownerId());
    if (order != 0) return order;
    var own = (Authorization) entry;
    ResourceType type = own.resourceType();
    return compare(type, own.resourceId(), other.resourceType(), other.resourceId());
  }

  private static int compareByOwner(DirectoryEntry entry, DirectoryEntry other) {
    int order =
        switch (other) {
          case Identity identity -> {
            var rule = (MappingRule) identity;
            yield toClaim(entry, rule.claimName(), rule.claimValue());
          }
          case Member member -> toMemberships(entry, member.memberType(), member.memberId());
          case Authorization authorization -> toResource(entry, authorization);
        };
    return order != 0 ? order : BY_ID.compare(entry, other);
  }
}
