package io.skep.adapter.rest.camunda7;

import static io.skep.domain.view.MessageSubscriptionFields.BUSINESS_ID;
import static io.skep.domain.view.MessageSubscriptionFields.CORRELATION_KEY;
import static io.skep.domain.view.MessageSubscriptionFields.ELEMENT_INSTANCE_KEY;
import static io.skep.domain.view.MessageSubscriptionFields.IS_OPEN;
import static io.skep.domain.view.MessageSubscriptionFields.MESSAGE_NAME;
import static io.skep.domain.view.MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_KEY;
import static io.skep.domain.view.MessageSubscriptionFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.MessageSubscriptionFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.MessageSubscriptionFields.TENANT_ID;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.rest.camunda7.ProcessInstances.Instance;
import io.skep.adapter.rest.command.Tenants;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.CommandTargets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;

/// Correlates messages and broadcasts signals.
///
/// A sender in Camunda 7 selects instances, whereas the engine needs a correlation key. So the
/// subscriptions of the selected instances are searched first, and the message is sent with their
/// keys, whichever expression the model has for them.
record Messages(V2Calls v2, CommandTargets targets) {
  private static final int MAX_RECEIVERS = 1_000;

  /// A search can show a subscription before the partition of its correlation key has it.
  private static final int ATTEMPTS = 10;

  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

  /// The engine delivers a message to one instance of each process that waits at this address.
  ///
  /// @param businessId empty to reach instances with any business ID
  private record Address(String correlationKey, String businessId) {
    static Address of(Hit subscription) {
      return new Address(
          requireNonNullElse(CORRELATION_KEY.of(subscription), ""),
          requireNonNullElse(BUSINESS_ID.of(subscription), ""));
    }

    boolean reaches(Address other) {
      return correlationKey.equals(other.correlationKey)
          && (businessId.isEmpty() || businessId.equals(other.businessId));
    }
  }

  void addTo(Endpoints endpoints) {
    endpoints.add(
        Operation.TRIGGER_PROCESSES, "POST /message", request -> new Message(this, request).send());
    endpoints.addCommand(Operation.TRIGGER_PROCESSES, "POST /signal", this::broadcast);
  }

  private Response broadcast(Request request) {
    JsonBody body = request.body();
    JsonWriter signal =
        new JsonWriter()
            .open()
            .text("signalName", body.neededText("name"))
            .text("tenantId", Dtos.tenantOf(body))
            .json("variables", TypedValueReader.variables(request, "variables"));
    Dtos.refuseUnread(body);
    v2.send(request, "POST /v2/signals/broadcast", signal);
    return Response.done();
  }

  /// One request.
  private static final class Message {
    private final Messages ports;
    private final Request request;
    private final String name;
    private final String tenantId;
    private final String businessKey;
    private final String instanceId;
    private final JsonObject variables;
    private final boolean isForAll;
    private final boolean wantsResult;
    private final boolean hasEmptyId;
    private final long expectedCount;
    private final List<Condition> selection = new ArrayList<>();
    private final JsonWriter results = new JsonWriter().openArray();

    Message(Messages ports, Request request) {
      this.ports = ports;
      this.request = request;
      JsonBody body = request.body();
      name = body.neededText("messageName");
      tenantId = Tenants.of(request, Dtos.tenantOf(body));
      businessKey = body.text("businessKey", "");
      instanceId = body.text("processInstanceId", "");
      variables = TypedValueReader.variables(request, "processVariables");
      isForAll = body.bool("all", false);
      wantsResult = body.bool("resultEnabled", false);
      hasEmptyId =
          (body.has("businessKey") && businessKey.isEmpty())
              || (body.has("processInstanceId") && instanceId.isEmpty());
      expectedCount = body.number("expectedCount", -1);
      if (body.has("expectedCount") && expectedCount < 0)
        throw body.unreadable("expectedCount", "0 or more");
      if (!businessKey.isEmpty()) selection.add(BUSINESS_ID.equalTo(businessKey));
      if (!instanceId.isEmpty())
        selection.add(PROCESS_INSTANCE_KEY.equalTo(Dtos.keyOf(instanceId)));
      selection.addAll(
          TaskQuery.variables(
              TypedValueReader.values(body, "correlationKeys"), PROCESS_INSTANCE_KEY));
      selection.addAll(
          TaskQuery.variables(
              TypedValueReader.values(body, "localCorrelationKeys"), ELEMENT_INSTANCE_KEY));
      Dtos.refuseUnread(body);
      request.rate().count();
    }

    Response send() {
      List<Hit> selected = waiting(new Condition.All(selection));
      // Beside other conditions that find one receiver, an empty ID is what a client has not set.
      if (hasEmptyId && !selected.isEmpty() && (isForAll || selection.isEmpty()))
        throw mismatch(
            "An empty businessKey or processInstanceId would select the executions of other instances. Give a value, or leave the property out");
      if (expectedCount >= 0 && expectedCount != selected.size())
        throw mismatch(
            "Expected %d executions, but %d match the parameters"
                .formatted(expectedCount, selected.size()));
      if (selected.size() > 1 && !isForAll)
        throw mismatch("More than one execution matches the parameters");
      boolean isDelivered = false;
      try {
        for (var group : byAddress(selected).entrySet())
          isDelivered |= deliver(group.getKey(), group.getValue());
      } catch (Problem e) {
        if (!isDelivered || e.status() != 503) throw e;
        // Clients repeat a call after 503, which means that nothing has happened.
        throw new Problem(
            504,
            "DEADLINE_EXCEEDED",
            "Expected the message '%s' to reach all selected instances, but it has reached only some: %s"
                .formatted(name, e.detail()));
      }
      if (selected.isEmpty() && instanceId.isEmpty()) isDelivered = start();
      if (!isDelivered && !isForAll)
        throw mismatch("No process definition or execution matches the parameters");
      return wantsResult ? Response.json(results.closeArray()) : Response.done();
    }

