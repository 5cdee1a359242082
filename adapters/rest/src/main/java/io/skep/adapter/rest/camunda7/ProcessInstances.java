package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.engine.Tenants;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Search;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.Queries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Starts and cancels process instances, and reads them and their variables.
record ProcessInstances(
    V2Calls v2, Queries queries, CommandTargets targets, NextWaitStates waitStates) {
  private static final String INSTANCE = "/process-instance/{id}";

  void addTo(Endpoints endpoints) {
    endpoints.addCommand(
        Operation.CREATE_INSTANCE,
        "POST /process-definition/key/{key}/start",
        request -> startByKey(request, Tenants.DEFAULT));
    endpoints.addCommand(
        Operation.CREATE_INSTANCE,
        "POST /process-definition/key/{key}/tenant-id/{tenant}/start",
        request -> startByKey(request, Dtos.checked(request, request.parameter("tenant"))));
    endpoints.addCommand(
        Operation.CREATE_INSTANCE, "POST /process-definition/{id}/start", this::startById);
    endpoints.addCommand(Operation.CANCEL_INSTANCE, "DELETE " + INSTANCE, this::cancel);
    var listing = new Listing(queries, Entity.PROCESS_INSTANCE, ProcessInstanceFields.STATE);
    for (String method : List.of("GET", "POST")) {
      endpoints.add(
          Operation.SEARCH_INSTANCES,
          method + " /process-instance",
          request ->
              listing.list(
                  request,
                  InstanceQuery.read(request, waitStates),
                  each -> Instance.of(each).json()));
      endpoints.add(
          Operation.SEARCH_INSTANCES,
          method + " /process-instance/count",
          request ->
              Listing.count(listing.total(request, InstanceQuery.read(request, waitStates))));
    }
    endpoints.add(Operation.READ_INSTANCE, "GET " + INSTANCE, this::get);
    endpoints.add(
        Operation.READ_INSTANCE,
        "GET " + INSTANCE + "/variables/{name}/data",
        request -> download(request, false));
    endpoints.add(
        Operation.READ_INSTANCE,
        "GET /execution/{id}/localVariables/{name}/data",
        request -> download(request, true));
    new VariableCalls(this::variables, this::setVariables)
        .addTo(endpoints, INSTANCE + "/variables", Operation.READ_INSTANCE);
    new VariableCalls(this::localVariables, this::setLocalVariables)
        .addTo(endpoints, "/execution/{id}/localVariables", Operation.READ_INSTANCE);
  }

  private Response startByKey(Request request, String tenantId) {
    String processId = request.parameter("key");
    EngineError missing = ProcessDefinitions.missingKey(processId);
    return start(
        request, new JsonWriter().open().text("processDefinitionId", processId), tenantId, missing);
  }

  private Response startById(Request request) {
    EngineError missing = ProcessDefinitions.missing(request);
    long key = Dtos.keyOf(request.parameter("id"));
    if (key <= 0) throw missing;
    String tenantId =
        request.tenants().isMultiTenant()
            ? missing.ifNotFound(
                () -> ReadCall.await(targets.tenantOfProcess(request.tenants(), key)))
            : Tenants.DEFAULT;
    return start(
        request, new JsonWriter().open().key("processDefinitionKey", key), tenantId, missing);
  }

  /// @param start an open object that names the process
  private Response start(Request request, JsonWriter start, String tenantId, EngineError missing) {
    JsonBody body = request.body();
    MaskGuard guard = request.tenants().guard().allowingOverwrite();
    start
        .text("tenantId", tenantId)
        .text("businessId", body.text("businessKey"))
        .json("variables", TypedValueReader.variables(body, "variables", guard));
    Dtos.refuseUnread(body);
    JsonNode started =
        missing.ifNotFound(() -> v2.read(request, "POST /v2/process-instances", start));
    return Response.json(
        Instance.started(started, started.path("businessId").textValue(), tenantId).json());
  }

  private Response cancel(Request request) {
    Filters options = Filters.of(request);
    boolean mustExist = options.value("failIfNotExists") == null || options.flag("failIfNotExists");
    options.refuseOthers();
    EngineError missing = missing(request, 404, EngineError.INVALID_REQUEST);
    long key = Dtos.keyOf(request.parameter("id"));
    try {
      if (key > 0) {
        v2.send(
            request,
            "POST /v2/process-instances/{processInstanceKey}/cancellation",
            key,
            new JsonWriter().open());
        return Response.done();
      }
    } catch (Problem e) {
      if (e.status() != 404) throw e;
    }
    if (mustExist) throw missing;
    return Response.done();
  }

  private Response get(Request request) {
    Hit instance = running(request, missing(request, 404, EngineError.INVALID_REQUEST));
    return Response.json(Instance.of(instance).json());
  }

  private Map<String, byte[]> variables(Request request, List<String> names) {
    String type = names.isEmpty() ? EngineError.NULL_VALUE : EngineError.REST;
    long key = running(request, missing(request, 500, type)).id();
    return variablesOf(request, key, key, names);
  }

  /// An execution is an element instance or a process instance.
  private Map<String, byte[]> localVariables(Request request, List<String> names) {
    EngineError missing =
        missingExecution(request, names.isEmpty() ? EngineError.NULL_VALUE : EngineError.REST);
    long scope = missing.keyOf(request.parameter("id"));
    Hit element = element(request, scope);
    if (element != null && ElementInstanceFields.END_DATE.of(element) != null) throw missing;
    long key = running(request, instanceOf(element, scope), missing).id();
    Map<String, byte[]> variables = variablesOf(request, key, scope, names);
    if (scope != key) LoopCounters.countFromZero(request, targets, Map.of(scope, variables));
    return variables;
  }

  private void setLocalVariables(Request request, JsonObject variables) {
    EngineError missing = missingExecution(request, EngineError.REST);
    long scope = missing.keyOf(request.parameter("id"));
    List<Hit> elements =
        ReadCall.await(
            targets.search(request.tenants(), Search.one(Entity.ELEMENT_INSTANCE, scope)));
    long key = instanceOf(elements.isEmpty() ? null : elements.getFirst(), scope);
    JsonObject values = new ReplacedTypes(targets).clear(request, key, variables);
    missing.ifNotFound(() -> v2.setVariables(request, scope, values, true));
  }

  /// @param element null if `scope` is not the key of an element instance
  private static long instanceOf(@Nullable Hit element, long scope) {
    return element == null
        ? scope
        : requireNonNull(ElementInstanceFields.PROCESS_INSTANCE_KEY.of(element));
  }

  private static EngineError missingExecution(Request request, String type) {
    return new EngineError(
        500, type, "Execution with id %s does not exist".formatted(request.parameter("id")));
  }

  /// The Java client puts an execution ID where the path has the ID of a process instance.
  ///
  /// @param isLocal whether to ignore the variables of the surrounding scopes
  private Response download(Request request, boolean isLocal) {
    EngineError missing = missing(request, 500, EngineError.REST);
    String name = request.parameter("name");
    long scope = missing.keyOf(request.parameter("id"));
    Hit element = element(request, scope);
    long key = instanceOf(element, scope);
    running(request, key, missing);
    List<String> names = TypedValueWriter.withTypes(List.of(name));
    Map<String, byte[]> found = variablesOf(request, key, scope, names);
    while (!isLocal && !found.containsKey(name) && scope != key) {
      Long parent =
          element == null ? null : ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY.of(element);
      scope = parent == null ? key : parent;
      element = scope == key ? null : element(request, scope);
      found = variablesOf(request, key, scope, names);
    }
    return new TypedValueWriter(found, false).download(name);
  }

  private @Nullable Hit element(Request request, long key) {
    try {
      return ReadCall.await(queries.one(request.tenants(), Entity.ELEMENT_INSTANCE, key));
    } catch (Problem e) {
      if (e.status() != 404) throw e;
      return null;
    }
  }

  private Map<String, byte[]> variablesOf(
      Request request, long key, long scope, List<String> names) {
    Condition own =
        Condition.all(
            VariableFields.PROCESS_INSTANCE_KEY.equalTo(key),
            VariableFields.SCOPE_KEY.equalTo(scope),
            names.isEmpty() ? Condition.ALWAYS : VariableFields.NAME.in(names));
    var variables = new LinkedHashMap<String, byte[]>();
    for (Hit each : ReadCall.await(queries.all(request.tenants(), Entity.VARIABLE, own, true)))
      variables.put(
          VariableFields.NAME.of(each),
          requireNonNull(VariableFields.VALUE.of(each)).getBytes(UTF_8));
    return variables;
  }

  private void setVariables(Request request, JsonObject variables) {
    EngineError missing = missing(request, 500, EngineError.REST);
    long key = missing.keyOf(request.parameter("id"));
    JsonObject values = new ReplacedTypes(targets).clear(request, key, variables);
    missing.ifNotFound(() -> v2.setVariables(request, key, values, false));
  }

  /// Camunda 7's runtime API does not know instances that have ended.
  private Hit running(Request request, EngineError missing) {
    return running(request, missing.keyOf(request.parameter("id")), missing);
  }

  private Hit running(Request request, long key, EngineError missing) {
    waitStates.await(request, key);
    Hit instance =
        missing.ifNotFound(
            () -> ReadCall.await(queries.one(request.tenants(), Entity.PROCESS_INSTANCE, key)));
    if (ProcessInstanceFields.END_DATE.of(instance) != null) throw missing;
    return instance;
  }

  private static EngineError missing(Request request, int status, String type) {
    return new EngineError(
        status,
        type,
        "Process instance with id %s does not exist".formatted(request.parameter("id")));
  }

  /// A process instance in a response.
  record Instance(
      long key,
      @Nullable String processId,
      @Nullable String definitionId,
      @Nullable String businessKey,
      @Nullable String tenantId,
      boolean hasEnded,
      boolean isSuspended) {

    /// @param started has the keys of the instance and its definition, as `/v2` names them
    static Instance started(JsonNode started, @Nullable String businessKey, String tenantId) {
      String processId = started.path("processDefinitionId").asText();
      return new Instance(
          started.path("processInstanceKey").asLong(),
          processId,
          Dtos.definitionId(
              processId,
              started.path("processDefinitionVersion").asLong(),
              started.path("processDefinitionKey").asLong()),
          businessKey,
          tenantId,
          false,
          false);
    }

    static Instance of(Hit instance) {
      String processId = ProcessInstanceFields.PROCESS_DEFINITION_ID.of(instance);
      return new Instance(
          instance.id(),
          processId,
          Dtos.definitionId(
              processId,
              ProcessInstanceFields.PROCESS_DEFINITION_VERSION.of(instance),
              ProcessInstanceFields.PROCESS_DEFINITION_KEY.of(instance)),
          ProcessInstanceFields.BUSINESS_ID.of(instance),
          ProcessInstanceFields.TENANT_ID.of(instance),
          ProcessInstanceFields.END_DATE.of(instance) != null,
          ProcessInstanceFields.SUSPENDED_DATE.of(instance) != null);
    }

    byte[] json() {
      return new JsonWriter()
          .open()
          .texts("links", List.of())
          .key("id", key)
          .text("definitionId", definitionId)
          .text("definitionKey", processId)
          .textOrNull("businessKey", businessKey)
          .nothing("caseInstanceId")
          .bool("ended", hasEnded)
          .bool("suspended", isSuspended)
          .text("tenantId", Dtos.shownTenant(tenantId))
          .close()
          .bytes();
    }
  }
}
