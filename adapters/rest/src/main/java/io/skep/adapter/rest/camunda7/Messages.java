package io.skep.adapter.rest.camunda7;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.camunda7.ProcessInstances.Instance;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.json.JsonObject;
import io.skep.domain.problem.ProblemCode;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import org.jspecify.annotations.Nullable;

/// Correlates messages and broadcasts signals. Both first wait for the instances that are on their
/// way to the event, where Camunda 7 would have taken them before its last call returned.
record Messages(V2Calls v2, ReplacedTypes types, NextWaitStates waitStates) {
  private static final long WAIT_MS = 10_000;
  private static final String BUSY_HEADER = "skep-busy-instances";

  void addTo(Endpoints endpoints) {
    endpoints.add(Operation.TRIGGER_PROCESSES, "POST /message", this::correlate);
    endpoints.addCommand(Operation.TRIGGER_PROCESSES, "POST /signal", this::broadcast);
  }

  private Response broadcast(Request request) {
    JsonBody body = request.body();
    String name = body.neededText("name");
    String tenantId = Dtos.checked(request, Dtos.tenantOf(body));
    JsonObject variables = TypedValueReader.variables(request, "variables");
    Dtos.refuseUnread(body);
    // A delegate that takes longer is likely asynchronous, and Camunda 7 does not wait for those.
    JsonNode busy =
        v2.read(
            request,
            "POST /v2/signals/pending-receivers/search",
            signal(name, tenantId).number("requestTimeout", WAIT_MS));
    v2.send(
        request, "POST /v2/signals/broadcast", signal(name, tenantId).json("variables", variables));
    return withBusy(Response.done(), busy.path("processInstanceKeys").size());
  }

  /// An expired wait is no error, because the work may be asynchronous, and then Camunda 7 succeeds
  /// without these instances too.
  private static Response withBusy(Response response, int instances) {
    return instances == 0 ? response : response.with(BUSY_HEADER, String.valueOf(instances));
  }

  private static JsonWriter signal(String name, String tenantId) {
    return new JsonWriter().open().text("signalName", name).text("tenantId", tenantId);
  }

  private Response correlate(Request request) {
    JsonBody body = request.body();
    String name = body.neededText("messageName");
    String tenantId = Dtos.checked(request, Dtos.tenantOf(body));
    String businessKey = body.text("businessKey", "");
    String instanceId = body.text("processInstanceId", "");
    JsonObject keys = TypedValueReader.values(body, "correlationKeys");
    JsonObject localKeys = TypedValueReader.values(body, "localCorrelationKeys");
    boolean isForAll = body.bool("all", false);
    boolean wantsResult = body.bool("resultEnabled", false);
    JsonObject variables = TypedValueReader.variables(request, "processVariables");
    if (!instanceId.isEmpty()) variables = types.clear(request, Dtos.keyOf(instanceId), variables);
    else if (!businessKey.isEmpty()) variables = types.clear(request, businessKey, variables);
    JsonWriter delivery =
        new JsonWriter()
            .open()
            .text("name", name)
            .text("tenantId", tenantId)
            .text("mode", isForAll ? "ALL" : "ONE")
            .number("requestTimeout", WAIT_MS)
            .json("variables", variables)
            .open("filter")
            .textOrNull("businessId", businessKey)
            .json("variables", keys)
            .json("localVariables", localKeys);
    if (!instanceId.isEmpty()) delivery.key("processInstanceKey", Dtos.keyOf(instanceId));
    delivery.close();
    // Beside other conditions that find one receiver, an empty ID is what a client has not set.
    boolean hasEmptyId =
        (body.has("businessKey") && businessKey.isEmpty())
            || (body.has("processInstanceId") && instanceId.isEmpty());
    boolean isNarrowed =
        !businessKey.isEmpty() || !instanceId.isEmpty() || !keys.isEmpty() || !localKeys.isEmpty();
    boolean mayOnlyStart = hasEmptyId && (isForAll || !isNarrowed);
    long expectedCount = body.number("expectedCount", 0);
    if (mayOnlyStart && expectedCount > 0) throw emptyId(name);
    if (mayOnlyStart || body.has("expectedCount")) delivery.number("expectedCount", expectedCount);
    Dtos.refuseUnread(body);

    JsonNode result;
    try {
      Condition unsettled =
          keys.isEmpty() && localKeys.isEmpty()
              ? null
              : instances(tenantId, instanceId, businessKey);
      result = deliver(request, delivery.close().bytes(), unsettled);
    } catch (Problem e) {
      if (e.status() == 409 && mayOnlyStart) throw emptyId(name);
      boolean isMismatch =
          e.status() == 404 || (e.status() == 409 && !e.hasCode(ProblemCode.MESSAGE_QUEUE_FULL));
      throw isMismatch ? mismatch(name, e.detail()) : e;
    }
    return withBusy(
        wantsResult ? results(result, businessKey, tenantId) : Response.done(),
        result.path("pendingInstances").size());
  }

  /// A running delegate may be about to set the variables that a message selects by.
  ///
  /// @param unsettled the instances to wait for before a second attempt; `null` for no such attempt
  private JsonNode deliver(Request request, byte[] delivery, @Nullable Condition unsettled) {
    String route = "POST /v2/messages/delivery";
    if (unsettled == null) return v2.read(request, route, delivery);
    try {
      return v2.read(request, route, delivery);
    } catch (Problem e) {
      if (!e.hasCode(ProblemCode.NO_RECEIVER)) throw e;
    }
    waitStates.await(request, unsettled);
    return v2.read(request, route, delivery);
  }

  private static Condition instances(String tenantId, String instanceId, String businessKey) {
    if (!instanceId.isEmpty())
      return ProcessInstanceFields.PROCESS_INSTANCE_KEY.equalTo(Dtos.keyOf(instanceId));
    return businessKey.isEmpty()
        ? ProcessInstanceFields.TENANT_ID.equalTo(tenantId)
        : ProcessInstanceFields.BUSINESS_ID.equalTo(businessKey);
  }

  private static Response results(JsonNode delivery, String businessKey, String tenantId) {
    var out = new JsonWriter().openArray();
    for (JsonNode message : delivery.path("messages"))
      for (JsonNode receiver : message.path("receivers"))
        out.open()
            .text("resultType", "Execution")
            .nothing("processInstance")
            .open("execution")
            .text("id", receiver.path("elementInstanceKey").asText())
            .text("processInstanceId", receiver.path("processInstanceKey").asText())
            .bool("ended", false)
            .text("tenantId", Dtos.shownTenant(tenantId))
            .close()
            .close();
    if (delivery.hasNonNull("start"))
      out.open()
          .text("resultType", "ProcessDefinition")
          .nothing("execution")
          .json(
              "processInstance",
              Instance.started(delivery.path("start"), businessKey, tenantId).json())
          .close();
    return Response.json(out.closeArray());
  }

  private static EngineError emptyId(String name) {
    return mismatch(
        name,
        "An empty businessKey or processInstanceId would select the executions of other instances. Give a value, or leave the property out");
  }

  /// Clients look for the name of the exception in the message.
  private static EngineError mismatch(String name, String reason) {
    return new EngineError(
        400,
        EngineError.REST,
        "org.camunda.bpm.engine.MismatchingMessageCorrelationException: Cannot correlate message '%s': %s"
            .formatted(name, reason));
  }
}
