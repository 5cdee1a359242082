package io.skep.spring.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.MessageDelivery;
import io.skep.api.model.MessageDeliveryDryRunRequest;
import io.skep.api.model.MessageToReceivers;
import io.skep.api.model.PendingSignalReceivers;
import io.skep.spring.client.SkepClient;
import io.skep.spring.client.SkepException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Asks Skep who receives a message or a signal. Skep selects the receivers; the libraries then
/// send single commands, whose idempotency keys hold even if a gateway fails.
public final class ReceiverLookup {
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private final SkepClient client;

  /// Creates a lookup that uses this client.
  public ReceiverLookup(SkepClient client) {
    this.client = client;
  }

  /// Makes the dry run of a message's delivery.
  ///
  /// @param request the body for `POST /v2/messages/delivery/dry-run`
  /// @param waits whether to wait for busy instances, for the request timeout but at most a minute
  /// @throws SkepException with the status 409 if the receivers are ambiguous
  public MessageDelivery ofMessage(Map<String, ?> request, boolean waits) {
    return new MessageDelivery(post("/v2/messages/delivery/dry-run", request, waits));
  }

  /// Returns the keys of the instances that may be about to subscribe to a signal.
  ///
  /// @param among the result of an earlier call; empty for all instances
  List<String> ofSignal(String name, String tenantId, List<String> among, boolean waits) {
    var request = Map.of("signalName", name, "tenantId", tenantId, "processInstanceKeys", among);
    return new PendingSignalReceivers(post("/v2/signals/pending-receivers/search", request, waits))
        .processInstanceKeys();
  }

  /// Addresses a command from [Command#deliver] to its receiver.
  ///
  /// @param keyOf translates an instance ID
  /// @throws SkepException with the status 404 if there is no receiver yet
  Command resolve(Command command, UnaryOperator<String> keyOf) {
    var message = new MessageDeliveryDryRunRequest(command.body());
    ObjectNode filter = (ObjectNode) message.filter().json();
    if (message.filter().hasProcessInstanceKey())
      filter.put("processInstanceKey", keyOf.apply(message.filter().processInstanceKey()));
    List<MessageToReceivers> found;
    try {
      var request =
          Map.of("name", message.name(), "tenantId", message.tenantId(), "filter", filter);
      found = ofMessage(request, false).messages();
    } catch (SkepException e) {
      // The outbox would repeat a message after 409, but waiting does not end an ambiguity.
      throw e.isRejection(409) ? new SkepException(400, String.valueOf(e.getMessage())) : e;
    }
    if (found.isEmpty())
      throw new SkepException(
          404,
          "Expected a selected instance to wait for the message '%s', but none does"
              .formatted(message.name()));
    MessageToReceivers address = found.get(0);
    return command
        .with(Command.FILTER, null)
        .with("correlationKey", address.correlationKey())
        .with("businessId", address.hasBusinessId() ? address.businessId() : null);
  }

  private JsonNode post(String path, Map<String, ?> request, boolean waits) {
    Duration timeout = client.requestTimeout();
    long waitMs = waits ? Math.min(timeout.toMillis(), MAX_WAIT.toMillis()) : 0;
    ObjectNode body = SkepClient.json().valueToTree(request);
    return client.post(path, body.put("requestTimeout", waitMs), timeout.plusMillis(waitMs));
  }
}
