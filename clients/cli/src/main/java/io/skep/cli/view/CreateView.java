package io.skep.cli.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.SavedView;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "create-view",
    description = "Saves a page of the console with its filters as a view.")
public final class CreateView implements Runnable {
  @Parameters(index = "0", paramLabel = "NAME", description = "Up to 100 characters")
  private String name;

  @Parameters(
      index = "1",
      paramLabel = "PAGE",
      description = "Address of the page, or its part after #/, such as 'instances?process=order'")
  private String page;

  @Mixin private ViewOptions options;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode body = Json.object().put("name", name);
    ViewOptions.setPage(page, body);
    options.applyTo(body);
    var view = new SavedView(server.post(Views.PATH, body));
    if (!output.tookJson(view))
      output.say("Created view %s (%s)", view.savedViewKey(), Views.audience(view));
  }
}
