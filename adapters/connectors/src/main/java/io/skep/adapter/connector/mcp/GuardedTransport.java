package io.skep.adapter.connector.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.spec.McpClientTransport;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.ServiceCall;
import io.skep.adapter.connector.job.Work;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.hc.core5.http.Header;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/// Carries the messages of the SDK's session through the guard, which the SDK's own transports
/// would bypass. All happens on the job's thread: sending a request delivers its response, or
/// fails.
final class GuardedTransport implements McpClientTransport {
  private static final McpJsonMapper MAPPER = new JacksonMcpJsonMapper(Trees.MAPPER);
  private static final String SESSION = "Mcp-Session-Id";

  private final RemoteServer server;
  private final Work work;
  private final URI target;
  private final @Nullable EventStream events;
  private final Map<String, String> sessionHeaders = new LinkedHashMap<>();
  private Function<Mono<JSONRPCMessage>, Mono<JSONRPCMessage>> session = Function.identity();

  /// Creates the transport of one session.
  ///
  /// @param target takes the client's messages
  /// @param events has the server's messages; `null` if these are in the response to each request
  GuardedTransport(RemoteServer server, Work work, URI target, @Nullable EventStream events) {
    this.server = server;
    this.work = work;
    this.target = target;
    this.events = events;
  }

  /// Notes the protocol version that the server has chosen.
  void use(String version) {
    sessionHeaders.put("MCP-Protocol-Version", version);
  }

  @Override
  public Mono<Void> connect(Function<Mono<JSONRPCMessage>, Mono<JSONRPCMessage>> handler) {
    session = handler;
    return Mono.empty();
  }

  @Override
  public Mono<Void> sendMessage(JSONRPCMessage message) {
    return Mono.fromRunnable(() -> send(Trees.MAPPER.valueToTree(message)));
  }

  private void send(JsonNode message) {
    String method = message.path("method").asText("");
    if (method.isEmpty() && events == null) {
      server.respond(message, sessionHeaders);
      return;
    }
    ServiceCall call = server.post(target).header("Accept", RemoteServer.ACCEPTED_TYPES);
    sessionHeaders.forEach(call::header);
    if (events == null && message.has("id"))
      call.readingEvents(body -> responseIn(server.eventsIn(body), message.path("id"), true));
    ServiceCall.Response response =
        method.equals(McpSchema.METHOD_TOOLS_CALL)
            ? call.changes().post(message)
            : call.post(message);
    if (response.status() / 100 != 2) {
      throw response.failure(
          String.valueOf(response.status()),
          "Expected the MCP server to accept '%s', but it responded with status %d"
              .formatted(method, response.status()));
    }
    if (method.equals(McpSchema.METHOD_INITIALIZE))
      for (Header header : response.headers())
        if (header.getName().equalsIgnoreCase(SESSION)) {
          sessionHeaders.put(SESSION, header.getValue());
          work.redaction().add(header.getValue().length() < 8 ? "" : header.getValue());
        }
    if (method.isEmpty() || !message.has("id") || deliver(response.body(), message.path("id")))
      return;
    throw new ConnectorException(
        GuardedHttp.UNREADABLE,
        "Expected the MCP server's response to '%s', but it sent none".formatted(method));
  }

  /// Passes the response with an id to the session, and returns whether there is one.
  private boolean deliver(JsonNode body, JsonNode id) {
    JsonNode response = body;
    if (events != null) response = responseIn(events, id, true);
    else if (body.isTextual()) {
      // Events with another content type, which have been read to their end.
      var text = new ByteArrayInputStream(body.asText().getBytes(UTF_8));
      response = responseIn(server.eventsIn(text), id, false);
    }
    if (!isResponse(response, id)) return false;
    pass(response);
    return true;
  }

  /// Reads events up to the response with an id; a missing node if there is none.
  ///
  /// @param isOpen whether the server still waits for the answers to its requests, such as pings
  private JsonNode responseIn(EventStream source, JsonNode id, boolean isOpen) {
    for (EventStream.Event event = source.next(); event != null; event = source.next()) {
      work.room().claim(event.data().length());
      JsonNode message = Trees.parse(event.data().getBytes(UTF_8));
      if (message == null || !event.name().equals("message")) continue;
      if (isResponse(message, id)) return message;
      if (isOpen && message.has("method") && message.hasNonNull("id")) pass(message);
    }
    return MissingNode.getInstance();
  }

  private static boolean isResponse(JsonNode message, JsonNode id) {
    return message.path("id").equals(id)
        && !message.has("method")
        && (message.path("result").isObject() || message.path("error").isObject());
  }

  private void pass(JsonNode message) {
    JSONRPCMessage parsed;
    try {
      parsed = McpSchema.deserializeJsonRpcMessage(MAPPER, message.toString());
    } catch (IOException | IllegalArgumentException _) {
      throw new ConnectorException(
          GuardedHttp.UNREADABLE, "Expected JSON-RPC from the MCP server, but it sent other JSON");
    }
    var _ = session.apply(Mono.just(parsed)).block();
  }

  @Override
  public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
    return MAPPER.convertValue(data, type);
  }

  @Override
  public Mono<Void> closeGracefully() {
    return Mono.fromRunnable(this::endSession);
  }

  /// Lets the server free the session.
  void endSession() {
    if (!sessionHeaders.containsKey(SESSION) || Thread.currentThread().isInterrupted()) return;
    try {
      server.delete(sessionHeaders);
    } catch (ConnectorException _) {
      // The job has its outcome, and the session expires on the server.
    }
  }
}
