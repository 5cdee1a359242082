package io.skep.domain.directory;

import io.skep.domain.access.OwnerType;

/// That somebody is a member of a group, a role or a tenant: of its holder.
///
/// @param memberType one of the holder's [IdentityType#memberTypes]
public record Member(
    IdentityType holderType, String holderId, OwnerType memberType, String memberId)
    implements DirectoryEntry {}
