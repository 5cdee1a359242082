package io.skep.adapter.rest.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Serves MCP's revision 2026-07-28 on top of the SDK, which implements only earlier revisions.
///
/// This revision has no `initialize`. Each request carries its version in `_meta`, and repeats its
/// version, method and tool name in HTTP headers. Tools and their results are unchanged.
final class StatelessRevision {
  static final String VERSION = "2026-07-28";

  private static final String VERSION_HEADER = "mcp-protocol-version";
  private static final String VERSION_KEY = "io.modelcontextprotocol/protocolVersion";
  private static final String CAPABILITIES_KEY = "io.modelcontextprotocol/clientCapabilities";
  private static final String SERVER_KEY = "io.modelcontextprotocol/serverInfo";
  private static final Pattern ENCODED = Pattern.compile("=\\?base64\\?(.*)\\?=");

  private static final int METHOD_NOT_FOUND = -32601;
  private static final int INVALID_PARAMS = -32602;
  private static final int HEADER_MISMATCH = -32020;
  private static final int UNSUPPORTED_VERSION = -32022;

  private final String serverVersion;
  private final String instructions;
  private final List<String> versions;

  /// The headers of a request.
  @FunctionalInterface
  interface Headers {
    /// The value of the header with this lowercase name; `null` if it is missing.
    @Nullable String get(String name);
  }

  /// @param earlierVersions the revisions that the SDK serves
  StatelessRevision(String serverVersion, String instructions, List<String> earlierVersions) {
    this.serverVersion = serverVersion;
    this.instructions = instructions;
    versions =
        Stream.concat(Stream.of(VERSION), earlierVersions.stream())
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList();
  }

  /// Whether a request uses this revision, or names a version in `_meta` that its header does not.
  static boolean isUsed(Headers headers, JsonNode message) {
    String header = headers.get(VERSION_HEADER);
    JsonNode named = message.path("params").path("_meta").path(VERSION_KEY);
    return VERSION.equals(header) || (named.isTextual() && !named.textValue().equals(header));
  }

  /// @throws RpcError if the header names an unsupported revision. It lists the supported ones
  void checkVersion(Headers headers) {
    String version = headers.get(VERSION_HEADER);
    if (version == null || versions.contains(version)) return;
    ObjectNode data = Trees.object().put("requested", version);
    versions.forEach(data.putArray("supported")::add);
    String detail =
        "Expected one of the protocol versions %s, but it is '%s'".formatted(versions, version);
    throw new RpcError(400, UNSUPPORTED_VERSION, detail).withData(data);
  }

  /// The JSON-RPC response to a request.
  ///
  /// @param sdk gives the response of an earlier revision to the same request
  /// @throws RpcError if the request is invalid, or its method is unknown
  ObjectNode respond(Headers headers, JsonNode request, Supplier<ObjectNode> sdk) {
    String method = request.path("method").asText();
    JsonNode params = request.path("params");
    JsonNode meta = params.path("_meta");
    if (!meta.path(VERSION_KEY).isTextual() || !meta.path(CAPABILITIES_KEY).isObject()) {
      throw new RpcError(
          400,
          INVALID_PARAMS,
          "Expected '%s' and '%s' in params._meta, but one is missing or has the wrong type"
              .formatted(VERSION_KEY, CAPABILITIES_KEY));
    }
    checkHeader(VERSION_HEADER, headers.get(VERSION_HEADER), meta.path(VERSION_KEY).asText());
    checkHeader("mcp-method", headers.get("mcp-method"), method);
    boolean isCall = method.equals("tools/call");
    if (isCall)
      checkHeader("mcp-name", decoded(headers.get("mcp-name")), params.path("name").asText());
    ObjectNode response =
        switch (method) {
          case "server/discover" -> discovery(request.path("id"));
          case "tools/list", "tools/call" -> sdk.get();
          default ->
              throw new RpcError(
                  404,
                  METHOD_NOT_FOUND,
                  "Expected the method server/discover, tools/list or tools/call, but it is '%s'"
                      .formatted(method));
        };
    if (response.get("result") instanceof ObjectNode result) {
      result.put("resultType", "complete");
      result
          .withObjectProperty("_meta")
          .putObject(SERVER_KEY)
          .put("name", "Skep")
          .put("version", serverVersion);
      // Tools depend on the caller, and change with a deployment or an upgrade.
      if (!isCall) result.put("ttlMs", 0).put("cacheScope", "private");
    }
    return response;
  }

  private ObjectNode discovery(JsonNode id) {
    ObjectNode response = Trees.object().put("jsonrpc", "2.0");
    response.set("id", id);
    ObjectNode result = response.putObject("result").put("instructions", instructions);
    versions.forEach(result.putArray("supportedVersions")::add);
    result.putObject("capabilities").putObject("tools");
    return response;
  }

  /// A proxy may route or authorize by the header, so the body must not differ from it.
  private static void checkHeader(String name, @Nullable String sent, String inBody) {
    if (inBody.equals(sent)) return;
    throw new RpcError(
        400,
        HEADER_MISMATCH,
        "Expected the header '%s' to be '%s', as in the body, but it is %s"
            .formatted(name, inBody, sent == null ? "missing" : "'" + sent + "'"));
  }

  private static @Nullable String decoded(@Nullable String header) {
    if (header == null) return null;
    Matcher encoded = ENCODED.matcher(header);
    try {
      return encoded.matches()
          ? new String(Base64.getDecoder().decode(encoded.group(1)), UTF_8)
          : header;
    } catch (IllegalArgumentException _) {
      return header;
    }
  }
}
