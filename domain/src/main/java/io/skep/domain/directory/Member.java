package io.skep.domain.directory;

import io.skep.domain.access.OwnerType;

/// A membership in a group, a role or a tenant, which is called the holder.
///
/// @param memberType one of the holder's [IdentityType#memberTypes]
public record Member(
    IdentityType holderType, String holderId, OwnerType memberType, String memberId)
    implements DirectoryEntry {}
