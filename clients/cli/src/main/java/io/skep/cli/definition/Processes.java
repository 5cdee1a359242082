package io.skep.cli.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "processes",
    description = "Lists the processes that are deployed, in their newest version.")
public final class Processes implements Runnable {
  @Option(names = "--all-versions", description = "Older versions, too")
  private boolean allVersions;

  @Option(names = "--limit", paramLabel = "N", description = "How many at most: 50")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var search =
        new Search("process-definitions").sorted("processDefinitionId", "ASC").limit(limit);
    if (!allVersions) search.where("isLatestVersion", true);
    JsonNode answer = search.ask(server);
    var table = new Table("PROCESS", "VERSION", "NAME", "FILE", "KEY");
    Output.fill(
        table,
        answer,
        List.of("processDefinitionId", "version", "name", "resourceName", "processDefinitionKey"));
    output.page(answer, table, "Nothing is deployed: skep deploy FILE");
  }
}
