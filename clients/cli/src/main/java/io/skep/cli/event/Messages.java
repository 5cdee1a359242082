package io.skep.cli.event;

import io.skep.api.Search;
import io.skep.api.model.MessageDiagnosis;
import io.skep.api.model.MessagePage;
import io.skep.api.model.MessageSubscriptionPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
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
    if (why != null) explain(new MessageDiagnosis(server.get("/messages/" + why + "/diagnosis")));
    else if (subscriptions) listSubscriptions();
    else listMessages();
  }

  private void listMessages() {
    var answer =
        new Search("messages")
            .where("name", name)
            .where("correlationKey", correlationKey)
            .where("state", state == null ? null : state.name())
            .newestFirst("publishDate")
            .limit(limit)
            .ask(server, MessagePage::new);
    var table =
        new Table("MESSAGE", "NAME", "CORRELATION KEY", "ID", "STATE", "PUBLISHED", "KEPT UNTIL");
    for (var item : answer.items())
      table.row(
          item.messageKey(),
          item.name(),
          item.correlationKey(),
          item.messageId(),
          item.state(),
          item.publishDate(),
          item.deadline());
    output.page(answer, answer.page(), table, "There are no such messages");
  }

  private void listSubscriptions() {
    var answer =
        new Search("message-subscriptions")
            .where("messageName", name)
            .where("correlationKey", correlationKey)
            .where("isOpen", true)
            .newestFirst("lastUpdatedDate")
            .limit(limit)
            .ask(server, MessageSubscriptionPage::new);
    var table = new Table("NAME", "CORRELATION KEY", "PROCESS", "ELEMENT", "INSTANCE", "SINCE");
    for (var item : answer.items())
      table.row(
          item.messageName(),
          item.correlationKey(),
          item.processDefinitionId(),
          item.elementId(),
          item.processInstanceKey(),
          item.lastUpdatedDate());
    output.page(answer, answer.page(), table, "No instance waits for such a message");
  }

  private void explain(MessageDiagnosis answer) {
    if (output.tookJson(answer)) return;
    var message = answer.message();
    output.say(
        "Message '%s' with correlation key '%s', published %s: %s",
        message.name(),
        message.correlationKey(),
        Output.text(message.publishDate()),
        message.state());
    for (var each : answer.correlations())
      sayPlace("Went to", each.elementId(), each.processDefinitionId(), each.processInstanceKey());
    if (message.state().equals("CORRELATED")) return;
    var nearest = answer.nearest();
    if (!answer.hasNearest()) {
      output.say("No subscription or start event has a similar name or this correlation key");
      return;
    }
    sayPlace(
        "Nearest is",
        nearest.elementId(),
        nearest.processDefinitionId(),
        nearest.processInstanceKey());
    for (var difference : nearest.differences()) output.say("  %s", difference.text());
  }

  private void sayPlace(String lead, String element, String process, String instance) {
    if (instance.isEmpty()) output.say("%s the start event '%s' of '%s'", lead, element, process);
    else output.say("%s '%s' of '%s' in instance %s", lead, element, process, instance);
  }
}
