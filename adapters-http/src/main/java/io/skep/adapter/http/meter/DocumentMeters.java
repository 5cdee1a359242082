package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.document.DocumentReport;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.function.ToDoubleFunction;

/// Meters of this broker's copies of documents.
@Singleton
public final class DocumentMeters {
  private final MeterRegistry registry;
  private final NodeStatus status;
  private volatile DocumentReport report = DocumentReport.NONE;

  @Inject
  public DocumentMeters(MeterRegistry registry, NodeStatus status) {
    this.registry = registry;
    this.status = status;
    gauge("skep_documents", "Documents that this broker should store", DocumentReport::count);
    gauge(
        "skep_documents_bytes",
        "Total size of the documents that this broker should store",
        DocumentReport::bytes);
    gauge(
        "skep_documents_missing",
        "Documents of which this broker has no intact copy",
        DocumentReport::missing);
    counter(
        "skep_documents_damaged",
        "Damaged document copies found since startup",
        DocumentReport::damaged);
    counter(
        "skep_documents_disk_failures",
        "Disk errors in the document store since startup",
        DocumentReport::diskFailures);
  }

  private void gauge(String name, String description, ToDoubleFunction<DocumentReport> value) {
    Gauge.builder(name, this, meters -> value.applyAsDouble(meters.report))
        .description(description)
        .register(registry);
  }

  private void counter(String name, String description, ToDoubleFunction<DocumentReport> value) {
    FunctionCounter.builder(name, this, meters -> value.applyAsDouble(meters.report))
        .description(description)
        .register(registry);
  }

  /// To be called before a scrape.
  public void refresh() {
    report = status.documents();
  }
}
