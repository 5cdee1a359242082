package io.skep.port.in.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Reads the parts of the directory (the identity data) that the caller may see, including every
/// change that was acknowledged before the call. Users are returned without their password hash.
///
/// Lists are ordered by ID or key. They may be very long views, for which getting one item or the
/// size is cheap.
///
/// Stages fail with a [DirectoryException], or with a [io.skep.port.in.query.ReadingException] if
/// the first partition does not respond.
public interface DirectoryReads {
  CompletionStage<List<Listed<Identity>>> all(Asker asker, IdentityType type);

  CompletionStage<Listed<Identity>> one(Asker asker, IdentityType type, String id);

  /// The ids of a holder's members of one type.
  CompletionStage<List<Listed<String>>> memberIds(
      Asker asker, IdentityType holderType, String holderId, OwnerType memberType);

  /// Lists a holder's members of one type that the caller may read.
  ///
  /// @param memberType any type but tenants
  CompletionStage<List<Listed<Identity>>> members(
      Asker asker, IdentityType holderType, String holderId, IdentityType memberType);

  /// Lists the roles of a group that the caller may read.
  CompletionStage<List<Listed<Identity>>> rolesOf(Asker asker, String groupId);

  /// Lists the authorizations, including those of predefined roles.
  CompletionStage<List<Authorization>> authorizations(Asker asker);

  /// Lists the authorizations whose owner, of any type, has one of these IDs.
  CompletionStage<List<Authorization>> authorizationsOf(Asker asker, List<String> ownerIds);

  CompletionStage<Authorization> authorization(Asker asker, long key);
}
