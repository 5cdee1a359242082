package io.skep.spring.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.skep.api.model.CorrelateMessageRequest;
import io.skep.api.model.MessageSubscription;
import io.skep.api.model.ProcessInstance;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import io.skep.spring.client.SkepException;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Turns commands into requests, and sends them.
final class Requests {
  private static final List<String> WITH_TENANT =
      List.of(
          "/v2/process-instances",
          "/v2/messages/correlation",
          "/v2/messages/publication",
          "/v2/signals/broadcast");

  /// Just below the default of Skep's `maxMessageSize`.
  private static final int USUAL_MAX_BYTES = 4_000_000;

  /// For what Skep adds to a request in its log.
  private static final int OVERHEAD_BYTES = 1_024;

  private final AtomicInteger acceptedBytes = new AtomicInteger(USUAL_MAX_BYTES);
  private final SkepClient client;
  private final InstanceIds ids;
  final ReceiverLookup receivers;

  Requests(SkepClient client, InstanceIds ids) {
    this.client = client;
    this.ids = ids;
    receivers = new ReceiverLookup(client);
  }

  Command withTenant(Command command) {
    boolean lacksTenant = WITH_TENANT.contains(command.path) && !command.body.has("tenantId");
    return lacksTenant ? command.with("tenantId", client.tenantOrDefault()) : command;
  }

  /// Fails while the transaction can still roll back, if Skep would reject the command's size. Skep
  /// does not publish its limit, so an unusual size is tried with a padded search.
  ///
  /// @throws IllegalArgumentException if Skep does not confirm the size
  void requireSendable(Command command) {
    int bytes = command.body.toString().getBytes(UTF_8).length;
    if (bytes <= acceptedBytes.get()) return;
    try {
      String padded = "{\"page\":{\"limit\":1}" + " ".repeat(bytes + OVERHEAD_BYTES) + "}";
      client.post("/v2/process-definitions/search", new RawValue(padded));
      acceptedBytes.accumulateAndGet(bytes, Math::max);
    } catch (SkepException e) {
      throw new IllegalArgumentException(
          "Expected a command that fits Skep's maxMessageSize, but %s has %d bytes. Store large content as a document (POST /v2/documents) or in your own tables, and keep only a reference in the variable. Or raise maxMessageSize"
              .formatted(command, bytes),
          e);
    }
  }

  static boolean isResolved(Command command) {
    if (command.needsReceiver() || command.waitsForDelegates()) return false;
    return !command.path.contains(Command.INSTANCE) && !lacksCorrelationKey(command);
  }

  private static boolean lacksCorrelationKey(Command command) {
    return command.kind == Command.Kind.MESSAGE && !command.body.has("correlationKey");
  }

  /// Fills in what was unknown when the command was created: the key of its instance, or the
  /// correlation key of its receiver.
  ///
  /// @throws SkepException with status 404 if that does not exist
  Command resolve(Command command) {
    if (isResolved(command)) return command;
    if (command.needsReceiver()) return receivers.resolve(command, this::keyOf);
    if (command.waitsForDelegates()) return SignalWait.await(command, receivers);
    if (lacksCorrelationKey(command)) return command.with("correlationKey", receiverOf(command));
    return command.at(command.path.replace(Command.INSTANCE, keyOf(command.instanceId)));
  }

  private String keyOf(@Nullable String instanceId) {
    OptionalLong key = instanceId == null ? OptionalLong.empty() : ids.keyOf(instanceId);
    if (key.isPresent()) return Long.toString(key.getAsLong());
    throw new SkepException(
        404,
        "Expected a process instance with the ID '%s', but there is none".formatted(instanceId));
  }

  private String receiverOf(Command message) {
    var request = new CorrelateMessageRequest(message.body);
    String name = request.name();
    Map<String, Object> filter = new HashMap<>(Map.of("messageName", name, "isOpen", true));
    if (request.hasTenantId()) filter.put("tenantId", request.tenantId());
    if (message.instanceId != null) filter.put("processInstanceKey", keyOf(message.instanceId));
    else if (message.businessId != null) filter.put("businessId", message.businessId);
    List<JsonNode> waiting = client.search("message-subscriptions", filter, List.of(), 2);
    if (waiting.isEmpty())
      throw new SkepException(
          404,
          "Expected the instance to wait for the message '%s', but it does not".formatted(name));
    if (waiting.size() > 1)
      throw new SkepException(
          400,
          "Expected one subscription for the message '%s', but several match. Name its correlation key"
              .formatted(name));
    return new MessageSubscription(waiting.get(0)).correlationKey();
  }

  /// Returns when an instance started, in milliseconds since the epoch on the cluster's clock, or 0
  /// if the history does not have the time.
  long startedMs(long processInstanceKey) {
    var instance = new ProcessInstance(client.get("/v2/process-instances/" + processInstanceKey));
    return instance.hasStartDate()
        ? OffsetDateTime.parse(instance.startDate()).toInstant().toEpochMilli()
        : 0;
  }

  /// Makes one attempt with a resolved command.
  JsonNode send(Command command, @Nullable String idempotencyKey) {
    try {
      Object body = command.method.equals("DELETE") ? null : command.body;
      return client.send(command.method, command.path, body, idempotencyKey);
    } catch (SkepException e) {
      // The command has run, and Skep has not kept its response.
      if (e.isRejection(409) && e.hasCode("RESPONSE_NOT_STORED")) return MissingNode.getInstance();
      throw e;
    }
  }

  /// Sends a command that is not stored. For the length of the request timeout, it repeats after
  /// transient failures, and while it is [too early][#isTooEarly].
  JsonNode sendNow(Command command) {
    long deadlineNanos = System.nanoTime() + client.requestTimeout().toNanos();
    String key = UUID.randomUUID().toString();
    Command request = command;
    for (int attempt = 0; ; attempt++) {
      try {
        request = resolve(request);
        return send(request, key);
      } catch (SkepException e) {
        boolean waits = isTooEarly(command, e);
        boolean repeats = waits || (e.isTransient() && e.status() != 401);
        if (!repeats || System.nanoTime() - deadlineNanos > 0) throw e;
        if (waits) key = UUID.randomUUID().toString();
        if (!pause(backoffMs(attempt, 1_000))) throw e;
      }
    }
  }

  /// Returns whether a message has no receiver yet, or a user task is running its listeners. For a
  /// message, the status 409 means that the receiver's queue is full.
  static boolean isTooEarly(Command command, SkepException failure) {
    if (command.path.startsWith("/v2/user-tasks/"))
      return failure.isRejection(409) && failure.hasCode("TASK_LISTENER_RUNNING");
    return (command.kind == Command.Kind.MESSAGE || command.kind == Command.Kind.SELECTION)
        && (failure.isRejection(404) || failure.isRejection(409));
  }

  static long backoffMs(int attempt, long maxMs) {
    return Math.min(50L << Math.min(attempt, 20), maxMs);
  }

  /// Returns false if the thread was interrupted.
  static boolean pause(long ms) {
    try {
      Thread.sleep(ms);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
