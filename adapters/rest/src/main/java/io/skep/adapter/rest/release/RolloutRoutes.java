package io.skep.adapter.rest.release;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeRelease;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.rollout.ProcessRollouts;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Routes that show, roll out, promote and roll back the versions of a process.
public final class RolloutRoutes implements RouteTable.Source {
  private static final String ID = "processDefinitionId";
  private static final String TENANT = "tenantId";
  private static final String ONE = "/v2/rollouts/{" + ID + "}";

  private final CommandGateway commands;
  private final ProcessRollouts rollouts;

  @FunctionalInterface
  private interface CommandReader {
    ChangeRelease read(String tenantId, String bpmnProcessId, JsonBody body);
  }

  @Inject
  RolloutRoutes(CommandGateway commands, ProcessRollouts rollouts) {
    this.commands = commands;
    this.rollouts = rollouts;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_PROCESSES)
        .get("/v2/rollouts", call(this::list, TENANT))
        .requiring(Operation.READ_PROCESS)
        .get(ONE, call(this::status, TENANT))
        .requiring(Operation.DEPLOY)
        .patch(ONE, call(request -> change(request, RolloutJson::rollOut), TENANT))
        .post(ONE + "/promotion", call(request -> change(request, RolloutJson::promotion), TENANT))
        .post(ONE + "/rollback", call(request -> change(request, RolloutJson::rollback), TENANT));
  }

  /// @param query the names of the query parameters that the route takes
  static Handler call(Function<Request, CompletionStage<Response>> run, String... query) {
    return (request, client) -> {
      request.refuseQueryExcept(query);
      client.answerLater(run.apply(request), failure -> problem(request, failure));
    };
  }

  private static RuntimeException problem(Request request, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof ReadingException failed
        ? Problems.ofFailure(failed.reply())
        : ReadCall.reported(request, failure);
  }

  static @Nullable String tenantOrAll(Request request) {
    return request.query(TENANT) == null ? null : Tenants.inQuery(request);
  }

  private CompletionStage<Response> list(Request request) {
    return rollouts.list(request.tenants(), tenantOrAll(request)).thenApply(RolloutJson::ofAll);
  }

  private CompletionStage<Response> status(Request request) {
    return rollouts
        .status(request.tenants(), Tenants.inQuery(request), request.parameter(ID))
        .thenApply(RolloutJson::of);
  }

  private CompletionStage<Response> change(Request request, CommandReader reader) {
    JsonBody body = request.body();
    ChangeRelease command = reader.read(Tenants.inQuery(request), request.parameter(ID), body);
    body.refuseRest();
    return rollouts
        .change(CommandCall.inCallersName(command, request, commands))
        .thenApply(RolloutJson::of);
  }
}
