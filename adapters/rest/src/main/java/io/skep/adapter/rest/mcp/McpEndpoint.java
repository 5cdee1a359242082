package io.skep.adapter.rest.mcp;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator.ValidationResponse;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.ErrorCodes;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCRequest;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import io.skep.adapter.rest.http.InnerCalls;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.limit.LimitExceededException;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/// The SDK's server behind Streamable HTTP, without sessions: each POST has one message and gets
/// one JSON answer, so any gateway can take any request. The only class that knows the SDK.
final class McpEndpoint {
  private static final Logger LOG = LoggerFactory.getLogger(McpEndpoint.class);
  private static final String CALLS = "calls";

  private final Transport transport = new Transport();
  private final StatelessRevision stateless;

  /// The REST API, as the sender of a message may use it.
  @FunctionalInterface
  interface Calls {
    InnerCalls through(String tool);
  }

  private static final class Transport implements McpStatelessServerTransport {
    private @Nullable McpStatelessServerHandler handler;

    @Override
    public void setMcpHandler(McpStatelessServerHandler handler) {
      this.handler = handler;
    }

    @Override
    public Mono<Void> closeGracefully() {
      return Mono.empty();
    }
  }

  McpEndpoint(String version, String instructions, List<Tool> tools) {
    McpServer.sync(transport)
        .serverInfo("Skep", version)
        .instructions(instructions)
        .capabilities(McpSchema.ServerCapabilities.builder().tools(false).build())
        .jsonMapper(new JacksonMcpJsonMapper(Trees.MAPPER))
        // The routes check their own input, and say more about it than a validator of schemas.
        .validateToolInputs(false)
        .jsonSchemaValidator((_, _) -> ValidationResponse.asValid(""))
        .immediateExecution(true)
        .tools(tools.stream().map(McpEndpoint::specification).toList())
        .build();
    stateless = new StatelessRevision(version, instructions, transport.protocolVersions());
  }

  private static SyncToolSpecification specification(Tool tool) {
    var annotations =
        McpSchema.ToolAnnotations.builder()
            .readOnlyHint(tool.effect() == Tool.Effect.READS)
            .destructiveHint(tool.effect() == Tool.Effect.CHANGES)
            .idempotentHint(tool.effect() != Tool.Effect.ADDS)
            .openWorldHint(false)
            .build();
    return new SyncToolSpecification(
        McpSchema.Tool.builder(tool.name(), tool.input().toMap())
            .description(tool.description())
            .annotations(annotations)
            .build(),
        (context, request) -> call(tool, (Calls) context.get(CALLS), request));
  }

  /// Returns errors as results too, because models see results and can fix their arguments.
  private static CallToolResult call(Tool tool, Calls calls, CallToolRequest request) {
    try {
      ObjectNode given =
          request.arguments() == null
              ? Trees.object()
              : Trees.MAPPER.valueToTree(request.arguments());
      JsonNode result =
          tool.action()
              .run(new Arguments(given, tool.input()), new Api(calls.through(tool.name())));
      return CallToolResult.builder().addTextContent(AnswerLimit.text(result)).build();
    } catch (Problem problem) {
      return failure(problem);
    } catch (LimitExceededException e) {
      return failure(Problem.invalid(e.getMessage()));
    } catch (RuntimeException e) {
      LOG.error("Could not run the MCP tool {}", tool.name(), e);
      return failure(new Problem(500, "INTERNAL", "Expected to run the tool, but it failed: " + e));
    }
  }

  private static CallToolResult failure(Problem problem) {
    ObjectNode json =
        Trees.object()
            .put("title", problem.title())
            .put("status", problem.status())
            .put("detail", problem.detail());
    return CallToolResult.builder().addTextContent(AnswerLimit.text(json)).isError(true).build();
  }

  /// Answers one message. Waits for the tool, so not on an event loop.
  Response answer(Request request, Calls calls) {
    JsonNode message;
    try {
      message = Trees.MAPPER.readTree(request.bytes());
    } catch (IOException e) {
      String why = e instanceof JsonProcessingException own ? own.getOriginalMessage() : "" + e;
      return malformed(ErrorCodes.PARSE_ERROR, "Expected JSON, but: " + why);
    }
    boolean hasMethod = !message.path("method").asText().isBlank();
    JsonNode id = message.path("id");
    try {
      stateless.checkVersion(request::header);
    } catch (RpcError e) {
      return e.response(id.isTextual() || id.isIntegralNumber() ? id : NullNode.getInstance());
    }
    if (message.path("jsonrpc").asText().equals(McpSchema.JSONRPC_VERSION)) {
      if (hasMethod && (id.isTextual() || (id.isIntegralNumber() && id.canConvertToLong())))
        return respond(request, message, calls);
      // Without sessions, no notification or response changes anything.
      if (hasMethod ? id.isMissingNode() : (message.has("result") || message.has("error")))
        return new Response(202, null, new byte[0]);
    }
    return malformed(
        ErrorCodes.INVALID_REQUEST,
        "Expected one JSON-RPC 2.0 message with a method, and a string or integer as its id, but it is something else");
  }

  private Response respond(Request request, JsonNode message, Calls calls) {
    try {
      JsonNode response =
          StatelessRevision.isUsed(request::header, message)
              ? stateless.respond(request::header, message, () -> askSdk(message, calls))
              : askSdk(message, calls);
      return Response.json(Trees.bytes(response));
    } catch (RpcError e) {
      return e.response(message.path("id"));
    }
  }

  /// The JSON-RPC response, with a result or an error.
  private ObjectNode askSdk(JsonNode message, Calls calls) {
    try {
      JSONRPCResponse response =
          requireNonNull(transport.handler)
              .handleRequest(
                  McpTransportContext.create(Map.of(CALLS, calls)),
                  Trees.MAPPER.convertValue(withParameters(message), JSONRPCRequest.class))
              .block();
      return Trees.MAPPER.valueToTree(requireNonNull(response));
    } catch (McpError e) {
      throw new RpcError(200, e.getJsonRpcError().code(), e.getJsonRpcError().message());
    } catch (IllegalArgumentException e) {
      String detail =
          "Expected the parameters of %s, but they cannot be read"
              .formatted(message.path("method").asText());
      throw new RpcError(200, ErrorCodes.INVALID_PARAMS, detail);
    }
  }

  /// The SDK fails where a method that needs parameters has none at all.
  private static JsonNode withParameters(JsonNode message) {
    if (!message.hasNonNull("params")) ((ObjectNode) message).putObject("params");
    return message;
  }

  private static Response malformed(int code, String message) {
    return new RpcError(400, code, message).response(NullNode.getInstance());
  }
}
