package io.skep.adapter.rest.http;

import io.skep.crypto.tls.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Settings of the REST API's server.
///
/// @param enabled whether there is one at all
/// @param host the address to bind, such as `0.0.0.0`
/// @param port 0 to 65535; 0 takes any free one
/// @param portIsChosen whether the port was configured explicitly. If not, and another program uses
///   it, Skep runs without the REST API.
/// @param maxBodyBytes how large a request may be
/// @param maxConnections how many clients may be connected
/// @param maxBytes the total size of all requests in progress
/// @param stopGrace how long requests in progress may take to finish when the server stops
/// @param gatewayVersion the version of the API that we speak, such as `8.9.0`: clients parse it
///   and branch on it
/// @param credentials for TLS with clients, `null` without
/// @param contextPath a prefix below which everything is served as well, such as `/skep`; empty for
///   none. Leading and trailing slashes are normalized.
/// @param allowedHosts names by which browsers may reach the server besides its own, such as
///   `skep.example.com` or `*.example.com`; `*` for any
/// @param idleTimeout how long a connection may be without a request
/// @param formHosts origins from which forms in the console may show images and frames, such as
///   `https://*.example.com`; empty for none
/// @param mcpEnabled whether the routes under `/mcp` are served
/// @param engineRestEnabled whether the routes under `/engine-rest` are served
/// @param traceLink where a browser finds a trace, with `{traceId}` in it; empty if that is not
///   known
/// @param strictUserAgents the beginnings of the user agents that get the strict view of the API
/// @param manual the folder with the site of the manual, which need not exist
public record RestSettings(
    boolean enabled,
    String host,
    int port,
    boolean portIsChosen,
    int maxBodyBytes,
    int maxConnections,
    long maxBytes,
    Duration stopGrace,
    String gatewayVersion,
    Credentials credentials,
    String contextPath,
    List<String> allowedHosts,
    Duration idleTimeout,
    List<String> formHosts,
    boolean mcpEnabled,
    boolean engineRestEnabled,
    String traceLink,
    List<String> strictUserAgents,
    Path manual) {

  /// What sets the port.
  public static final String PORT_KEY = "server.port";

  /// What sets the names by which browsers may reach the server.
  public static final String HOSTS_KEY = "skep.gateway.allowedHosts";

  /// What switches the MCP server on.
  public static final String MCP_KEY = "camunda.mcp.enabled";

  /// The key that enables Camunda 7's REST API.
  public static final String ENGINE_REST_KEY = "skep.gateway.engineRest.enabled";

  /// What is kept free in an answer for all but its jobs.
  private static final int ROOM_FOR_THE_REST = 8 * 1024;

  /// What sets the largest request.
  public static final String BODY_KEY = "zeebe.gateway.network.maxMessageSize";

  public RestSettings {
    if (port < 0 || port > 65535) {
      throw new IllegalArgumentException(
          "Expected a port of 0 to 65535, but it is %d".formatted(port));
    }
    allowedHosts = List.copyOf(allowedHosts);
    formHosts = List.copyOf(formHosts);
    strictUserAgents = List.copyOf(strictUserAgents);
  }

  /// How large the jobs in an answer may get together.
  public int maxJobBytes() {
    return Math.max(maxBodyBytes / 2, maxBodyBytes - ROOM_FOR_THE_REST);
  }
}
