package io.skep.adapter.rest.camunda7;

import static io.skep.domain.view.ProcessDefinitionFields.IS_LATEST_VERSION;
import static io.skep.domain.view.ProcessDefinitionFields.NAME;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessDefinitionFields.RESOURCE_NAME;
import static io.skep.domain.view.ProcessDefinitionFields.STATE;
import static io.skep.domain.view.ProcessDefinitionFields.TENANT_ID;
import static io.skep.domain.view.ProcessDefinitionFields.VERSION;
import static io.skep.domain.view.ProcessDefinitionFields.VERSION_TAG;
import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Tenants;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessDefinitionState;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Lists and reads process definitions.
record ProcessDefinitions(Queries queries) {
  private static final Permit READ =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_DEFINITION);
  private static final Map<String, Field> SORTABLE =
      Map.of(
          "key", PROCESS_DEFINITION_ID,
          "name", NAME,
          "version", VERSION,
          "versionTag", VERSION_TAG,
          "tenantId", TENANT_ID);

  void addTo(Endpoints endpoints) {
    var listing = new Listing(queries, Entity.PROCESS_DEFINITION, TENANT_ID);
    endpoints.add(
        Operation.SEARCH_PROCESSES,
        "GET /process-definition",
        request -> listing.list(request, query(request), ProcessDefinitions::json));
    endpoints.add(
        Operation.SEARCH_PROCESSES,
        "GET /process-definition/count",
        request -> Listing.count(listing.total(request, query(request))));
    endpoints.add(Operation.READ_PROCESS, "GET /process-definition/{id}", this::get);
    endpoints.add(
        Operation.READ_PROCESS,
        "GET /process-definition/key/{key}",
        request -> getByKey(request, Tenants.DEFAULT));
    endpoints.add(
        Operation.READ_PROCESS,
        "GET /process-definition/key/{key}/tenant-id/{tenant}",
        request -> getByKey(request, Dtos.checked(request, request.parameter("tenant"))));
  }

  /// The error for an ID that no process definition has.
  static EngineError missing(Request request) {
    return new EngineError(
        404, EngineError.REST, "No matching definition with id " + request.parameter("id"));
  }

  /// The error for a key that no process definition has.
  static EngineError missingKey(String processId) {
    return new EngineError(
        404, EngineError.REST, "No matching process definition with key: " + processId);
  }

  /// Returns the default version.
  private Response getByKey(Request request, String tenantId) {
    String processId = request.parameter("key");
    Condition wanted =
        Condition.all(
            PROCESS_DEFINITION_ID.equalTo(processId),
            TENANT_ID.equalTo(tenantId),
            STATE.equalTo(ProcessDefinitionState.ACTIVE),
            IS_LATEST_VERSION.equalTo(true));
    // A search would hide the definition, and so report a lack of permission as a missing process.
    List<Hit> found =
        ReadCall.await(
            request.tenants().grants().reach(READ).has(processId)
                ? queries.all(request.tenants(), Entity.PROCESS_DEFINITION, wanted, false)
                : CompletableFuture.<List<Hit>>failedStage(
                    new ReadForbiddenException(
                        List.of(READ), "process '%s'".formatted(processId))));
    if (found.isEmpty()) throw missingKey(processId);
    return Response.json(json(found.getLast()));
  }

  private Response get(Request request) {
    long key = Dtos.keyOf(request.parameter("id"));
    EngineError missing = missing(request);
    Hit definition =
        missing.ifNotFound(
            () -> ReadCall.await(queries.one(request.tenants(), Entity.PROCESS_DEFINITION, key)));
    if (STATE.of(definition) == ProcessDefinitionState.DELETED) throw missing;
    return Response.json(json(definition));
  }

  private static Filters query(Request request) {
    Filters query = Filters.of(request);
    query.add(STATE.equalTo(ProcessDefinitionState.ACTIVE));
    query.keys("processDefinitionId", PROCESS_DEFINITION_KEY);
    query.text("key", PROCESS_DEFINITION_ID);
    query.anyOf("keysIn", PROCESS_DEFINITION_ID);
    query.like("keyLike", PROCESS_DEFINITION_ID);
    query.text("name", NAME);
    query.number("version", VERSION, Operator.EQUAL);
    query.flag("latestVersion", IS_LATEST_VERSION.equalTo(true));
    query.text("versionTag", VERSION_TAG);
    query.like("versionTagLike", VERSION_TAG);
    query.text("resourceName", RESOURCE_NAME);
    query.tenants(TENANT_ID);
    // Skep does not suspend definitions.
    query.flag("active", Condition.ALWAYS);
    query.flag("suspended", new Condition.Any(List.of()));
    return query.sortedBy(SORTABLE);
  }

  private static byte[] json(Hit definition) {
    return open(
            requireNonNull(PROCESS_DEFINITION_ID.of(definition)),
            requireNonNull(VERSION.of(definition)),
            definition.id(),
            String.valueOf(TENANT_ID.of(definition)))
        .textOrNull("name", NAME.of(definition))
        .textOrNull("versionTag", VERSION_TAG.of(definition))
        .text("resource", RESOURCE_NAME.of(definition))
        .close()
        .bytes();
  }

  /// Begins the object for a process or decision, with what a deployment's response has too.
  static JsonWriter open(String id, long version, long key, String tenantId) {
    return new JsonWriter()
        .open()
        .text("id", Dtos.definitionId(id, version, key))
        .text("key", id)
        .number("version", version)
        .key("deploymentId", key)
        .bool("suspended", false)
        .text("tenantId", Dtos.shownTenant(tenantId));
  }
}
