package io.skep.adapter.access;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Predefined;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds out whether a protected API is of no use to anybody.
final class LockOut {
  private static final String REMEDY =
      " under camunda.security.initialization.default-roles.admin, or add a user with the role administer to skep.access.users, and restart";

  private LockOut() {}

  /// Returns a warning for the operator, or empty if some user can grant permissions.
  static Optional<String> warning(
      AccessSettings settings, Directory directory, List<Caller> ofFile) {
    boolean hasUsers =
        !ofFile.isEmpty()
            || (settings.hasDirectoryUsers() && !directory.all(IdentityType.USER).isEmpty());
    if (!hasUsers && settings.providers().isEmpty()) {
      return Optional.of(
          "Sign-in is not possible: there are no users. List one in camunda.security.initialization.users and"
              + REMEDY);
    }
    boolean hasAdministrator =
        !settings.hasAuthorizations()
            || ofFile.stream().anyMatch(user -> user.may(Role.ADMINISTER))
            || settings.providers().stream()
                .anyMatch(
                    each -> each.claims().roles() != null || each.roles().contains(Role.ADMINISTER))
            || Stream.of(Predefined.ADMIN, "administer")
                .anyMatch(role -> !directory.membersOf(IdentityType.ROLE, role).isEmpty());
    return hasAdministrator
        ? Optional.empty()
        : Optional.of(
            "The role admin has no members. List a user, a client, a group or a mapping rule"
                + REMEDY);
  }
}
