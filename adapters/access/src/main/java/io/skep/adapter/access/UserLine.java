package io.skep.adapter.access;

import io.skep.domain.access.caller.Caller;
import java.util.List;

/// Writes lines for the file of users.
public final class UserLine {
  private UserLine() {}

  /// A line to be put into the file.
  ///
  /// @param roles, tenants separated by commas
  /// @throws IllegalArgumentException if name or roles make no sense; the message says why
  public static String of(String name, String roles, String tenants, char[] password) {
    if (name.isBlank() || name.contains(":") || name.startsWith("#"))
      throw new IllegalArgumentException(
          "Expected a name without a colon, but got '%s'".formatted(name));
    if (password.length == 0)
      throw new IllegalArgumentException("Type a password, or pipe one to standard input");
    List<String> of = User.words(tenants);
    var caller = new Caller(name.strip(), User.roles(User.words(roles)), of);
    return new User(caller, PasswordHash.of(password)).line();
  }
}
