package io.skep.adapter.rest.http;

import io.skep.http.PublicAddress;
import io.skep.http.RequestHead;
import java.util.List;

/// The routes whose clients discover the identity provider through OAuth metadata (RFC 9728).
public final class ProtectedResources {
  /// The paths of these routes.
  public static final List<String> PATHS = List.of("/mcp/cluster", "/mcp/processes");

  /// A route's metadata is at this path, followed by the route's own.
  public static final String METADATA = "/.well-known/oauth-protected-resource";

  private ProtectedResources() {}

  /// The `Bearer` challenge of a 401 response, which points to the route's metadata.
  static String challenge(String path, RequestHead head) {
    return "Bearer resource_metadata=\"%s\""
        .formatted(new PublicAddress(head).url(METADATA + path));
  }
}
