package io.skep.cli.definition;

import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ProcessDefinition;
import io.skep.cli.connection.RunningInstances;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Map;

/// The versions of one process in one tenant.
///
/// @param all oldest first, including deleted ones that the history still has
/// @param running the numbers of running instances, by process definition key
record ProcessVersions(List<ProcessDefinition> all, Map<String, Long> running) {

  /// @throws Problem if the caller can read no version
  static ProcessVersions read(String process, String tenant, Server server) {
    var search =
        new Search("process-definitions")
            .matching(Json.object().put("processDefinitionId", process).put("tenantId", tenant));
    List<ProcessDefinition> all =
        search.sorted("version", "ASC").all(server, ProcessDefinition::new);
    if (all.isEmpty())
      throw new Problem(
          "The process '%s' is not deployed in the tenant %s. 'skep process list' lists the processes"
              .formatted(Table.printable(process), Table.printable(tenant)));
    return new ProcessVersions(all, RunningInstances.byVersion(search.filter(), server));
  }

  long runningIn(ProcessDefinition version) {
    return running.getOrDefault(version.processDefinitionKey(), 0L);
  }

  /// Prints some of the versions, newest first.
  void print(List<ProcessDefinition> versions, Server server, Output output) {
    List<ProcessDefinition> rows = versions.reversed();
    var table = new Table("VERSION", "KEY", "FILE", "RUNNING");
    for (ProcessDefinition each : rows)
      table.row(each.version(), each.processDefinitionKey(), each.resourceName(), runningIn(each));
    table.optionalColumn("TAG", rows.stream().map(ProcessDefinition::versionTag).toList());
    table.optionalColumn("STATE", Processes.states(rows, /* mayBeWithheld */ true, server));
    output.table(table);
  }
}
