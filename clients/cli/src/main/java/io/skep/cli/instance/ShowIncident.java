package io.skep.cli.instance;

import io.skep.api.model.Incident;
import io.skep.api.model.Note;
import io.skep.cli.connection.Server;
import io.skep.cli.note.NoteTable;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "show-incident",
    description = "Shows an incident with its whole message, its cause and its notes.")
public final class ShowIncident implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Incident key")
  private long key;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var incident = new Incident(server.get("/incidents/" + key));
    if (output.tookJson(incident)) return;
    boolean isOpen = incident.state().equals("ACTIVE");
    var explained = ExplanationText.ofIncident(server, incident, isOpen);
    output.say(
        "%s at %s: %s, raised %s",
        incident.errorType(),
        explained.elementName(),
        isOpen ? "open" : Output.words(incident.state()),
        Output.time(incident.creationTime()));
    output.say(
        "Instance %s of %s%s",
        incident.processInstanceKey(),
        Table.whole(incident.processDefinitionId()),
        incident.hasJobKey() ? ", job " + incident.jobKey() : "");
    output.lines(2, incident.errorMessage());
    explained.lines().forEach(line -> output.say("%s", line));
    List<Note> notes =
        NoteTable.read(Long.parseLong(incident.processInstanceKey()), server).stream()
            .filter(note -> note.incidentKey().equals(incident.incidentKey()))
            .toList();
    if (notes.isEmpty()) return;
    output.say("");
    output.table(NoteTable.of(notes, _ -> explained.elementName()));
  }
}
