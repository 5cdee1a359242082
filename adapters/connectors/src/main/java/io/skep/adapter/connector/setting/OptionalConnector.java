package io.skep.adapter.connector.setting;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A connector that is off until its own key enables it, so that a gateway never takes jobs from a
/// connector runtime that already runs them.
public enum OptionalConnector {
  EMAIL("email", ConnectorSettings.EMAIL),
  SENDGRID("sendgrid", ConnectorSettings.SENDGRID),
  SLACK("slack", ConnectorSettings.SLACK, ConnectorSettings.SLACK_WEBHOOK),
  GRAPHQL("graphql", ConnectorSettings.GRAPHQL),
  AI_AGENT(
      "aiAgent",
      ConnectorSettings.AI_AGENT_SUB_PROCESS,
      ConnectorSettings.AI_AGENT_TASK,
      ConnectorSettings.AI_AGENT_SUB_PROCESS_2,
      ConnectorSettings.AI_AGENT_TASK_2),
  MCP_CLIENT("mcpClient", ConnectorSettings.MCP_CLIENT_0, ConnectorSettings.MCP_CLIENT);

  private final String keyName;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> types;

  OptionalConnector(String keyName, String... types) {
    this.keyName = keyName;
    this.types = List.of(types);
  }

  /// The configuration key that enables it, such as `skep.connectors.email.enabled`.
  public String key() {
    return "skep.connectors." + keyName + ".enabled";
  }

  /// The connector that serves a job type or an inbound type; `null` if no optional one does.
  public static @Nullable OptionalConnector of(String type) {
    return Arrays.stream(values()).filter(one -> one.types.contains(type)).findAny().orElse(null);
  }
}
