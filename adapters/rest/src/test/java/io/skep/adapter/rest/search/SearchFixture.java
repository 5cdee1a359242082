package io.skep.adapter.rest.search;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.rest.batch.BatchDryRunCall;
import io.skep.adapter.rest.batch.BatchRoutes;
import io.skep.adapter.rest.batch.BatchStart;
import io.skep.adapter.rest.batch.DeletionRoutes;
import io.skep.adapter.rest.batch.RecordedBatches;
import io.skep.adapter.rest.contract.ResponseValidation;
import io.skep.adapter.rest.definition.DefinitionRoutes;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.instance.InstanceDetailRoutes;
import io.skep.adapter.rest.statistics.ElementCounts;
import io.skep.adapter.rest.statistics.InstanceCounts;
import io.skep.adapter.rest.statistics.JobCounts;
import io.skep.adapter.rest.statistics.TimeCounts;
import io.skep.adapter.rest.statistics.UsageCounts;
import io.skep.adapter.rest.task.TaskSearchRoutes;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Routing;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.Entity;
import io.skep.gateway.directory.UserNameUseCases;
import io.skep.gateway.query.QueryFixture;
import io.skep.gateway.task.TaskUseCases;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import io.skep.port.in.BatchDryRuns;
import io.skep.port.in.TenantScope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Calls routes without HTTP, over three partitions with a history in memory.
public final class SearchFixture {
  private static final ObjectMapper JSON = new ObjectMapper();

  /// Keys from here on are of the second of the three partitions.
  public static final long K = Routing.key(2, 0);

  public final QueryFixture cluster = new QueryFixture();
  public final RouteTable table = new RouteTable();
  public final List<RecordedBatches.Begun> batches = new ArrayList<>();

  /// Set by a test that asks for one.
  public BatchDryRuns dryRuns;

  private TenantScope tenants = TenantScope.OFF;

  public SearchFixture() {
    ResponseValidation.allowIncompleteItems();
    var recorded = new RecordedBatches(batches);
    var start = new BatchStart(cluster.selection, recorded);
    for (RouteTable.Source source :
        List.of(
            new SearchRoutes(cluster.queries, UserNameUseCases.withoutAuthentication()),
            new TaskSearchRoutes(
                cluster.queries,
                cluster.inbox,
                TaskUseCases.postponements(cluster.queries),
                UserNameUseCases.withoutAuthentication()),
            new DefinitionRoutes(
                cluster.queries,
                cluster.files,
                (_, _) -> new ProcessReader.Unreadable("No models")),
            new InstanceDetailRoutes(cluster.queries, cluster.trees, cluster.inbox),
            new BatchRoutes(
                cluster.selection,
                recorded,
                start,
                new BatchDryRunCall(
                    cluster.selection,
                    (work, items, tenantIds) -> dryRuns.tryOut(work, items, tenantIds))),
            new DeletionRoutes(cluster.selection, start),
            new VariableNameRoutes(cluster.queries),
            new ElementCounts(cluster.instances),
            new InstanceCounts(cluster.instances),
            new JobCounts(cluster.jobs),
            new TimeCounts(cluster.times),
            new UsageCounts(cluster.usage))) source.addTo(table);
  }

  /// A key of which those with the next two numbers are on the other partitions.
  public static long spread(long number) {
    return Routing.key(1 + (int) (number % QueryFixture.PARTITIONS), number);
  }

  /// Sends later requests as a caller that may use these tenants.
  public SearchFixture by(String... tenantIds) {
    tenants = new TenantScope(true, List.of(tenantIds));
    return this;
  }

  /// From now on as a caller for whom these variables are masked.
  public SearchFixture masking(String... patterns) {
    tenants = tenants.masking(new MaskedVariables(List.of(patterns)));
    return this;
  }

  /// Adds an item under its key, on the partition of that.
  public SearchFixture with(Entity entity, long id, Object... namesAndValues) {
    cluster.with(entity, id, namesAndValues);
    return this;
  }

  /// Calls a route and returns its response.
  ///
  /// @param call method and path
  /// @param body with ' for "
  public Response response(String call, String body) {
    String method = call.substring(0, call.indexOf(' '));
    String path = call.substring(call.indexOf(' ') + 1);
    var query = new HashMap<String, String>();
    int question = path.indexOf('?');
    if (question >= 0) {
      for (String each : path.substring(question + 1).split("&", -1)) {
        String[] parameter = each.split("=", 2);
        query.put(parameter[0], parameter[1]);
      }
      path = path.substring(0, question);
    }
    for (RouteTable.Route route : table.routes()) {
      int at = route.path().indexOf("{key}");
      if (!route.method().equals(method)) continue;
      Map<String, String> parameters = Map.of();
      if (at >= 0) {
        String end = route.path().substring(at + 5);
        if (!path.startsWith(route.path().substring(0, at)) || !path.endsWith(end)) continue;
        if (at > path.length() - end.length()) continue;
        String key = path.substring(at, path.length() - end.length());
        if (key.isEmpty() || key.contains("/")) continue;
        parameters = Map.of("key", key);
      } else if (!route.path().equals(path)) {
        continue;
      }
      var answer = new Answer();
      byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
      route
          .handler()
          .handle(
              new Request(
                  RequestHead.of(method, path, _ -> null),
                  parameters,
                  query,
                  bytes,
                  Caller.ANYBODY,
                  tenants),
              answer);
      if (answer.problem != null) throw answer.problem;
      return answer.response;
    }
    throw new AssertionError("No call " + call);
  }

  public JsonNode json(String call, String body) {
    try {
      return JSON.readTree(response(call, body).body());
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public JsonNode json(String call) {
    return json(call, "");
  }

  /// Takes the answer, which must come at once.
  private static final class Answer implements Client {
    private Response response;
    private Problem problem;

    @Override
    public void answer(Response response) {
      this.response = response;
    }

    @Override
    public void fail(RuntimeException failure) {
      problem = failure instanceof Problem told ? told : null;
      if (problem == null) throw new AssertionError(failure);
    }

    @Override
    public ResponseStream stream(String contentType) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void onGone(Runnable action) {}

    @Override
    public void onStop(Runnable action) {}
  }
}
