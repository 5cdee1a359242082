package io.skep.gateway.notification;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.notification.Notifier;

/// Binds a broker's notifications. Needs NotificationSettings.
@Module
public interface NotifierModule {
  @Binds
  Notifier notifier(NotifierUseCase useCase);
}
