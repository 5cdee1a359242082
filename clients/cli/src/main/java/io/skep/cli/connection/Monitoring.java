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

  /// Where the address comes from without the option, for help texts.
  public static final String DEFAULTS = VARIABLE + ", or " + DEFAULT;

  @Option(
      names = "--monitoring",
      paramLabel = "URL",
      description = "Address of a broker's Monitoring API. Default: " + DEFAULTS)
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

  /// The address in the environment, for [#parse]; empty if there is none.
  public static String defaultAddress(Map<String, String> variables) {
    return variables.getOrDefault(VARIABLE, "");
  }

  /// Reads the address of a Monitoring API. A blank one stands for the local default.
  public static URI parse(String address) {
    return Connection.address(address.isBlank() ? DEFAULT : address, DEFAULT);
  }

  /// Sends a request to the monitoring port and returns the JSON response.
  ///
  /// @param path below `/actuator`
  /// @param body `null` for none
  public JsonNode send(String method, String path, @Nullable JsonNode body) {
    if (api == null) {
      URI base = parse(address == null ? defaultAddress(variables) : address);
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
