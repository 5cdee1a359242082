package io.skep.adapter.rest.search;

import static io.skep.domain.view.ClusterVariableFields.KIND;
import static io.skep.domain.view.ClusterVariableFields.METADATA;
import static io.skep.domain.view.ClusterVariableFields.NAME;
import static io.skep.domain.view.ClusterVariableFields.SCOPE;
import static io.skep.domain.view.ClusterVariableFields.TENANT_ID;
import static io.skep.domain.view.ClusterVariableFields.VALUE;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.ClusterVariableScope;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Reads one cluster variable by its name.
public final class ClusterVariableReads implements RouteTable.Source {
  private static final Entity VARIABLE = Entity.CLUSTER_VARIABLE;
  private static final Permit READ = new Permit(ResourceType.CLUSTER_VARIABLE, PermissionType.READ);

  private final Queries queries;

  @Inject
  ClusterVariableReads(Queries queries) {
    this.queries = queries;
  }

  @Override
  public void addTo(RouteTable table) {
    String path = "/v2/cluster-variables/";
    table
        .requiring(Operation.READ_CLUSTER_VARIABLE)
        .get(
            path + "global/{name}",
            ReadCall.of(request -> one(request, SCOPE.equalTo(ClusterVariableScope.GLOBAL))))
        .get(
            path + "tenants/{tenantId}/{name}",
            ReadCall.of(request -> one(request, TENANT_ID.equalTo(request.parameter("tenantId")))));
  }

  private CompletionStage<Response> one(Request request, Condition scope) {
    String name = request.parameter("name");
    // The permission depends on the name, so a refusal need not reveal whether the variable exists.
    if (!request.tenants().grants().reach(READ).has(name)) {
      return CompletableFuture.failedStage(
          new ReadForbiddenException(List.of(READ), "cluster variable '%s'".formatted(name)));
    }
    return queries
        .all(request.tenants(), VARIABLE, Condition.all(scope, NAME.equalTo(name)), true)
        .thenApply(
            found -> {
              if (found.isEmpty()) throw ReadCall.notFound("cluster variable", name);
              return response(found.getFirst());
            });
  }

  private static Response response(Hit variable) {
    var out = new JsonWriter();
    ItemWriter.of(List.of(NAME, VALUE, SCOPE, TENANT_ID, KIND, METADATA)).write(variable, out);
    return Response.json(out);
  }
}
