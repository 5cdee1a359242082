package io.skep.cli.incident;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.IncidentGroup;
import io.skep.api.model.IncidentGroupPage;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Options that select incidents, the same for listing them and for changing them.
public final class IncidentSelection {
  /// The help text of `--group`.
  public static final String GROUP = "Filter by a group from 'skep incident groups'";

  private static final int PAGE = 1_000;

  @Mixin private ScopeFilter scope;

  @Option(
      names = "--error",
      paramLabel = "TEXT",
      description = "Filter by text in the error message")
  private @Nullable String error;

  @Option(names = "--group", paramLabel = "ID", description = GROUP)
  private @Nullable String group;

  /// Returns the filter of the API; empty if no option is given.
  ///
  /// @throws Problem if a value is empty, or there is no such group
  public ObjectNode read(Server server) {
    ObjectNode filter = scope.search("incidents").filter();
    if (error != null) filter.set("errorMessage", InstanceFilter.containing("--error", error));
    return inGroup(group, filter, server);
  }

  /// Narrows a filter to the incidents of a group, unless that is `null`.
  ///
  /// @throws Problem if none of the group's incidents matches the filter
  public static ObjectNode inGroup(@Nullable String id, ObjectNode filter, Server server) {
    if (id == null) return filter;
    IncidentGroup found = find(InstanceFilter.filled("--group", id), filter, server);
    return filter
        .put("processDefinitionId", found.processDefinitionId())
        .put("tenantId", found.tenantId())
        .put("elementId", found.elementId())
        .put("errorType", found.errorType())
        .put("errorCause", found.errorCause());
  }

  private static IncidentGroup find(String id, ObjectNode filter, Server server) {
    for (int from = 0; ; from += PAGE) {
      List<IncidentGroup> page = groups(filter, from, PAGE, server).items();
      for (IncidentGroup each : page) if (each.groupId().equals(id)) return each;
      if (page.size() < PAGE)
        throw new Problem(
            "No open incident%s is in the group '%s'. 'skep incident groups' lists the groups"
                .formatted(
                    filter.isEmpty() ? "" : " that matches the filter", Table.printable(id)));
    }
  }

  static IncidentGroupPage groups(ObjectNode filter, int from, int limit, Server server) {
    ObjectNode body = Json.object().set("filter", filter);
    body.putObject("page").put("from", from).put("limit", limit);
    return new IncidentGroupPage(server.post("/incidents/statistics/groups", body));
  }
}
