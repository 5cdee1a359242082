package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.skep.port.in.notification.Notifier;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The meter of notifications. Only a broker on which events start processes has it.
@Singleton
public final class NotificationMeters {
  private final @Nullable Notifier notifier;

  @Inject
  public NotificationMeters(MeterRegistry registry, Optional<Notifier> notifier) {
    this.notifier = notifier.filter(Notifier::isOn).orElse(null);
    if (this.notifier == null) return;
    Gauge.builder("skep_notifications_failing", () -> problem().isEmpty() ? 0 : 1)
        .description("1 while events cannot start their notifying process, else 0")
        .register(registry);
  }

  /// Why events are not delivered; empty if they are.
  public String problem() {
    return notifier == null ? "" : notifier.problem();
  }
}
