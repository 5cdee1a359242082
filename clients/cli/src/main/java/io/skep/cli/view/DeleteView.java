package io.skep.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.SavedView;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "delete-view", description = "Deletes a saved view or dashboard.")
public final class DeleteView implements Runnable {
  @Parameters(paramLabel = "VIEW", description = Views.ARGUMENT)
  private String keyOrName;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    SavedView view = Views.find(keyOrName, server);
    JsonNode answer =
        server.delete(Views.PATH + "/" + view.savedViewKey() + "?version=" + view.version());
    if (!output.tookJson(answer)) output.say("Deleted view %s", view.savedViewKey());
  }
}
