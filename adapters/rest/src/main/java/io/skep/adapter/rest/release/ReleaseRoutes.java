package io.skep.adapter.rest.release;

import static io.skep.adapter.rest.release.RolloutRoutes.call;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.SetStagingPolicy;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import io.skep.port.in.rollout.Releases;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/// Routes that show, roll out, promote and roll back a deployment, and those of staging policies.
/// [DeploymentRoutes] stages it.
public final class ReleaseRoutes implements RouteTable.Source {
  private static final String KEY = "deploymentKey";
  private static final String ONE = "/v2/releases/{" + KEY + "}";
  private static final String ID = "processDefinitionId";
  private static final String POLICY = "/v2/staging-policies/{" + ID + "}";

  private final CommandGateway commands;
  private final Releases releases;

  @Inject
  ReleaseRoutes(CommandGateway commands, Releases releases) {
    this.commands = commands;
    this.releases = releases;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_PROCESSES)
        .get("/v2/releases", call(this::list, "tenantId"))
        .get(ONE, call(this::status))
        .get("/v2/staging-policies", call(this::policies, "tenantId"))
        .requiring(Operation.DEPLOY)
        .patch(ONE + "/rollout", change(RolloutJson::rollOut))
        .post(ONE + "/promotion", change((key, _) -> new PromoteRelease(key)))
        .post(ONE + "/rollback", change((key, _) -> new RollBackRelease(key)))
        .put(POLICY, call(request -> setPolicy(request, true), "tenantId"))
        .delete(POLICY, call(request -> setPolicy(request, false), "tenantId"));
  }

  private CompletionStage<Response> list(Request request) {
    return releases
        .list(request.tenants(), RolloutRoutes.tenantOrAll(request))
        .thenApply(ReleaseJson::ofAll);
  }

  private CompletionStage<Response> status(Request request) {
    return releases.status(request.tenants(), request.key(KEY)).thenApply(ReleaseJson::of);
  }

  private Handler change(BiFunction<Long, JsonBody, Command> reader) {
    return call(
        request -> {
          JsonBody body = request.body();
          Command command = reader.apply(request.key(KEY), body);
          body.refuseRest();
          return releases
              .change(CommandCall.inCallersName(command, request, commands))
              .thenApply(ReleaseJson::of);
        });
  }

  private CompletionStage<Response> policies(Request request) {
    return releases
        .policies(request.tenants(), RolloutRoutes.tenantOrAll(request))
        .thenApply(ReleaseJson::ofPolicies);
  }

  private CompletionStage<Response> setPolicy(Request request, boolean isStaging) {
    request.body().refuseRest();
    var command = new SetStagingPolicy(Tenants.inQuery(request), request.parameter(ID), isStaging);
    return releases
        .setPolicy(CommandCall.inCallersName(command, request, commands))
        .thenApply(_ -> Response.done());
  }
}
