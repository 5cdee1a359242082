package io.skep.adapter.access;

import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.in.directory.DirectorySettings;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the settings that `skep.access.*` alone gives, without tenants.
public final class TestSettings {
  private TestSettings() {}

  public static AccessSettings of(@Nullable Path users, @Nullable IdentityProvider provider) {
    return new AccessSettings(
        users,
        users != null,
        Stream.ofNullable(provider).toList(),
        false,
        true,
        users == null && provider == null ? CopySettings.NONE : CopySettings.OPTIONAL,
        DirectorySettings.DEFAULT,
        MaskGuard.NONE);
  }
}
