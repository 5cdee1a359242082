package io.skep.cli.batch;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints the result of a dry run as text.
final class DryRunReport {
  private static final int NAMED_INSTANCES = 3;

  private DryRunReport() {}

  static void ofInstance(JsonNode answer, Output output) {
    var table = new Table("WHAT", "WOULD BE", "AT", "DETAILS");
    for (JsonNode effect : answer.path("effects"))
      table.row(
          Output.words(effect, "subject"),
          Output.words(effect, "action"),
          place(effect),
          details(effect));
    if (!table.isEmpty()) output.table(table);
    if (answer.path("omittedEffects").asLong() > 0)
      output.say("and %s more", Output.text(answer, "omittedEffects"));
    for (JsonNode effect : answer.path("effects"))
      if (effect.has("errorMessage") && Output.text(effect, "action").equals("CREATED"))
        output.say(
            "Incident at %s: %s",
            Table.printable(place(effect)), Table.whole(Output.text(effect, "errorMessage")));
    if (answer.path("hasMoreSteps").asBoolean())
      output.say("More steps would follow, which were not tried.");
    output.say(
        "Instance %s would be %s. Nothing was changed.",
        Output.text(answer, "processInstanceKey"), Output.words(answer, "resultingState"));
  }

  static void ofBatch(JsonNode answer, Output output) {
    output.say(
        "Of %s instances %s would be changed: %s completed, %s terminated, %s with a new incident.",
        Output.text(answer, "selectedCount"),
        Output.text(answer, "acceptedCount"),
        Output.text(answer, "completedCount"),
        Output.text(answer, "terminatedCount"),
        Output.text(answer, "withNewIncidentsCount"));
    var table = new Table("WHAT", "WOULD BE", "COUNT");
    for (JsonNode effect : answer.path("effects"))
      table.row(
          Output.words(effect, "subject"),
          Output.words(effect, "action"),
          Output.text(effect, "count"));
    if (!table.isEmpty()) output.table(table);
    if (answer.path("incompleteCount").asLong() > 0)
      output.say(
          "In %s of them more would happen than is counted.",
          Output.text(answer, "incompleteCount"));
    for (JsonNode refusal : answer.path("refusals"))
      output.say(
          "%s refused, such as %s: %s",
          Output.text(refusal, "count"),
          some(refusal),
          Table.whole(Output.text(refusal, "message")));
    output.say("Nothing was changed.");
  }

  private static String some(JsonNode refusal) {
    var keys = new StringJoiner(", ");
    JsonNode all = refusal.path("processInstanceKeys");
    for (int i = 0; i < Math.min(all.size(), NAMED_INSTANCES); i++) keys.add(all.get(i).asText());
    return keys.toString();
  }

  private static String place(JsonNode effect) {
    String source = Output.text(effect, "sourceElementId");
    String id = Output.text(effect, "elementId");
    return source.isEmpty() || source.equals(id) ? id : source + " -> " + id;
  }

  private static String details(JsonNode effect) {
    return Stream.of("elementType", "jobType", "name", "correlationKey", "dueDate", "errorType")
        .map(field -> Output.text(effect, field))
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
