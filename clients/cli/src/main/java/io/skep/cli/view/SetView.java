package io.skep.cli.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.SavedView;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "set-view",
    description = "Renames, shares or changes a saved view. Everything that you do not name stays.")
public final class SetView implements Runnable {
  @Parameters(paramLabel = "VIEW", description = Views.ARGUMENT)
  private String keyOrName;

  @Option(names = "--name", paramLabel = "NAME", description = "New name")
  private @Nullable String name;

  @Option(
      names = "--page",
      paramLabel = "PAGE",
      description = "New address of the page, or its part after #/")
  private @Nullable String page;

  @Mixin private ViewOptions options;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    SavedView before = Views.find(keyOrName, server);
    // With the version that was read, a concurrent change is rejected instead of overwritten.
    ObjectNode body = before.json().deepCopy();
    body.retain("version", "name", "path", "query", "charts", "visibility", "tenantId", "groupIds");
    if (name != null) body.put("name", name);
    if (page != null) ViewOptions.setPage(page, body);
    options.applyTo(body);
    var view = new SavedView(server.put(Views.PATH + "/" + before.savedViewKey(), body));
    if (!output.tookJson(view))
      output.say("Saved view %s (%s)", view.savedViewKey(), Views.audience(view));
  }
}
