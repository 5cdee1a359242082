package io.skep.adapter.rest.search;

import io.skep.adapter.rest.http.JsonWriter;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Hit;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

/// One cluster variable by its name.
final class ClusterVariableReads implements RouteTable.Source {
  private static final Entity VARIABLE = Entity.CLUSTER_VARIABLE;

  private final Lookups lookups;

  @Inject
  ClusterVariableReads(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    String path = "/v2/cluster-variables/";
    table
        .requiring(Permission.LOOK)
        .get(
            path + "global/{name}",
            ReadCall.of(request -> one(request, Condition.equal(VARIABLE, "scope", "GLOBAL"))))
        .get(
            path + "tenants/{tenantId}/{name}",
            ReadCall.of(
                request ->
                    one(
                        request,
                        Condition.equal(VARIABLE, "tenantId", request.parameter("tenantId")))));
  }

  private CompletionStage<Response> one(Request request, Condition scope) {
    String name = request.parameter("name");
    return lookups
        .of(request)
        .all(VARIABLE, Condition.all(scope, Condition.equal(VARIABLE, "name", name)), true)
        .thenApply(
            found -> {
              if (found.isEmpty()) throw ReadCall.notFound("cluster variable", name);
              return response(found.getFirst());
            });
  }

  private static Response response(Hit variable) {
    var out = new JsonWriter().open();
    for (String field : new String[] {"name", "value", "scope", "tenantId"})
      out.textOrNull(field, (String) variable.value(VARIABLE.field(field)));
    return Response.json(out.close());
  }
}
