package io.skep.port.in.directory;

import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Changes the directory (the identity data), if the caller has the permission for the affected ID.
///
/// Stages fail with a [DirectoryException], or with a [io.skep.port.in.query.ReadingException] if
/// the first partition does not respond. Users are returned without their password hash.
public interface DirectoryChanges {
  /// Creates a user. The `user` argument has no password hash.
  CompletionStage<Identity> createUser(Asker asker, User user, String password);

  /// Updates a user. A `null` name, email or password keeps the old value, as does a blank
  /// password.
  CompletionStage<Identity> updateUser(
      Asker asker,
      String username,
      @Nullable String name,
      @Nullable String email,
      @Nullable String password);

  /// Changes the caller's own password, which needs no permission, and ends the caller's sessions.
  /// The reason of a failure is `FORBIDDEN` if the current password is wrong, and `INVALID_STATE`
  /// unless the caller is a stored user who has signed in with a password.
  CompletionStage<?> changeOwnPassword(Asker asker, String currentPassword, String newPassword);

  /// Creates an identity other than a user.
  CompletionStage<Identity> create(Asker asker, Identity identity);

  /// Replaces an identity other than a user.
  CompletionStage<Identity> update(Asker asker, Identity identity);

  /// Deletes an identity with its members, memberships and authorizations.
  CompletionStage<?> delete(Asker asker, IdentityType type, String id);

  CompletionStage<?> add(Asker asker, Member member);

  CompletionStage<?> remove(Asker asker, Member member);

  /// Creates an authorization and returns its key.
  CompletionStage<Long> createAuthorization(Asker asker, Authorization authorization);

  /// Replaces the authorization that has the same key.
  CompletionStage<?> updateAuthorization(Asker asker, Authorization authorization);

  CompletionStage<?> deleteAuthorization(Asker asker, long key);
}
