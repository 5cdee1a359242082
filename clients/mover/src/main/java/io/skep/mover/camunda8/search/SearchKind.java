package io.skep.mover.camunda8.search;

import io.skep.api.Endpoint;
import io.skep.mover.http.SourceEndpoint;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import io.skep.mover.source.SourceKind;
import java.util.List;

/// `skep instance import --from camunda8 URL`.
public final class SearchKind implements SourceKind {
  @Override
  public List<String> names() {
    return List.of("camunda8");
  }

  @Override
  public String description() {
    return "URL: the REST API of Camunda 8.8 or newer";
  }

  @Override
  public Source open(Settings settings) {
    String address = settings.location().replaceFirst("(/v2)?/*$", "") + "/v2";
    Endpoint api = SourceEndpoint.open(address, settings.environment());
    try {
      return new SearchSource(api, settings);
    } catch (RuntimeException e) {
      api.close();
      throw e;
    }
  }
}
