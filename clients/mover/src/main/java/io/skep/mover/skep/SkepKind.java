package io.skep.mover.skep;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.mover.http.SourceEndpoint;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import io.skep.mover.source.SourceKind;
import java.util.List;

/// `skep instance import --from skep URL`.
public final class SkepKind implements SourceKind {
  @Override
  public List<String> names() {
    return List.of("skep");
  }

  @Override
  public String description() {
    return "URL: the REST API of another Skep";
  }

  @Override
  public Source open(Settings settings) {
    String address = settings.location().replaceAll("(/v2)?/*$", "") + "/v2";
    Scope scope = settings.scope();
    ObjectNode filter = Json.object();
    among(filter, "processDefinitionId", scope.processIds());
    among(filter, "tenantId", scope.tenantIds());
    among(filter, "processInstanceKey", scope.instanceIds());
    return new SkepSource(
        SourceEndpoint.open(address, settings.environment()), SkepSource.USUAL_NAME, filter);
  }

  private static void among(ObjectNode filter, String field, List<String> values) {
    if (!values.isEmpty()) values.forEach(filter.putObject(field).putArray("$in")::add);
  }
}
