package io.skep.port.in.directory;

import java.util.regex.Pattern;

/// What clients may create in the directory.
///
/// @param idPattern new IDs of users, roles and mapping rules must match it entirely
/// @param isTenantApiEnabled whether the API for managing tenants is served
public record DirectorySettings(Pattern idPattern, boolean isTenantApiEnabled) {
  public static final DirectorySettings DEFAULT =
      new DirectorySettings(Pattern.compile("^[a-zA-Z0-9_~@.+-]+$"), true);
}
