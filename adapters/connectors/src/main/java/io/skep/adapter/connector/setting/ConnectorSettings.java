package io.skep.adapter.connector.setting;

import io.skep.adapter.connector.http.HttpSettings;
import java.util.List;
import java.util.Set;

/// How the connectors of a gateway work, if they are switched on.
///
/// @param disabledTypes left to other workers, such as `io.camunda:http-json:1`
/// @param maxCalls how many jobs of one type are worked on at once, 1 or more
/// @param maxMessageBytes of the largest command
/// @param enabled the optional connectors that are switched on
public record ConnectorSettings(
    List<String> disabledTypes,
    int maxCalls,
    int maxMessageBytes,
    HttpSettings http,
    WebhookSettings webhooks,
    Set<OptionalConnector> enabled,
    ServiceUrls urls,
    IdentitySettings identities) {
  public static final String REST = "io.camunda:http-json:1";
  public static final String SEND_MESSAGE = "io.camunda:sendMessage:1";
  public static final String WEBHOOK = "io.camunda:webhook:1";
  public static final String EMAIL = "io.camunda:email:1";
  public static final String SENDGRID = "io.camunda:sendgrid:1";
  public static final String SLACK = "io.camunda:slack:1";
  public static final String SLACK_WEBHOOK = "io.camunda:slack-webhook:1";
  public static final String GRAPHQL = "io.camunda:connector-graphql:1";
  public static final String AI_AGENT_SUB_PROCESS = "io.camunda.agenticai:aiagent-job-worker:1";
  public static final String AI_AGENT_TASK = "io.camunda.agenticai:aiagent:1";
  public static final String AI_AGENT_SUB_PROCESS_2 = "io.camunda.agenticai:aiagent:subprocess:2";
  public static final String AI_AGENT_TASK_2 = "io.camunda.agenticai:aiagent:task:2";
  public static final String MCP_CLIENT_0 = "io.camunda.agenticai:mcpremoteclient:0";
  public static final String MCP_CLIENT = "io.camunda.agenticai:mcpremoteclient:1";

  /// The inbound types, which are served at `/inbound/CONTEXT`.
  public static final Set<String> WEBHOOK_TYPES = Set.of(WEBHOOK, SLACK_WEBHOOK);

  public ConnectorSettings {
    disabledTypes = List.copyOf(disabledTypes);
    enabled = Set.copyOf(enabled);
  }

  /// Whether this gateway serves a type that Skep has.
  public boolean serves(String type) {
    OptionalConnector optional = OptionalConnector.of(type);
    return !disabledTypes.contains(type) && (optional == null || enabled.contains(optional));
  }
}
