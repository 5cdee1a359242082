package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "messages",
    description = "Lists published messages, the newest first, or tells why one met nobody.")
public final class Messages implements Runnable {
  enum State {
    KEPT,
    CORRELATED,
    EXPIRED
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Only those of this name; 'order*' for all that begin like that")
  private @Nullable String name;

  @Option(names = "--key", paramLabel = "KEY", description = "Only those with this correlation key")
  private @Nullable String correlationKey;

  @Option(names = "--state", paramLabel = "STATE", description = "${COMPLETION-CANDIDATES}")
  private @Nullable State state;

  @Option(names = "--subscriptions", description = "Lists what instances wait for instead")
  private boolean subscriptions;

  @Option(
      names = "--why",
      paramLabel = "MESSAGE",
      description = "Tells which instances have had the message of this key, or why none has")
  private @Nullable Long why;

  @Option(names = "--limit", paramLabel = "N", description = "How many at most: 50")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (why != null && (name != null || correlationKey != null || state != null || subscriptions))
      throw new Problem.Misuse(
          "Expected --why without a filter, but there is one: it names one message");
    if (subscriptions && state != null)
      throw new Problem.Misuse(
          "Expected --state or --subscriptions, but there are both: only messages have these states");
    if (why != null) explain(server.get("/messages/" + why + "/diagnosis"));
    else if (subscriptions) listSubscriptions();
    else listMessages();
  }

  private void listMessages() {
    JsonNode answer =
        new Search("messages")
            .where("name", name)
            .where("correlationKey", correlationKey)
            .where("state", state == null ? null : state.name())
            .newestFirst("publishDate")
            .limit(limit)
            .ask(server);
    var table =
        new Table("MESSAGE", "NAME", "CORRELATION KEY", "ID", "STATE", "PUBLISHED", "KEPT UNTIL");
    Output.fill(
        table,
        answer,
        List.of(
            "messageKey",
            "name",
            "correlationKey",
            "messageId",
            "state",
            "publishDate",
            "deadline"));
    output.page(answer, table, "There are no such messages");
  }

  private void listSubscriptions() {
    JsonNode answer =
        new Search("message-subscriptions")
            .where("messageName", name)
            .where("correlationKey", correlationKey)
            .where("isOpen", true)
            .newestFirst("lastUpdatedDate")
            .limit(limit)
            .ask(server);
    var table = new Table("NAME", "CORRELATION KEY", "PROCESS", "ELEMENT", "INSTANCE", "SINCE");
    Output.fill(
        table,
        answer,
        List.of(
            "messageName",
            "correlationKey",
            "processDefinitionId",
            "elementId",
            "processInstanceKey",
            "lastUpdatedDate"));
    output.page(answer, table, "No instance waits for such a message");
  }

  private void explain(JsonNode answer) {
    if (output.tookJson(answer)) return;
    JsonNode message = answer.path("message");
    output.say(
        "Message '%s' with correlation key '%s', published %s: %s",
        message.path("name").asText(),
        message.path("correlationKey").asText(),
        Output.text(message, "publishDate"),
        Output.text(message, "state"));
    for (JsonNode each : answer.path("correlations")) output.say("Went to %s", place(each));
    if (message.path("state").asText().equals("CORRELATED")) return;
    JsonNode nearest = answer.path("nearest");
    if (!nearest.isObject()) {
      output.say("No subscription or start event has a similar name or this correlation key");
      return;
    }
    output.say("Nearest is %s", place(nearest));
    for (JsonNode difference : nearest.path("differences"))
      output.say("  %s", difference.path("text").asText());
  }

  private static String place(JsonNode item) {
    String element =
        "'%s' of '%s'"
            .formatted(Output.text(item, "elementId"), Output.text(item, "processDefinitionId"));
    String instance = Output.text(item, "processInstanceKey");
    return instance.isEmpty() ? "the start event " + element : element + " in instance " + instance;
  }
}
