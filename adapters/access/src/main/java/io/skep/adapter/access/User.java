package io.skep.adapter.access;

import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Role;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A line of the file of users: `name:roles:tenants:password`, the roles and tenants separated by
/// commas. Without tenants it is all of them.
record User(Caller caller, PasswordHash password) {

  /// @throws IllegalArgumentException if it is none; the message says what was expected
  static User parse(String line) {
    String[] parts = line.split(":", 4);
    if (parts.length < 4 || parts[0].isBlank())
      throw new IllegalArgumentException("Expected name:roles:tenants:password");
    String name = parts[0].strip();
    Set<Role> roles = roles(words(parts[1]));
    PasswordHash password = PasswordHash.parse(parts[3].strip());
    var principal = Principal.withPassword(name, password.stamp());
    return new User(
        new Caller(name, roles, words(parts[2]), false, Grants.NONE, principal), password);
  }

  String line() {
    String roles =
        caller.roles().stream()
            .sorted()
            .map(role -> role.name().toLowerCase(Locale.ROOT))
            .collect(Collectors.joining(","));
    return String.join(
        ":", caller.name(), roles, String.join(",", caller.tenants()), password.text());
  }

  static List<String> words(String text) {
    return Arrays.stream(text.split(",")).map(String::strip).filter(w -> !w.isEmpty()).toList();
  }

  /// @throws IllegalArgumentException if one is none; the message names those there are
  static Set<Role> roles(List<String> names) {
    var roles = EnumSet.noneOf(Role.class);
    for (String name : names) {
      Role role = role(name);
      if (role == null)
        throw new IllegalArgumentException(
            "Expected the roles look, work, operate or administer, but got '%s'".formatted(name));
      roles.add(role);
    }
    return roles;
  }

  /// `null` if there is none of this name.
  static @Nullable Role role(String name) {
    for (Role role : Role.values()) if (role.name().equalsIgnoreCase(name)) return role;
    return null;
  }
}
