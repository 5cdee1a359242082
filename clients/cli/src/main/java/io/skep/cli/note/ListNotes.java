package io.skep.cli.note;

import io.skep.api.model.NotePage;
import io.skep.cli.connection.ElementLabels;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "list-notes",
    description = {
      "Lists the notes of an instance, an incident or a user task, oldest first.",
      "Those of an instance include the notes of its incidents and tasks, and the reason for its cancellation."
    })
public final class ListNotes implements Runnable {
  @Parameters(index = "0", paramLabel = "KEY", description = NoteOwner.KEY)
  private String key;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var page = NoteOwner.find(key, server).search().limit(NoteTable.ALL).ask(server, NotePage::new);
    UnaryOperator<String> label =
        page.items().isEmpty()
            ? id -> id
            : new ElementLabels(server, output)
                .ofInstance(page.items().getFirst().processInstanceKey());
    output.page(page, page.page(), NoteTable.of(page.items(), label), "No notes");
  }
}
