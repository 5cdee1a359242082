package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/// What Micrometer knows of the JVM and the process. Bound at the first scrape: loading the
/// management beans takes longer than the rest of a start, and who never scrapes never needs them.
@Singleton
public final class ProcessMeters implements AutoCloseable {
  private final MeterRegistry registry;
  private JvmGcMetrics gc;

  @Inject
  public ProcessMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  public synchronized void bind() {
    if (gc != null) return;
    Gauge.builder("skep_member", () -> 1)
        .description(
            "Always 1: distinguishes Skep's brokers and gateways from other targets, such as Zeebe's")
        .register(registry);
    gc = new JvmGcMetrics();
    gc.bindTo(registry);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ClassLoaderMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
  }

  @Override
  public synchronized void close() {
    if (gc != null) gc.close();
  }
}
