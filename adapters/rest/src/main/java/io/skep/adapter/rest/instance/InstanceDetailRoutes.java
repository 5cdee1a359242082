package io.skep.adapter.rest.instance;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.PageWriter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.SequenceFlowFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/// Routes that read the parts of one process instance, element or user task: flows taken, callers,
/// incidents, variables.
public final class InstanceDetailRoutes implements RouteTable.Source {
  private final Queries queries;
  private final InstanceTrees trees;
  private final Inbox inbox;

  @Inject
  public InstanceDetailRoutes(Queries queries, InstanceTrees trees, Inbox inbox) {
    this.queries = queries;
    this.trees = trees;
    this.inbox = inbox;
  }

  @Override
  public void addTo(RouteTable table) {
    String instance = "/v2/process-instances/{key}";
    String task = "/v2/user-tasks/{key}";
    table
        .requiring(Operation.READ_INSTANCE)
        .get(instance + "/sequence-flows", ReadCall.of(this::flows))
        .get(instance + "/call-hierarchy", ReadCall.of(this::callers))
        .post(instance + "/incidents/search", among(Entity.INCIDENT, trees::incidentsOfInstance))
        .post(
            "/v2/element-instances/{key}/incidents/search",
            among(Entity.INCIDENT, trees::incidentsOfElement))
        .requiring(Operation.READ_TASK)
        .post(task + "/variables/search", byKey(Entity.VARIABLE, inbox::variables))
        .post(
            task + "/effective-variables/search",
            byKey(
                Entity.VARIABLE,
                (scope, key, search) ->
                    inbox.effectiveVariables(scope, Entity.USER_TASK, key, search)));
  }

  private CompletionStage<Response> flows(Request request) {
    long key = request.key("key");
    Condition its = SequenceFlowFields.PROCESS_INSTANCE_KEY.equalTo(key);
    return queries
        .one(request.tenants(), Entity.PROCESS_INSTANCE, key)
        .thenCompose(_ -> queries.all(request.tenants(), Entity.SEQUENCE_FLOW, its, false))
        .thenApply(flows -> Response.json(PageWriter.items(Entity.SEQUENCE_FLOW, flows)));
  }

  private CompletionStage<Response> callers(Request request) {
    return trees
        .callHierarchy(request.tenants(), request.key("key"))
        .thenApply(InstanceDetailRoutes::hierarchy);
  }

  private static Response hierarchy(List<Hit> instances) {
    var out = new JsonWriter().openArray();
    for (Hit instance : instances) {
      String name = ProcessInstanceFields.PROCESS_DEFINITION_NAME.of(instance);
      String id = ProcessInstanceFields.PROCESS_DEFINITION_ID.of(instance);
      out.open()
          .key(
              "processInstanceKey",
              requireNonNull(ProcessInstanceFields.PROCESS_INSTANCE_KEY.of(instance)))
          .key(
              "processDefinitionKey",
              requireNonNull(ProcessInstanceFields.PROCESS_DEFINITION_KEY.of(instance)))
          .text("processDefinitionName", name == null ? id : name)
          .close();
    }
    return Response.json(out.closeArray());
  }

  /// A search among the items that belong to the key in the path.
  private Handler among(
      Entity entity, BiFunction<TenantScope, Long, CompletionStage<Condition>> ofKey) {
    return byKey(
        entity,
        (scope, key, search) ->
            ofKey
                .apply(scope, key)
                .thenApply(its -> search.with(Condition.all(its, search.condition())))
                .thenCompose(narrowed -> queries.search(scope, narrowed)));
  }

  @FunctionalInterface
  private interface SearchByKey {
    CompletionStage<Hits> find(TenantScope scope, long key, Search search);
  }

  private static Handler byKey(Entity entity, SearchByKey ofKey) {
    return ReadCall.of(
        request -> {
          long key = request.key("key");
          // Parse first, so that an invalid request is reported even if the key is unknown.
          Search search =
              SearchReader.read(entity, ReadCall.body(request), ReadCall.wantsWhole(request));
          return ofKey
              .find(request.tenants(), key, search)
              .thenApply(hits -> PageWriter.response(search, hits));
        });
  }
}
