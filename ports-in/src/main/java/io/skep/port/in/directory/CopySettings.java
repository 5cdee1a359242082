package io.skep.port.in.directory;

import io.skep.domain.directory.DirectoryContent;
import java.util.Map;

/// Settings of the [DirectoryCopy].
///
/// @param isKept whether this process keeps a copy, which it does only with authentication
/// @param isRequired whether the configuration relies on the directory, so that a process is not
///   ready without it
/// @param initial the entries that the directory must receive before it is used; its users have no
///   password hashes
/// @param passwords of the initial users, by name
public record CopySettings(
    boolean isKept, boolean isRequired, DirectoryContent initial, Map<String, String> passwords) {
  public static final CopySettings NONE =
      new CopySettings(false, false, DirectoryContent.EMPTY, Map.of());

  /// For installations in which callers have their own roles, and the directory may add rights.
  public static final CopySettings OPTIONAL =
      new CopySettings(true, false, DirectoryContent.EMPTY, Map.of());

  public CopySettings {
    passwords = Map.copyOf(passwords);
  }

  /// Omits the passwords.
  @Override
  public String toString() {
    return "CopySettings[isKept=%s, isRequired=%s, entries=%d]"
        .formatted(isKept, isRequired, initial.size());
  }
}
