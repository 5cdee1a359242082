package io.skep.port.in.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Shows the directory as far as the asker may read it, with every change that was acknowledged
/// before. Users come without the hash of their password.
///
/// Lists are in the order of their ids or keys. They may be very long views, of which one item or
/// the size is quick to get.
///
/// Stages fail with a [DirectoryException], or with a [io.skep.port.in.query.ReadingException] if
/// the first partition does not answer.
public interface DirectoryReads {
  CompletionStage<List<Listed<Identity>>> all(Asker asker, IdentityType type);

  CompletionStage<Listed<Identity>> one(Asker asker, IdentityType type, String id);

  /// The ids of a holder's members of one type.
  CompletionStage<List<Listed<String>>> memberIds(
      Asker asker, IdentityType holderType, String holderId, OwnerType memberType);

  /// A holder's members of one type, as far as the asker may read them.
  ///
  /// @param memberType not that of tenants
  CompletionStage<List<Listed<Identity>>> members(
      Asker asker, IdentityType holderType, String holderId, IdentityType memberType);

  /// The roles of which a group is a member, as far as the asker may read them.
  CompletionStage<List<Listed<Identity>>> rolesOf(Asker asker, String groupId);

  /// With those of predefined roles.
  CompletionStage<List<Authorization>> authorizations(Asker asker);

  /// Those whose owner, of whatever type, has one of some ids.
  CompletionStage<List<Authorization>> authorizationsOf(Asker asker, List<String> ownerIds);

  CompletionStage<Authorization> authorization(Asker asker, long key);
}
