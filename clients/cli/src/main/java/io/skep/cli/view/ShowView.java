package io.skep.cli.view;

import io.skep.api.model.SavedView;
import io.skep.api.model.SavedViewChart;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "show-view",
    description = "Shows a saved view or dashboard, with the address that opens it in the console.")
public final class ShowView implements Runnable {
  @Parameters(paramLabel = "VIEW", description = Views.ARGUMENT)
  private String keyOrName;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    SavedView view = Views.find(keyOrName, server);
    if (output.tookJson(view)) return;
    output.say("View %s: %s", view.savedViewKey(), view.name());
    if (view.hasOwner()) output.say("Owner: %s", view.owner());
    output.say("Visibility: %s", Views.audience(view));
    output.say("Address: %s", Views.address(view, server));
    var charts = new Table("CHART", "TYPE", "QUERY");
    for (SavedViewChart chart : view.charts())
      charts.wholeRow(chart.title(), chart.type(), chart.query());
    if (!charts.isEmpty()) output.table(charts);
  }
}
