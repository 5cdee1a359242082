package io.skep.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Connection;
import io.skep.api.Request;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Options for a broker's monitoring port: its address and the operator's credentials.
public final class Monitoring {
  private static final String VARIABLE = "SKEP_MONITORING_ADDRESS";
  private static final String DEFAULT = "http://127.0.0.1:9600";

  @Option(
      names = "--monitoring",
      paramLabel = "URL",
      description =
          "Address of a broker's Monitoring API. Default: " + VARIABLE + ", or " + DEFAULT)
  private @Nullable String address;

  @Mixin private TrustOption ca;

  private Map<String, String> variables = Map.of();
  private @Nullable Api api;

  public void use(Map<String, String> variables) {
    this.variables = variables;
  }

  public void close() {
    if (api != null) api.close();
  }

  /// Sends a request to the monitoring port and returns the JSON response.
  ///
  /// @param path below `/actuator`
  /// @param body `null` for none
  public JsonNode send(String method, String path, @Nullable JsonNode body) {
    if (api == null) {
      String text = address == null ? variables.get(VARIABLE) : address;
      if (text == null || text.isBlank()) text = DEFAULT;
      URI base = Connection.address(text, DEFAULT);
      api =
          new Api(
              base,
              "/actuator",
              "--monitoring or " + VARIABLE,
              ca.trust(),
              CredentialVariables.of(variables, base));
    }
    return api.send(Request.json(method, path, body));
  }
}
