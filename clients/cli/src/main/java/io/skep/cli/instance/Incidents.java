package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "incidents", description = "Lists what went wrong and waits for a repair.")
public final class Incidents implements Runnable {
  @Option(names = "--process", paramLabel = "ID", description = "Only those of this process")
  private @Nullable String process;

  @Option(names = "--instance", paramLabel = "KEY", description = "Only those of this instance")
  private @Nullable String instance;

  @Option(names = "--all", description = "Those that are resolved, too")
  private boolean all;

  @Option(names = "--limit", paramLabel = "N", description = "How many at most: 50")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode answer =
        new Search("incidents")
            .where("processDefinitionId", process)
            .where("processInstanceKey", instance)
            .where("state", all ? null : "ACTIVE")
            .newestFirst("creationTime")
            .limit(limit)
            .ask(server);
    var table = new Table("KEY", "TYPE", "PROCESS", "ELEMENT", "INSTANCE", "SINCE", "MESSAGE");
    Output.fill(
        table,
        answer,
        List.of(
            "incidentKey",
            "errorType",
            "processDefinitionId",
            "elementId",
            "processInstanceKey",
            "creationTime",
            "errorMessage"));
    output.page(answer, table, "There are no incidents");
  }
}
