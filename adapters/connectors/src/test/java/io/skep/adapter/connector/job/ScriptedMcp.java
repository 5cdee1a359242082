package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import java.io.OutputStream;
import java.util.function.Supplier;

/// The responses of an MCP server with both transports, of which a test decides those to one step.
final class ScriptedMcp {
  /// Stands for the response of a working server.
  static final MockServer.Response SUCCESS = _ -> {};

  private static final String ENDPOINT = "/messages";
  private static final String STREAM =
      "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nConnection: close\r\n\r\n";

  private volatile OutputStream events = OutputStream.nullOutputStream();

  /// The response to a request.
  ///
  /// @param step the method of JSON-RPC that the script answers, or `GET` for the event stream
  MockServer.Response respond(
      MockServer.Request request, String step, Supplier<MockServer.Response> script) {
    boolean isGet = request.line().startsWith("GET");
    JsonNode message = isGet ? Trees.object() : Trees.parse(request.body().getBytes(UTF_8));
    MockServer.Response scripted =
        message.path("method").asText("GET").equals(step) ? script.get() : SUCCESS;
    if (!scripted.equals(SUCCESS)) return scripted;
    if (isGet) {
      return out -> {
        events = out;
        out.write((STREAM + event("endpoint", ENDPOINT)).getBytes(UTF_8));
      };
    }
    if (!message.has("id")) return response(202, "");
    ObjectNode reply = Trees.object().put("jsonrpc", "2.0").set("id", message.path("id"));
    reply.putObject("result").put("protocolVersion", "2025-11-25").putArray("content");
    if (!request.line().endsWith(ENDPOINT)) return response(200, reply.toString());
    return out -> {
      events.write(event("message", reply.toString()).getBytes(UTF_8));
      response(202, "").write(out);
    };
  }

  private static String event(String name, String data) {
    return "event: " + name + "\ndata: " + data + "\n\n";
  }
}
