package io.skep.adapter.access;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import io.skep.adapter.access.session.SessionModule;
import io.skep.port.in.Access;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.out.PasswordHasher;

/// Provides authentication. Needs [AccessSettings], [SignInSettings], DirectoryCopy,
/// CommandGateway, Scheduler and Clock; offers Access, Sessions, PasswordHasher and CopySettings.
@Module(includes = SessionModule.class)
public interface AccessModule {
  @Binds
  PasswordHasher passwordHasher(NewPasswords passwords);

  @Binds
  Access access(ConfiguredAccess access);

  @Provides
  static CopySettings copy(AccessSettings settings) {
    return settings.copy();
  }
}
