package io.skep.gateway.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.caller.Caller;
import io.skep.port.in.Access;
import io.skep.port.in.directory.DirectoryException;
import io.skep.port.in.directory.DirectoryException.Reason;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;

/// Looks up the users that the users file or an identity provider manages outside the directory.
final class ExternalUsers {
  private final Access access;

  @Inject
  ExternalUsers(Access access) {
    this.access = access;
  }

  /// The users from the users file, in no particular order.
  List<Caller> ofFile() {
    List<Caller> callers = access.callers();
    return callers == null ? List.of() : callers;
  }

  boolean isInFile(String username) {
    return ofFile().stream().anyMatch(user -> user.name().equals(username));
  }

  /// The names of the users to whom the users file assigns a role.
  List<String> withRole(String roleId) {
    return ofFile().stream()
        .filter(
            user ->
                user.roles().stream()
                    .anyMatch(role -> role.name().toLowerCase(Locale.ROOT).equals(roleId)))
        .map(Caller::name)
        .toList();
  }

  /// Whether an ID may be an owner or a member without being in the directory.
  boolean has(OwnerType type, String id) {
    return switch (type) {
      case USER -> access.hasProvider() || isInFile(id);
      case GROUP -> access.hasProvider();
      case CLIENT, ROLE, MAPPING_RULE -> false;
    };
  }

  /// Throws a [DirectoryException] if an identity provider manages users, so none has a password.
  void checkUsersAreKept() {
    if (access.callers() != null) return;
    throw new DirectoryException(
        Reason.NOT_IMPLEMENTED,
        "Expected users to be managed by Skep, but an identity provider manages them: use the identity provider");
  }
}
