package io.skep.adapter.connector.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.spec.McpClientSession;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.ProtocolVersions;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.Work;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/// One job's session with an MCP server. For one thread.
final class Session {
  /// The code of an error that the server has reported in JSON-RPC.
  static final String SERVER_ERROR = "MCP_SERVER_ERROR";

  private static final TypeRef<JsonNode> JSON = new TypeRef<>() {};
  private static final List<String> VERSIONS =
      List.of(
          ProtocolVersions.MCP_2024_11_05,
          ProtocolVersions.MCP_2025_03_26,
          ProtocolVersions.MCP_2025_06_18,
          ProtocolVersions.MCP_2025_11_25);

  /// The transport has the timeouts. One of the SDK would end a request on another thread.
  private static final Duration NEVER = Duration.ofDays(365);

  private final McpClientSession sdk;

  private Session(GuardedTransport transport) {
    McpClientSession.RequestHandler<Object> ping = _ -> Mono.just(Map.of());
    sdk =
        new McpClientSession(
            NEVER, transport, Map.of(McpSchema.METHOD_PING, ping), Map.of(), ready -> ready);
  }

  /// Opens a session, uses it, and ends it.
  ///
  /// @throws ConnectorException if the server cannot be reached or understood, or from the use
  static JsonNode run(RemoteServer server, Work work, Function<Session, JsonNode> use) {
    if (!server.isSse()) return run(new GuardedTransport(server, work, server.uri(), null), use);
    return server.readEvents(
        events -> {
          URI target = endpointIn(events, server.uri());
          return run(new GuardedTransport(server, work, target, events), use);
        });
  }

  /// The credentials must not go to another server that this one names.
  private static URI endpointIn(EventStream events, URI base) {
    EventStream.Event first = events.next();
    try {
      if (first != null && first.name().equals("endpoint")) {
        URI target = base.resolve(first.data().strip());
        if (GuardedHttp.hostOf(target).equals(GuardedHttp.hostOf(base))) return target;
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new InputException(
        "Expected the MCP server's first event to name an endpoint on the same server, but it does"
            + " not. If the server has Streamable HTTP, use the transport 'http'");
  }

  private static JsonNode run(GuardedTransport transport, Function<Session, JsonNode> use) {
    var session = new Session(transport);
    try {
      ObjectNode hello = Trees.object().put("protocolVersion", VERSIONS.getLast());
      hello.putObject("capabilities");
      hello.putObject("clientInfo").put("name", "Skep").put("version", "1");
      String version =
          session.request(McpSchema.METHOD_INITIALIZE, hello).path("protocolVersion").asText();
      if (!VERSIONS.contains(version)) {
        throw new InputException(
            "Expected an MCP server with one of the protocol versions %s, but it has '%s'"
                .formatted(VERSIONS, version));
      }
      transport.use(version);
      var _ =
          session.sdk.sendNotification(McpSchema.METHOD_NOTIFICATION_INITIALIZED, Map.of()).block();
      return use.apply(session);
    } finally {
      transport.endSession();
    }
  }

  /// The result of a request.
  ///
  /// @throws ConnectorException with [#SERVER_ERROR] and the variables `code` and `message` if the
  ///   server responds with an error
  JsonNode request(String method, ObjectNode params) {
    try {
      return Objects.requireNonNull(sdk.sendRequest(method, params, JSON).block());
    } catch (McpError e) {
      var error = e.getJsonRpcError();
      throw new ConnectorException(
          SERVER_ERROR,
          "Expected a result for '%s', but the MCP server responded with the error %s: %s"
              .formatted(method, error.code(), error.message()),
          Trees.object().put("code", error.code()).put("message", error.message()));
    }
  }
}
