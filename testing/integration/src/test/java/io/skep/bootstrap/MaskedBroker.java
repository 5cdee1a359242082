package io.skep.bootstrap;

import io.skep.bootstrap.permission.Client;
import io.skep.bootstrap.permission.Client.Answer;
import io.skep.bootstrap.permission.Groups;
import io.skep.bootstrap.permission.MaskedValues;
import io.skep.bootstrap.permission.McpTools;
import io.skep.bootstrap.permission.Provider;
import io.skep.bootstrap.permission.Things;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.MaskGuard.Overwrite;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The broker of [PermissionTableTest], with masks and MCP.
final class MaskedBroker implements AutoCloseable {
  /// The token of a caller who has every permission except `REVEAL` on `PERSONAL_DATA`.
  final String masked;

  /// The token of the same caller with every permission.
  final String revealing;

  final Client client;
  final Things things;
  final MaskedValues values;
  final McpTools tools;
  private final EmbeddedBroker broker;

  MaskedBroker(Provider provider, Path directory, Overwrite overwrite) throws IOException {
    Map<String, String> settings = provider.brokerSettings(directory);
    settings.put("camunda.mcp.enabled", "true");
    settings.put("skep.personalData.variables", MaskedValues.PATTERNS);
    settings.put("skep.personalData.overwrite", overwrite.name());
    broker =
        new InJvmCluster(ClusterSpec.in(directory).inMemory().with(settings)).start().embedded();
    client = new Client(broker.restPort(), broker.gatewayPort(), this::createStreamedJob);
    try {
      things = new Things(client, provider);
      values = new MaskedValues(things);
      Groups.createWithAllBut(things, "others", MaskedVariables.REVEAL);
      Groups.createWithOnly(things, "reveal", MaskedVariables.REVEAL);
      masked = provider.tokenOf("ada", List.of("others"));
      revealing = provider.tokenOf("ada", List.of("others", "reveal"));
      tools = new McpTools(client, masked);
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  private void createStreamedJob() {
    broker.create("simple", "{\"id\":\"streamed\",\"amount\":%s}".formatted(Things.AMOUNT));
  }

  /// Makes a REST, gRPC or MCP call.
  Answer send(String token, String call, String body) {
    return call.startsWith("MCP ")
        ? tools.send(token, call, body)
        : client.send(token, call, body, Client.PATIENCE);
  }

  @Override
  public void close() {
    client.close();
    broker.close();
  }
}
