package io.skep.adapter.connector.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.port.in.document.DocumentException;
import java.time.InstantSource;
import java.util.List;

/// Calls an address over HTTP. Its result is `{status, headers, body, reason, document}`.
public final class RestConnector implements Outbound {
  private final ConnectorCore core;
  private final InstantSource time;
  private final Tokens tokens;

  /// @param time by which tokens expire and the dates of `Retry-After` are read
  public RestConnector(ConnectorCore core, InstantSource time) {
    this.core = core;
    this.time = time;
    this.tokens = new Tokens(time);
  }

  @Override
  public String type() {
    return ConnectorSettings.REST;
  }

  @Override
  public List<String> inputs() {
    return List.of(
        "method",
        "url",
        "skipEncoding",
        "queryParameters",
        "headers",
        "body",
        "ignoreNullValues",
        "connectionTimeoutInSeconds",
        "readTimeoutInSeconds",
        "followRedirects",
        "storeResponse",
        "documentReturnFormat",
        "clientTls",
        "authentication",
        "authenticationConfiguration");
  }

  @Override
  public JsonNode run(Work work) {
    return run(work, false, false);
  }

  /// Sends a request for a connector that builds on this one.
  ///
  /// @param isQuery whether the request changes nothing, whatever its method
  /// @param needsBody whether the result must have the body even if the model does not read it
  public ObjectNode run(Work work, boolean isQuery, boolean needsBody) {
    try {
      return new RestCall(work, core, time, isQuery, needsBody).run(tokens);
    } catch (DocumentException e) {
      throw ConnectorException.of(e);
    }
  }
}
