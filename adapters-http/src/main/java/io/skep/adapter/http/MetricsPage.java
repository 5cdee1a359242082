package io.skep.adapter.http;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.skep.adapter.http.meter.BackupMeters;
import io.skep.adapter.http.meter.DocumentMeters;
import io.skep.adapter.http.meter.ProcessMeters;
import io.skep.adapter.http.meter.StatusMeters;
import io.skep.http.Response;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/// All meters as Prometheus text.
@Singleton
final class MetricsPage {
  static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry;
  private final ProcessMeters process;
  private final StatusMeters status;
  private final BackupMeters backups;
  private final DocumentMeters documents;

  @Inject
  MetricsPage(
      PrometheusMeterRegistry registry,
      ProcessMeters process,
      StatusMeters status,
      DocumentMeters documents,
      BackupMeters backups) {
    this.registry = registry;
    this.process = process;
    this.status = status;
    this.backups = backups;
    this.documents = documents;
  }

  Response page() {
    process.bind();
    status.refresh();
    backups.refresh();
    documents.refresh();
    return Responses.text(CONTENT_TYPE, registry.scrape(CONTENT_TYPE));
  }
}
