package io.skep.cli.note;

import io.skep.api.Json;
import io.skep.api.model.AddedNote;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "add-note",
    description = "Adds a note to an instance, an unresolved incident or an open user task.")
public final class AddNote implements Runnable {
  @Parameters(index = "0", paramLabel = "KEY", description = NoteOwner.KEY)
  private String key;

  @Parameters(index = "1", paramLabel = "TEXT", description = "Up to 2,000 characters")
  private String text;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    String path = NoteOwner.find(key, server).addPath();
    var added = new AddedNote(server.post(path, Json.object().put("text", text)));
    if (!output.tookJson(added)) output.say("Added note %s", added.noteKey());
  }
}
