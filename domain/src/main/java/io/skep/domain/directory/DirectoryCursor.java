package io.skep.domain.directory;

import org.jspecify.annotations.Nullable;

/// The position of an entry in [EntryOrder#BY_ID], which need not exist any more.
///
/// @param type with `id`, of an identity; otherwise `null`
/// @param member `null` unless it is a membership
/// @param authorizationKey counts if it is neither
public record DirectoryCursor(
    @Nullable IdentityType type, String id, @Nullable Member member, long authorizationKey) {
  /// Before all entries: no ID is empty.
  public static final DirectoryCursor START = new DirectoryCursor(IdentityType.USER, "", null, 0);

  public static DirectoryCursor of(DirectoryEntry entry) {
    return switch (entry) {
      case Identity identity -> new DirectoryCursor(identity.type(), identity.id(), null, 0);
      case Member member -> new DirectoryCursor(null, "", member, 0);
      case Authorization authorization -> new DirectoryCursor(null, "", null, authorization.key());
    };
  }

  boolean isBefore(DirectoryEntry entry) {
    if (type != null) return EntryOrder.toIdentity(entry, type, id) > 0;
    if (member != null) return EntryOrder.toMember(entry, member) > 0;
    return EntryOrder.toKey(entry, authorizationKey) > 0;
  }
}
