package io.skep.cli.note;

import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "delete-note",
    description = {
      "Deletes a note of an instance.",
      "With the key of a user task, you can delete only your own notes."
    })
public final class DeleteNote implements Runnable {
  @Parameters(index = "0", paramLabel = "KEY", description = NoteOwner.KEY)
  private String key;

  @Parameters(
      index = "1",
      paramLabel = "NOTE",
      description = "Key of the note, from 'skep note list KEY'")
  private long noteKey;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer = server.delete(NoteOwner.find(key, server).deletePath() + "/" + noteKey);
    if (!output.tookJson(answer)) output.say("Deleted note %d", noteKey);
  }
}
