package io.skep.adapter.rest.mcp;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dagger.Lazy;
import io.skep.adapter.rest.http.InnerCalls;
import io.skep.adapter.rest.http.ProtectedResources;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.out.history.Cancellation;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The routes under `/mcp`. The SDK is loaded by the first request, and only if they are switched
/// on. What a tool may do is decided by the routes that it calls.
public final class McpRoutes implements RouteTable.Source {
  private final RestSettings settings;
  private final Lazy<RouteTable> routes;
  private @Nullable McpEndpoint cluster;

  @Inject
  McpRoutes(RestSettings settings, Lazy<RouteTable> routes) {
    this.settings = settings;
    this.routes = routes;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.IDENTIFIED)
        .post("/mcp/cluster", (request, client) -> handle(request, client, false))
        .post("/mcp/processes", (request, client) -> handle(request, client, true));
    for (String path : ProtectedResources.PATHS) {
      table
          .requiring(Operation.OPEN)
          .get(
              ProtectedResources.METADATA + path,
              (request, client) -> client.answer(metadata(request, path)));
    }
  }

  /// Where an MCP client gets a token for one of the servers (RFC 9728).
  private Response metadata(Request request, String path) {
    checkEnabled();
    List<String> issuers = request.issuers();
    if (issuers.isEmpty()) {
      throw Problem.notFound(
          "Expected an identity provider with an issuer-uri, but none is configured: MCP clients cannot sign in with OAuth");
    }
    ObjectNode json =
        Trees.object()
            .put("resource", request.publicAddress().url(path))
            .put("resource_name", "Skep");
    issuers.forEach(json.putArray("authorization_servers")::add);
    json.putArray("bearer_methods_supported").add("header");
    // The resource's URL comes from the request's headers, so no cache may share it.
    return new Response(
        200, "application/json", Trees.bytes(json), Map.of("cache-control", "no-store"));
  }

  private void checkEnabled() {
    if (!settings.mcpEnabled()) {
      throw Problem.notFound(
          "Expected the MCP server to be enabled, but it is disabled: set %s to true"
              .formatted(RestSettings.MCP_KEY));
    }
  }

  private void handle(Request request, Client client, boolean offersProcesses) {
    checkEnabled();
    var gone = new Cancellation();
    client.onGone(gone::cancel);
    // A message is parsed into a tree, as a search is, and takes room in the heap likewise.
    ReadCall.of(
            _ ->
                CompletableFuture.supplyAsync(
                    () -> answer(request, gone, offersProcesses), Thread::startVirtualThread))
        .handle(request, client);
  }

  private Response answer(Request request, Cancellation gone, boolean offersProcesses) {
    McpEndpoint.Calls calls = tool -> new InnerCalls(routes.get(), request, tool, gone);
    return (offersProcesses ? processes(calls) : cluster()).answer(request, calls);
  }

  /// Made for each request, since its tools depend on the caller and on what is deployed.
  private McpEndpoint processes(McpEndpoint.Calls calls) {
    return new McpEndpoint(
        settings.gatewayVersion(),
        ProcessTools.INSTRUCTIONS,
        ProcessTools.of(new Api(calls.through(""))));
  }

  private synchronized McpEndpoint cluster() {
    if (cluster == null)
      cluster =
          new McpEndpoint(settings.gatewayVersion(), ClusterTools.INSTRUCTIONS, ClusterTools.all());
    return cluster;
  }
}
