package io.skep.adapter.rest.camunda7;

import dagger.Lazy;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import jakarta.inject.Inject;
import java.util.List;

/// Reserves the path `/engine-rest`. The rest of this package is loaded with the first request.
public final class EngineRestRoutes implements RouteTable.Source {
  static final String ROOT = "/engine-rest";

  private final Lazy<Resources> resources;
  private final RestSettings settings;

  @Inject
  EngineRestRoutes(Lazy<Resources> resources, RestSettings settings) {
    this.resources = resources;
    this.settings = settings;
  }

  @Override
  public void addTo(RouteTable table) {
    table.defer(
        List.of(ROOT),
        own -> resources.get().addTo(new Endpoints(own, settings.engineRestEnabled()), table));
  }
}
