package io.skep.adapter.access.session;

import dagger.Module;
import dagger.Provides;
import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.ConfiguredAccess;
import io.skep.adapter.access.SignInSettings;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.session.NoSessions;
import io.skep.port.in.session.Sessions;
import io.skep.port.out.Clock;
import io.skep.port.out.Scheduler;
import jakarta.inject.Singleton;

/// Provides browsers' sessions. Their classes are loaded when a browser first asks.
@Module
public interface SessionModule {
  @Provides
  @Singleton
  static Sessions sessions(
      AccessSettings accepted,
      SignInSettings settings,
      ConfiguredAccess access,
      DirectoryCopy copy,
      CommandGateway commands,
      Scheduler scheduler,
      Clock clock) {
    if (accepted.isOpen()) return new NoSessions();
    var ledger = new DirectoryLedger(copy, commands, scheduler, clock, settings.idleTimeout());
    return new SealedSessions(accepted, settings, access, ledger, clock);
  }
}
