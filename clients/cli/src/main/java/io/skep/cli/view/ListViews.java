package io.skep.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.model.SavedView;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "list-views",
    description = "Lists your saved views and dashboards, and those that are shared with you.")
public final class ListViews implements Runnable {
  @Option(
      names = "--page",
      paramLabel = "PAGE",
      description = "Filter by page of the console, such as instances, tasks or dashboard")
  private @Nullable String page;

  @Option(names = "--all", description = "Include the views of other users, as an administrator")
  private boolean ofAllOwners;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    List<SavedView> views = Views.list(server, page, ofAllOwners);
    JsonNode answer = Json.object().set("items", Json.array(views));
    if (output.tookJson(answer)) return;
    var table = new Table("VIEW", "NAME", "PAGE", "OWNER", "VISIBILITY");
    for (SavedView view : views)
      table.row(view.savedViewKey(), view.name(), view.path(), view.owner(), Views.audience(view));
    output.table(table, "No saved views");
  }
}
