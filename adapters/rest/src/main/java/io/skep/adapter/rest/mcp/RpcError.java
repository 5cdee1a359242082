package io.skep.adapter.rest.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.http.Response;

/// Rejects a message with a JSON-RPC error and an HTTP status.
final class RpcError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final ObjectNode error;

  RpcError(int status, int code, String message) {
    super(message, null, false, false);
    this.status = status;
    error = Trees.object().put("code", code).put("message", message);
  }

  RpcError withData(JsonNode data) {
    error.set("data", data);
    return this;
  }

  /// @param id of the rejected request; a JSON null if it is unknown
  Response response(JsonNode id) {
    ObjectNode json = Trees.object().put("jsonrpc", "2.0");
    json.set("id", id);
    json.set("error", error);
    return new Response(status, "application/json", Trees.bytes(json));
  }
}
