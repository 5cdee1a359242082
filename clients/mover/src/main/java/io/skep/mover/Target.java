package io.skep.mover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.model.ExpressionEvaluation;
import io.skep.mover.source.Evaluator;
import java.util.Map;

/// The cluster that is moved into.
///
/// @param api its REST API, at `/v2`
/// @param tenants its tenants by the source's; one that is not named keeps its id
public record Target(Endpoint api, Map<String, String> tenants) implements Evaluator {

  public String tenant(String atSource) {
    return tenants.getOrDefault(atSource, atSource);
  }

  @Override
  public JsonNode evaluate(String expression, ObjectNode variables, String tenantId) {
    ObjectNode body = Json.object().put("expression", expression).put("tenantId", tenant(tenantId));
    body.set("variables", variables);
    return new ExpressionEvaluation(api.post("/expression/evaluation", body)).result();
  }
}
