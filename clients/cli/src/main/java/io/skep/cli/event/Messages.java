package io.skep.cli.event;

import io.skep.api.model.MessageDiagnosis;
import io.skep.api.model.MessagePage;
import io.skep.api.model.MessageSubscriptionPage;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.connection.ElementLabels;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "messages",
    description = "Lists published messages, newest first, or explains why one was not correlated.")
public final class Messages implements Runnable {
  enum State {
    BUFFERED,
    KEPT,
    CORRELATED,
    EXPIRED;

    String apiName() {
      return this == BUFFERED ? "KEPT" : name();
    }
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Filter by message name; 'order*' matches a prefix")
  private @Nullable String name;

  @Option(
      names = {"--key", "--correlation-key"},
      paramLabel = "KEY",
      description = "Filter by correlation key")
  private @Nullable String correlationKey;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Filter by state: BUFFERED (or KEPT), CORRELATED or EXPIRED")
  private @Nullable State state;

  @Option(names = "--subscriptions", description = "List open subscriptions instead of messages")
  private boolean subscriptions;

  @Option(
      names = "--why",
      paramLabel = "MESSAGE",
      description = "Key of the message whose correlation to explain")
  private @Nullable Long why;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private ScopeFilter scope;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (why != null) explain(new MessageDiagnosis(server.get("/messages/" + why + "/diagnosis")));
    else if (subscriptions) listSubscriptions();
    else listMessages();
  }

  private void listMessages() {
    var answer =
        scope
            .search("messages")
            .where("name", name)
            .where("correlationKey", correlationKey)
            .where("state", state == null ? null : state.apiName())
            .newestFirst("publishDate")
            .limit(limit)
            .ask(server, MessagePage::new);
    var table =
        new Table(
            "MESSAGE", "NAME", "CORRELATION KEY", "ID", "STATE", "PUBLISHED", "BUFFERED UNTIL");
    for (var item : answer.items())
      table.row(
          item.messageKey(),
          item.name(),
          item.correlationKey(),
          item.messageId(),
          stateText(item.state()),
          Output.time(item.publishDate()),
          Output.time(item.deadline()));
    output.page(answer, answer.page(), table, "No matching messages");
  }

  private void listSubscriptions() {
    var answer =
        scope
            .search("message-subscriptions")
            .where("messageName", name)
            .where("correlationKey", correlationKey)
            .where("isOpen", true)
            .newestFirst("lastUpdatedDate")
            .limit(limit)
            .ask(server, MessageSubscriptionPage::new);
    var elements = new ElementLabels(server, output);
    var table = new Table("NAME", "CORRELATION KEY", "PROCESS", "ELEMENT", "INSTANCE", "SINCE");
    for (var item : answer.items())
      table.row(
          item.messageName(),
          item.correlationKey(),
          item.processDefinitionId(),
          elements.of(item.processDefinitionKey(), item.elementId()),
          item.processInstanceKey(),
          Output.time(item.lastUpdatedDate()));
    output.page(answer, answer.page(), table, "No matching subscriptions");
  }

  private void explain(MessageDiagnosis answer) {
    if (output.tookJson(answer)) return;
    var message = answer.message();
    output.say(
        "Message '%s' with correlation key '%s', published %s: %s",
        message.name(),
        message.correlationKey(),
        Output.time(message.publishDate()),
        stateText(message.state()));
    for (var each : answer.correlations())
      sayPlace(
          "Correlated to", each.elementId(), each.processDefinitionId(), each.processInstanceKey());
    if (message.state().equals("CORRELATED")) return;
    var nearest = answer.nearest();
    if (!answer.hasNearest()) {
      output.say("No subscription or start event has a similar name or this correlation key");
      return;
    }
    sayPlace(
        "The closest match is",
        nearest.elementId(),
        nearest.processDefinitionId(),
        nearest.processInstanceKey());
    for (var difference : nearest.differences()) output.say("  %s", difference.text());
  }

  private static String stateText(String apiName) {
    return apiName.equals("KEPT") ? "BUFFERED" : apiName;
  }

  private void sayPlace(String lead, String element, String process, String instance) {
    if (instance.isEmpty()) output.say("%s the start event '%s' of '%s'", lead, element, process);
    else output.say("%s '%s' of '%s' in instance %s", lead, element, process, instance);
  }
}
