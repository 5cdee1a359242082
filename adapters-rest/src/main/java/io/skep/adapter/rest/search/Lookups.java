package io.skep.adapter.rest.search;

import io.skep.adapter.rest.http.Request;
import io.skep.port.in.Reading;
import jakarta.inject.Inject;

/// The only way from a request to what the history knows, so that nobody finds what belongs to
/// another tenant.
final class Lookups {
  private final Reading reading;

  @Inject
  Lookups(Reading reading) {
    this.reading = reading;
  }

  /// For the caller of a request.
  Lookup of(Request request) {
    return new Lookup(reading, request.tenants().tenantIds());
  }
}
