package io.skep.bootstrap;

import io.skep.bootstrap.system.ThreadScheduler;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.in.TopologyQuery;
import io.skep.port.in.document.DocumentStore;
import io.skep.port.out.Clock;
import io.skep.port.out.ConnectorMetrics;
import io.skep.port.out.Membership;
import io.skep.port.out.SpanSink;
import io.skep.port.out.WebhookMetrics;
import io.skep.port.out.secret.SecretStore;

/// What connectors need of a broker or a gateway. They are no part of the components, whose
/// factories are all loaded at each start.
interface ConnectorPorts {
  CommandGateway gateway();

  JobActivation jobs();

  DocumentStore documents();

  TopologyQuery topology();

  Membership membership();

  Access access();

  SecretStore secretStore();

  ProcessReader reader();

  ThreadScheduler scheduler();

  /// A new one with each call.
  ConnectorMetrics connectorMetrics();

  SpanSink spans();

  /// Likewise.
  WebhookMetrics webhookMetrics();

  InboundConnectors inbound();

  Clock time();
}