    /// Groups the subscriptions, and checks that each address reaches exactly its group.
    private Map<Address, List<Hit>> byAddress(List<Hit> selected) {
      var groups = new LinkedHashMap<Address, List<Hit>>();
      for (Hit each : selected)
        groups.computeIfAbsent(Address.of(each), _ -> new ArrayList<>()).add(each);
      if (groups.isEmpty()) return groups;
      List<Hit> sharing =
          waiting(
              Condition.all(
                  CORRELATION_KEY.in(
                      groups.keySet().stream().map(Address::correlationKey).toList()),
                  businessKey.isEmpty() ? Condition.ALWAYS : BUSINESS_ID.equalTo(businessKey)));
      groups.forEach(
          (address, group) -> {
            long reached = sharing.stream().map(Address::of).filter(address::reaches).count();
            long processes = group.stream().map(PROCESS_DEFINITION_ID::of).distinct().count();
            if (reached > group.size() || processes < group.size())
              throw mismatch(
                  "Several executions wait for it with the same correlation key, so it cannot be sent to exactly the selected ones. Convert the model with a --message-key that is unique");
          });
      return groups;
    }

    private boolean deliver(Address address, List<Hit> group) {
      Condition same = MESSAGE_SUBSCRIPTION_KEY.in(group.stream().map(Hit::id).toList());
      for (int attempt = 0; correlate(address).isEmpty(); attempt++) {
        if (attempt == ATTEMPTS) return false;
        LockSupport.parkNanos(FIRST_PAUSE.toNanos() << Math.min(attempt, 7));
        if (waiting(same).isEmpty()) return false;
      }
      for (Hit each : group) {
        results
            .open()
            .text("resultType", "Execution")
            .nothing("processInstance")
            .open("execution")
            .key("id", requireNonNull(ELEMENT_INSTANCE_KEY.of(each)))
            .key("processInstanceId", requireNonNull(PROCESS_INSTANCE_KEY.of(each)))
            .bool("ended", false)
            .text("tenantId", Dtos.shownTenant(tenantId))
            .close()
            .close();
      }
      return true;
    }

    private boolean start() {
      var address = new Address("", businessKey);
      if (waiting(CORRELATION_KEY.equalTo("")).stream().map(Address::of).anyMatch(address::reaches))
        throw mismatch(
            "No execution matches the parameters, and it cannot start a process because another execution waits for it with an empty correlation key");
      OptionalLong started = correlate(address);
      if (started.isEmpty()) return false;
      if (!wantsResult) return true;
      results
          .open()
          .text("resultType", "ProcessDefinition")
          .nothing("execution")
          .json("processInstance", describe(started.getAsLong()).json())
          .close();
      return true;
    }

    /// Has no process definition if the caller may only start instances, or if the search fails.
    private Instance describe(long key) {
      var bare = new Instance(key, null, null, businessKey, tenantId, false, false);
      try {
        return find(Search.one(Entity.PROCESS_INSTANCE, key)).stream()
            .map(Instance::of)
            .findFirst()
            .orElse(bare);
      } catch (Problem _) {
        // After an error, the client would repeat the call and start a second instance.
        return bare;
      }
    }

    /// @return the key of the first instance that has received the message
    private OptionalLong correlate(Address address) {
      JsonWriter message =
          new JsonWriter()
              .open()
              .text("name", name)
              .text("correlationKey", address.correlationKey())
              .text("businessId", address.businessId())
              .text("tenantId", tenantId)
              .json("variables", variables);
      try {
        JsonBody taken = ports.v2().send(request, "POST /v2/messages/correlation", message);
        return OptionalLong.of(taken.neededKey("processInstanceKey"));
      } catch (Problem e) {
        if (e.status() == 404) return OptionalLong.empty();
        throw e;
      }
    }

    private List<Hit> waiting(Condition condition) {
      Condition open =
          Condition.all(
              MESSAGE_NAME.equalTo(name),
              TENANT_ID.equalTo(tenantId),
              IS_OPEN.equalTo(true),
              condition);
      List<Hit> found =
          find(
              new Search(
                  Entity.MESSAGE_SUBSCRIPTION,
                  open,
                  List.of(),
                  Page.first(MAX_RECEIVERS + 1),
                  false));
      if (found.size() <= MAX_RECEIVERS) return found;
      throw mismatch("More than %d executions match the parameters".formatted(MAX_RECEIVERS));
    }

    private List<Hit> find(Search search) {
      return ReadCall.await(ports.targets().search(request.tenants(), search));
    }

    /// Clients look for the name of the exception in the message.
    private EngineError mismatch(String reason) {
      return new EngineError(
          400,
          EngineError.REST,
          "org.camunda.bpm.engine.MismatchingMessageCorrelationException: Cannot correlate message '%s': %s"
              .formatted(name, reason));
    }
  }
}
