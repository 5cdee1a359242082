package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import io.skep.spring.client.SkepException;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Outbox;
import io.skep.spring.transaction.Receipt;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The services' access to Skep. Reports failures with the engine's exceptions.
@SuppressWarnings("AnnotateFormatMethod") // The starter does not depend on that annotation.
public final class Cluster {
  public static final String DEFAULT_TENANT = SkepClient.DEFAULT_TENANT;
  public static final Map<String, ?> RUNNING = Map.of("$in", List.of("ACTIVE", "SUSPENDED"));

  public final EngineApi api;
  public final VariableConverter variables;
  public final Outbox outbox;
  private final SkepClient client;
  private final InstanceIds ids;

  volatile StartVariables startVariables = (given, processId, definitionKey) -> given;

  Cluster(
      EngineApi api,
      VariableConverter variables,
      SkepClient client,
      InstanceIds ids,
      Outbox outbox) {
    this.api = api;
    this.variables = variables;
    this.client = client;
    this.ids = ids;
    this.outbox = outbox;
  }

  public Receipt send(Command command) {
    Receipt receipt = call(() -> outbox.send(command));
    boolean isNew = command.instanceId() == null;
    LastWrite.remember(isNew ? receipt.id() : command.instanceId(), command.businessId());
    return receipt;
  }

  /// Prepares a read by the application, which must show the caller's own changes.
  ///
  /// @param call for the message, such as `TaskQuery.list`
  /// @param instanceId the only instance that the read concerns, or null
  /// @param businessId the only business key that the read concerns, or null
  public void beforeRead(String call, @Nullable String instanceId, @Nullable String businessId) {
    LastWrite.settle(this, instanceId, businessId);
  }

  public List<JsonNode> search(String resource, Map<String, ?> filter) {
    return search(resource, filter, List.of(), Integer.MAX_VALUE);
  }

  public List<JsonNode> search(String resource, Map<String, ?> filter, List<?> sort, int limit) {
    return call(() -> client.search(resource, inTenant(filter), sort, limit));
  }

  public @Nullable JsonNode first(String resource, Map<String, ?> filter) {
    List<JsonNode> found = search(resource, filter, List.of(), 1);
    return found.isEmpty() ? null : found.get(0);
  }

  public long count(String resource, Map<String, ?> filter) {
    return call(() -> client.count(resource, inTenant(filter)));
  }

  /// Without this, an application in the default tenant would search all tenants of its user.
  private Map<String, ?> inTenant(Map<String, ?> filter) {
    var restricted = new LinkedHashMap<String, Object>(filter);
    restricted.putIfAbsent("tenantId", tenantOr(null));
    return restricted;
  }

  /// Returns the item with this key, or null if there is none.
  public @Nullable JsonNode get(String resource, String key) {
    return get(resource, key, "");
  }

  public @Nullable JsonNode get(String resource, String key, String part) {
    if (!InstanceIds.isKey(key)) return null;
    return call(
        () -> {
          try {
            return client.get("/v2/" + resource + "/" + key + part);
          } catch (SkepException e) {
            if (e.isRejection(404)) return null;
            throw e;
          }
        });
  }

  /// Returns the application's ID of the instance that an item belongs to.
  public String instanceIdOf(JsonNode item) {
    return idOf(item.path("processInstanceKey").asLong());
  }

  public String idOf(long instanceKey) {
    return call(() -> ids.idOf(instanceKey));
  }

  public @Nullable String keyOf(String instanceId) {
    OptionalLong key = call(() -> ids.keyOf(instanceId));
    return key.isPresent() ? Long.toString(key.getAsLong()) : null;
  }

  public String tenantOr(@Nullable String chosen) {
    return chosen != null ? chosen : client.tenantOrDefault();
  }

  private <T extends @Nullable Object> T call(Supplier<T> request) {
    try {
      return request.get();
    } catch (SkepException e) {
      String type =
          e.isRejection(404)
              ? "engine.exception.NullValueException"
              : "engine.ProcessEngineException";
      throw (RuntimeException) api.create(type, String.valueOf(e.getMessage()), e);
    }
  }

  /// Returns whether Skep has answered with this status.
  public static boolean isRejection(RuntimeException failure, int status) {
    return failure.getCause() instanceof SkepException cause && cause.isRejection(status);
  }

  public RuntimeException failure(String message, Object... values) {
    return api.exception("engine.ProcessEngineException", message.formatted(values));
  }

  /// Camunda 7 reports both a null argument and an unknown ID with this exception.
  public RuntimeException missing(String message, Object... values) {
    return api.exception("engine.exception.NullValueException", message.formatted(values));
  }

  public <T> T required(String name, @Nullable T argument) {
    if (argument == null) throw missing("Expected %s, but it is null", name);
    return argument;
  }

  /// Converts variables for a command.
  public Map<String, JsonNode> json(@Nullable Map<String, ? extends @Nullable Object> values) {
    var members = new LinkedHashMap<String, JsonNode>();
    variables.toJson(values).properties().forEach(e -> members.put(e.getKey(), e.getValue()));
    return members;
  }

  /// Converts a variable's value for a search, which takes JSON text.
  public String jsonText(@Nullable Object value) {
    return variables.toJson(Collections.singletonMap("value", value)).path("value").toString();
  }

  @SuppressWarnings("JavaUtilDate") // toInstant fails for java.sql.Date.
  public static String format(Date date) {
    return Instant.ofEpochMilli(date.getTime()).toString();
  }

  public static @Nullable String text(JsonNode item, String field) {
    return item.hasNonNull(field) ? item.get(field).asText() : null;
  }

  public static @Nullable String tenantOf(JsonNode item) {
    String tenant = text(item, "tenantId");
    return DEFAULT_TENANT.equals(tenant) ? null : tenant;
  }

  /// Returns an ID in Camunda 7's form `key:version:id`.
  public static String definitionIdOf(JsonNode item) {
    return String.join(
        ":",
        item.path("processDefinitionId").asText(),
        item.path(item.has("version") ? "version" : "processDefinitionVersion").asText(),
        item.path("processDefinitionKey").asText());
  }

  public String definitionKeyOf(String definitionId) {
    String key = definitionId.substring(definitionId.lastIndexOf(':') + 1);
    if (InstanceIds.isKey(key)) return key;
    throw missing(
        "Expected the ID of a process definition in Skep, but got '%s'. IDs from Camunda 7 are not kept: use the process definition key",
        definitionId);
  }
}
