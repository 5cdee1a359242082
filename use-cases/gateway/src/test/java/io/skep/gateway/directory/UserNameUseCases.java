package io.skep.gateway.directory;

import io.skep.port.in.Access;
import io.skep.port.in.directory.UserNames;

/// Creates the package-private use case of user names for tests in other packages.
public final class UserNameUseCases {
  private UserNameUseCases() {}

  /// Knows no users.
  public static UserNames withoutAuthentication() {
    return new UserNamesUseCase(Access.OPEN);
  }
}
