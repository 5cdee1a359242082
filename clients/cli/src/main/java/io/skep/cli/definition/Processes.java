package io.skep.cli.definition;

import io.skep.api.Search;
import io.skep.api.model.ProcessDefinitionPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "processes", description = "Lists the latest version of each deployed process.")
public final class Processes implements Runnable {
  @Option(names = "--all-versions", description = "Include older versions")
  private boolean allVersions;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var search =
        new Search("process-definitions").sorted("processDefinitionId", "ASC").limit(limit);
    if (!allVersions) search.where("isLatestVersion", true);
    var answer = search.ask(server, ProcessDefinitionPage::new);
    var table = new Table("PROCESS", "VERSION", "NAME", "FILE", "KEY");
    for (var item : answer.items())
      table.row(
          item.processDefinitionId(),
          item.version(),
          item.name(),
          item.resourceName(),
          item.processDefinitionKey());
    output.page(answer, answer.page(), table, "Nothing is deployed. Run 'skep deploy FILE'");
  }
}
