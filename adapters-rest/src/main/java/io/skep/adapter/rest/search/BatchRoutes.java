package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Problem;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.engine.batch.BatchStatus;
import io.skep.domain.engine.batch.BatchType;
import io.skep.domain.engine.batch.BatchWork;
import io.skep.domain.engine.instance.Ancestry;
import io.skep.domain.engine.instance.ModificationCommand.Mapping;
import io.skep.domain.engine.instance.ModificationCommand.Move;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Operator;
import io.skep.port.in.Batches;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Does something to all process instances that a filter finds, in the background.
final class BatchRoutes implements RouteTable.Source {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity INCIDENT = Entity.INCIDENT;

  private static final Condition ENDED =
      Condition.compare(INSTANCE.field("state"), Operator.IN, "COMPLETED", "TERMINATED");
  private static final Condition OUTERMOST =
      Condition.compare(INSTANCE.field("parentProcessInstanceKey"), Operator.EXISTS, false);

  private final Lookups lookups;
  private final Batches batches;
  private final BatchStart start;

  @Inject
  BatchRoutes(Lookups lookups, Batches batches) {
    this.lookups = lookups;
    this.batches = batches;
    start = new BatchStart(lookups, batches);
  }

  @Override
  public void addTo(RouteTable table) {
    String many = "/v2/process-instances/";
    String one = "/v2/batch-operations/{key}/";
    table
        .requiring(Permission.OPERATE)
        .post(many + "cancellation", ReadCall.of(this::cancel))
        .post(many + "incident-resolution", ReadCall.of(this::resolve))
        .post(many + "{key}/incident-resolution", ReadCall.of(this::resolveOfOne))
        .post(many + "migration", ReadCall.of(this::migrate))
        .post(many + "modification", ReadCall.of(this::modify))
        .post(many + "suspension", ReadCall.of(this::suspend))
        .post(many + "resumption", ReadCall.of(this::resume))
        .post(many + "deletion", ReadCall.of(this::delete))
        .post(one + "cancellation", ReadCall.of(request -> change(request, BatchStatus.CANCELED)))
        .post(one + "suspension", ReadCall.of(request -> change(request, BatchStatus.SUSPENDED)))
        .post(one + "resumption", ReadCall.of(request -> change(request, BatchStatus.ACTIVE)));
  }

  private CompletionStage<Response> change(Request request, BatchStatus status) {
    return batches
        .change(request.key("key"), status, request.tenants().tenantIds(), request.caller().name())
        .thenApply(_ -> Response.done());
  }

  // ---- what is done

  private CompletionStage<Response> cancel(Request request) {
    // What they have called ends with them.
    Condition filter = filter(request);
    return toInstances(
        request,
        BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE),
        Condition.all(Lookup.RUNNING, OUTERMOST, filter));
  }

  private CompletionStage<Response> suspend(Request request) {
    return toInstances(
        request,
        BatchWork.of(BatchType.SUSPEND_PROCESS_INSTANCE),
        Condition.all(Condition.equal(INSTANCE, "state", "ACTIVE"), filter(request)));
  }

  private CompletionStage<Response> resume(Request request) {
    return toInstances(
        request,
        BatchWork.of(BatchType.RESUME_PROCESS_INSTANCE),
        Condition.all(Condition.equal(INSTANCE, "state", "SUSPENDED"), filter(request)));
  }

  private CompletionStage<Response> delete(Request request) {
    return toInstances(
        request,
        BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE),
        Condition.all(ENDED, filter(request)));
  }

  private CompletionStage<Response> migrate(Request request) {
    Condition filter = filter(request, "migrationPlan");
    JsonNode plan = needed(ReadCall.body(request), "migrationPlan");
    String target = needed(plan, "targetProcessDefinitionKey").asText();
    var mappings = new ArrayList<Mapping>();
    for (JsonNode each : needed(plan, "mappingInstructions"))
      mappings.add(new Mapping(text(each, "sourceElementId"), text(each, "targetElementId")));
    long targetKey;
    try {
      targetKey = Long.parseLong(target);
    } catch (NumberFormatException e) {
      throw Unreadable.property(
          "migrationPlan.targetProcessDefinitionKey", "a key, which is a whole number", target);
    }
    return toInstances(
        request,
        new BatchWork(BatchType.MIGRATE_PROCESS_INSTANCE, targetKey, mappings, List.of()),
        Condition.all(Lookup.RUNNING, filter));
  }

  private CompletionStage<Response> modify(Request request) {
    Condition filter = filter(request, "moveInstructions");
    var moves = new ArrayList<Move>();
    for (JsonNode each : needed(ReadCall.body(request), "moveInstructions")) {
      String source = text(each, "sourceElementId");
      String target = text(each, "targetElementId");
      moves.add(new Move(source, -1, target, Ancestry.INFERRED, -1, List.of()));
    }
    return toInstances(
        request,
        new BatchWork(BatchType.MODIFY_PROCESS_INSTANCE, 0, List.of(), moves),
        Condition.all(Lookup.RUNNING, filter));
  }

  private CompletionStage<Response> resolve(Request request) {
    Condition instances = Condition.all(Lookup.RUNNING, filter(request));
    return toIncidents(
        request,
        new Condition.Related(
            INSTANCE, INSTANCE.key(), INCIDENT.field("processInstanceKey"), instances));
  }

  private CompletionStage<Response> resolveOfOne(Request request) {
    long key = request.key("key");
    JsonNode body = ReadCall.body(request);
    if (body != null && !body.isNull())
      SearchReader.checkNames(body, Set.of("operationReference"), "");
    Lookup lookup = lookups.of(request);
    return lookup
        .one(INSTANCE, "process instance", key)
        .thenCompose(
            _ -> lookup.family(INSTANCE, INSTANCE.field("parentProcessInstanceKey"), List.of(key)))
        .thenCompose(
            instances ->
                toIncidents(request, Lookup.in(INCIDENT.field("processInstanceKey"), instances)));
  }

  private CompletionStage<Response> toInstances(
      Request request, BatchWork work, Condition condition) {
    return start.run(request, work, INSTANCE, condition, INSTANCE.key());
  }

  private CompletionStage<Response> toIncidents(Request request, Condition condition) {
    return start.run(
        request,
        BatchWork.of(BatchType.RESOLVE_INCIDENT),
        INCIDENT,
        Condition.all(Condition.equal(INCIDENT, "state", "ACTIVE"), condition),
        INCIDENT.field("processInstanceKey"));
  }

  // ---- the request

  private static Condition filter(Request request, String... others) {
    return FilterReader.selection(INSTANCE, ReadCall.body(request), others);
  }

  private static JsonNode needed(JsonNode object, String name) {
    JsonNode value = object.path(name);
    if (value.isMissingNode() || value.isNull())
      throw Problem.invalid("No %s provided".formatted(name));
    return value;
  }

  private static String text(JsonNode object, String name) {
    return ValueReader.text(needed(object, name), "a text", name);
  }
}
