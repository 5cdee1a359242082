package io.skep.adapter.connector;

import io.skep.adapter.connector.agent.AiAgent;
import io.skep.adapter.connector.email.EmailConnector;
import io.skep.adapter.connector.graphql.GraphQlConnector;
import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.mcp.McpClientConnector;
import io.skep.adapter.connector.message.SendMessage;
import io.skep.adapter.connector.rest.RestConnector;
import io.skep.adapter.connector.sendgrid.SendGridConnector;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.adapter.connector.slack.SlackConnector;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// Creates the outbound connectors. The classes of an optional one are loaded only if it is on.
public final class OutboundConnectors {
  private OutboundConnectors() {}

  /// The connectors of a gateway.
  ///
  /// @param time by which tokens expire and the dates of `Retry-After` are read
  public static List<Outbound> of(
      ConnectorCore core, PodIdentities identities, InstantSource time) {
    var connectors = new ArrayList<Outbound>();
    var rest = new RestConnector(core, time);
    connectors.add(rest);
    if (core.settings().enabled().contains(OptionalConnector.GRAPHQL))
      connectors.add(new GraphQlConnector(core.documents(), rest));
    connectors.add(new SendMessage(core.cluster()));
    if (core.settings().enabled().contains(OptionalConnector.AI_AGENT))
      connectors.addAll(AiAgent.connectors(core, identities, time));
    if (core.settings().enabled().contains(OptionalConnector.MCP_CLIENT))
      connectors.addAll(McpClientConnector.connectors(core, time));
    if (core.settings().serves(ConnectorSettings.EMAIL))
      connectors.add(new EmailConnector(core, time));
    if (core.settings().serves(ConnectorSettings.SENDGRID))
      connectors.add(new SendGridConnector(core, time));
    if (core.settings().serves(ConnectorSettings.SLACK))
      connectors.add(new SlackConnector(core, time));
    return connectors;
  }
}
