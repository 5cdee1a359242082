package io.skep.adapter.rest.http;

import io.skep.port.in.Role;
import java.util.List;
import java.util.Set;

/// Which role a call of the API needs.
final class Rights {
  private static final String API = "/v2/";

  /// Clients ask for these before they say who they are, and they tell nothing of processes.
  private static final Set<String> OPEN = Set.of("topology", "status", "license");

  /// What changes by hand how processes run.
  private static final List<String> REPAIRS =
      List.of(
          "deployments",
          "resources",
          "cancellation",
          "modification",
          "migration",
          "resolution",
          "incident-resolution",
          "suspension",
          "resumption",
          "deletion",
          "batch-operations",
          "cluster-variables");

  /// What concerns all processes.
  private static final Set<String> ADMINISTRATION = Set.of("clock", "global-task-listeners");

  /// Who else there is concerns those alone who look after the cluster.
  private static final Set<String> IDENTITY = Set.of("users", "roles");

  private Rights() {}

  /// The role that a call needs, `null` if everybody may call it.
  ///
  /// @param path of its route, with names for what may stand there
  static Role needed(String method, String path) {
    if (!path.startsWith(API)) return null;
    List<String> pieces = List.of(path.substring(API.length()).split("/", -1));
    if (OPEN.contains(pieces.getFirst())) return null;
    boolean reads =
        method.equals("GET") || pieces.getLast().equals("search") || pieces.contains("statistics");
    if (IDENTITY.contains(pieces.getFirst())) return Role.ADMINISTER;
    if (reads) return Role.LOOK;
    if (ADMINISTRATION.contains(pieces.getFirst())) return Role.ADMINISTER;
    return pieces.stream().anyMatch(REPAIRS::contains) ? Role.OPERATE : Role.WORK;
  }
}
