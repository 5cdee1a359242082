package io.skep.adapter.connector.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.modelcontextprotocol.spec.McpSchema;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.document.DocumentException;
import java.io.ByteArrayInputStream;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;

/// Lists the tools of a remote MCP server, with the result `{toolDefinitions}`, or calls one, with
/// the result `{name, content, structuredContent, isError}`.
public final class McpClientConnector implements Outbound {
  private static final int MAX_PAGES = 100;

  private final String type;
  private final ConnectorCore core;
  private final InstantSource time;

  private McpClientConnector(String type, ConnectorCore core, InstantSource time) {
    this.type = type;
    this.core = core;
    this.time = time;
  }

  /// The connector under both of its job types.
  ///
  /// @param time by which the dates of `Retry-After` are read
  public static List<Outbound> connectors(ConnectorCore core, InstantSource time) {
    return List.of(
        new McpClientConnector(ConnectorSettings.MCP_CLIENT_0, core, time),
        new McpClientConnector(ConnectorSettings.MCP_CLIENT, core, time));
  }

  @Override
  public String type() {
    return type;
  }

  @Override
  public List<String> inputs() {
    return List.of("data", "toolCall");
  }

  @Override
  public JsonNode run(Work work) {
    var operation = Operation.of(work);
    boolean isList = operation.toolName().isEmpty();
    if (!isList && !operation.allows().test(operation.toolName())) {
      throw new InputException(
          "Expected a tool that the element's filters allow, but they exclude '%s'"
              .formatted(operation.toolName()));
    }
    return Trees.withinRange(
        Session.run(
            new RemoteServer(core.http(), time, work),
            work,
            session -> isList ? list(session, operation) : call(session, operation, work)));
  }

  private JsonNode list(Session session, Operation operation) {
    ObjectNode result = Trees.object();
    ArrayNode tools = result.putArray("toolDefinitions");
    ObjectNode params = Trees.object();
    long bytes = 0;
    for (int page = 0; page < MAX_PAGES && bytes <= core.settings().maxMessageBytes(); page++) {
      JsonNode listed = session.request(McpSchema.METHOD_TOOLS_LIST, params);
      if (!listed.path("tools").isArray()) throw unreadable("a list of tools");
      for (JsonNode tool : listed.path("tools")) {
        if (!(tool instanceof ObjectNode fields) || !tool.path("name").isTextual())
          throw unreadable("a name for each tool");
        if (!operation.allows().test(tool.path("name").asText())) continue;
        tools.add(fields.retain("name", "title", "description", "inputSchema"));
        bytes += Trees.bytes(fields).length;
      }
      if (listed.path("nextCursor").asText("").isEmpty()) return result;
      params.set("cursor", listed.path("nextCursor"));
    }
    throw new InputException(
        "Expected at most %d pages of tools that fit into a variable, but the MCP server has more"
            .formatted(MAX_PAGES));
  }

  private JsonNode call(Session session, Operation operation, Work work) {
    ObjectNode result = Trees.object().put("name", operation.toolName());
    ObjectNode params = result.deepCopy().set("arguments", operation.arguments());
    ArrayNode content = result.putArray("content");
    try {
      JsonNode returned = session.request(McpSchema.METHOD_TOOLS_CALL, params);
      if (!returned.path("content").isArray() && !returned.hasNonNull("structuredContent"))
        throw unreadable("the content of a result");
      returned.path("content").forEach(item -> content.add(withoutBinary(item, work)));
      if (returned.hasNonNull("structuredContent"))
        result.set("structuredContent", returned.path("structuredContent"));
      result.put("isError", returned.path("isError").asBoolean());
    } catch (ConnectorException e) {
      // A model can correct its arguments.
      JsonNode error = Session.SERVER_ERROR.equals(e.code()) ? e.variables() : null;
      if (error == null
          || !operation.isForAgent()
          || error.path("code").asInt() != McpSchema.ErrorCodes.INVALID_PARAMS) throw e;
      content.addObject().put("type", "text").set("text", error.path("message"));
      result.put("isError", true);
    }
    if (!result.path("isError").asBoolean()) return result;
    // An error often quotes the request.
    if (operation.isForAgent()) return work.redaction().of(result, 1);
    throw new ConnectorException(
        "MCP_TOOL_ERROR",
        "Expected the tool '%s' to succeed, but it reported an error: %s"
            .formatted(operation.toolName(), content.at("/0/text").asText("")),
        Trees.object().set("response", result));
  }

  /// Stores an image, a sound or a binary resource as a document, which an erasure of the instance
  /// also finds.
  private JsonNode withoutBinary(JsonNode item, Work work) {
    JsonNode holder = item.has("resource") ? item.path("resource") : item;
    JsonNode base64 = holder.path(item.has("resource") ? "blob" : "data");
    if (!base64.isTextual()) return item;
    String mediaType = holder.path("mimeType").asText("");
    var metadata =
        new DocumentMetadata(
            mediaType.matches("[!-~][ -~]{0,200}") ? mediaType : "application/octet-stream",
            "mcp-result",
            DocumentMetadata.NEVER,
            work.job().bpmnProcessId(),
            work.job().processInstanceKey(),
            JsonObject.empty());
    byte[] bytes;
    try {
      bytes = Base64.getDecoder().decode(base64.asText().replaceAll("\\s", ""));
    } catch (IllegalArgumentException _) {
      throw unreadable("binary content in Base64");
    }
    try {
      ObjectNode reference =
          core.documents().keep(new ByteArrayInputStream(bytes), metadata, work.tenantId());
      return Trees.object().put("type", "document").set("document", reference);
    } catch (DocumentException e) {
      throw ConnectorException.of(e);
    }
  }

  private static ConnectorException unreadable(String expected) {
    return new ConnectorException(
        GuardedHttp.UNREADABLE,
        "Expected %s from the MCP server, but it sent something else".formatted(expected));
  }
}
