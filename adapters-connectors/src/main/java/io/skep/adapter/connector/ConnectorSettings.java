package io.skep.adapter.connector;

import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.webhook.WebhookSettings;
import java.util.List;

/// How the connectors of a gateway work, if they are switched on.
///
/// @param disabledTypes left to other workers, such as `io.camunda:http-json:1`
/// @param maxCalls how many jobs of one type are worked on at once, 1 or more
/// @param maxMessageBytes of the largest command
public record ConnectorSettings(
    List<String> disabledTypes,
    int maxCalls,
    int maxMessageBytes,
    HttpSettings http,
    WebhookSettings webhooks) {
  public static final String REST = "io.camunda:http-json:1";
  public static final String SEND_MESSAGE = "io.camunda:sendMessage:1";
  public static final String WEBHOOK = "io.camunda:webhook:1";

  public ConnectorSettings {
    disabledTypes = List.copyOf(disabledTypes);
  }

  /// Whether this gateway serves a type that Skep has.
  public boolean serves(String type) {
    return !disabledTypes.contains(type);
  }
}
