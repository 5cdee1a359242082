package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.RolloutStatus;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;

/// A process of a tenant, as requests and suggested commands name it.
record ProcessName(String id, String tenant) {
  static final String DEFAULT_TENANT = "<default>";

  /// The path of its rollout, with a query.
  ///
  /// @param rest empty, or beginning with `/`
  String path(String rest) {
    return "/rollouts/%s%s?tenantId=%s"
        .formatted(Endpoint.encoded(id), rest, Endpoint.encoded(tenant));
  }

  /// The path of its staging policy, with a query.
  String policyPath() {
    return "/staging-policies/%s?tenantId=%s"
        .formatted(Endpoint.encoded(id), Endpoint.encoded(tenant));
  }

  RolloutStatus status(Server server) {
    return new RolloutStatus(server.get(path("")));
  }

  /// The process definition key of a version.
  ///
  /// @throws Problem if there is no such version
  String keyOf(int version, Server server) {
    ProcessDefinition found =
        new Search("process-definitions")
            .matching(filter())
            .whereNumber("version", version)
            .first(server, ProcessDefinition::new);
    if (found == null) throw new Problem("Found no version %d of %s".formatted(version, id));
    return found.processDefinitionKey();
  }

  /// A new filter for its versions or instances.
  ObjectNode filter() {
    return Json.object().put("processDefinitionId", id).put("tenantId", tenant);
  }

  /// A command line for the user to copy.
  ///
  /// @param words those before the process ID
  /// @param options those after it; empty for none
  String command(String words, String options) {
    String line = "skep %s %s %s".formatted(words, id, options).strip();
    return tenant.equals(DEFAULT_TENANT) ? line : line + " --tenant " + tenant;
  }
}
