package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.camunda8.draft.Visit;
import io.skep.mover.camunda8.records.Spool.Entry;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Takes records in any order, and sorts each to the instances and messages that it is about.
final class Intake implements Consumer<JsonNode>, AutoCloseable {
  /// In place of a partition, so that it comes first: the owner has ended.
  static final int END_MARK = 0;

  /// Added to the value of a multi-instance body whose broker does not keep its input collection.
  static final String READS_AGAIN = "readsAgain";

  private static final Pattern BEFORE_8_8 = Pattern.compile("([01]\\.|8\\.[0-7]\\.).*");
  private static final int STATUS_EVERY = 10_000;

  /// Large, and of no use here.
  private static final List<String> UNUSED =
      List.of("elementInstancePath", "processDefinitionPath", "callingElementPath", "result");

  final Sorter instances;
  final Sorter messages;
  final Coverage coverage = new Coverage();
  final ExportedTypes types = new ExportedTypes();
  final DeployedRecords deployed = new DeployedRecords();

  /// The record of an input collection names only its body.
  private final Sorter bodies;

  private final Consumer<String> status;
  private long count;
  private long lastTimeMs;

  Intake(Path directory, int runBytes, Consumer<String> status) {
    instances = new Sorter(directory, runBytes);
    messages = new Sorter(directory, runBytes / 4);
    bodies = new Sorter(directory, runBytes / 4);
    this.status = status;
  }

  /// Of the newest record, in epoch milliseconds.
  long lastTimeMs() {
    return lastTimeMs;
  }

  @Override
  public void accept(JsonNode record) {
    if (++count % STATUS_EVERY == 0) status.accept("Reading records: " + count);
    Event event = Event.of(record);
    coverage.see(event, record.path("sequence").asLong());
    boolean isEvent = record.path("recordType").asText().equals("EVENT");
    String brokerVersion = record.path("brokerVersion").asText();
    types.see(event, isEvent, brokerVersion);
    if (!isEvent || !(event.value() instanceof ObjectNode value)) return;
    lastTimeMs = Math.max(lastTimeMs, event.timeMs());
    value.remove(UNUSED);
    long instanceKey = event.number("processInstanceKey");
    if (instanceKey > 0) coverage.named(Event.partitionOf(instanceKey));
    switch (event.type()) {
      case "PROCESS_INSTANCE" -> step(event, value, brokerVersion);
      case "JOB", "PROCESS_INSTANCE_CREATION" -> {
        value.remove("variables");
        add(instances, instanceKey, event);
      }
      case "VARIABLE",
          "USER_TASK",
          "TIMER",
          "INCIDENT",
          "SIGNAL_SUBSCRIPTION",
          "PROCESS_INSTANCE_BUSINESS_ID",
          "PROCESS_INSTANCE_MIGRATION" ->
          add(instances, instanceKey, event);
      case "PROCESS_EVENT" -> {
        if (event.intent().equals("TRIGGERING")) add(instances, instanceKey, event);
      }
      case "MULTI_INSTANCE" -> add(bodies, event.key(), event);
      case "MESSAGE" -> add(messages, event.key(), event);
      case "MESSAGE_START_EVENT_SUBSCRIPTION" -> {
        if (event.intent().equals("CORRELATED")) add(instances, instanceKey, event);
        correlation(event, value);
      }
      case "PROCESS_MESSAGE_SUBSCRIPTION" -> {
        correlation(event, value);
        add(instances, instanceKey, event);
      }
      case "MESSAGE_SUBSCRIPTION" -> correlation(event, value);
      default -> deployed.add(event);
    }
  }

  private void step(Event event, ObjectNode value, String brokerVersion) {
    long instanceKey = event.number("processInstanceKey");
    if (event.text("bpmnElementType").equals(Visit.BODY)) {
      // Skep calls itself 8.6, but names the root as Zeebe does from 8.9 on.
      if (BEFORE_8_8.matcher(brokerVersion).matches()
          && event.number("rootProcessInstanceKey") <= 0) value.put(READS_AGAIN, true);
      else if (event.intent().equals("ELEMENT_ACTIVATING")) add(bodies, event.key(), event);
    }
    add(instances, instanceKey, event);
    if (!event.isOfProcess()) return;
    if (event.endsElement()) instances.add(new Entry(instanceKey, END_MARK, 0, new byte[0]));
    // The caller's own records do not name whom it has called.
    if (event.endsElement() || event.intent().equals("ELEMENT_ACTIVATING"))
      add(instances, event.number("parentProcessInstanceKey"), event);
  }

  private void correlation(Event event, ObjectNode value) {
    value.remove("variables");
    long messageKey = event.number("messageKey");
    if (messageKey > 0) coverage.named(Event.partitionOf(messageKey));
    if (event.intent().startsWith("CORRELAT") || event.intent().equals("REJECTED"))
      add(messages, messageKey, event);
  }

  private static void add(Sorter to, long owner, Event event) {
    if (owner > 0) to.add(new Entry(owner, event.partition(), event.position(), event.toBytes()));
  }

  /// All records have been taken.
  void finish() {
    coverage.finish();
    bodies.finish();
    for (Entry first = bodies.peek(); first != null; first = bodies.peek()) {
      long instanceKey = -1;
      for (Entry at = bodies.take(first.owner()); at != null; at = bodies.take(first.owner())) {
        Event event = Event.fromBytes(at.content());
        if (event.type().equals("MULTI_INSTANCE")) add(instances, instanceKey, event);
        else instanceKey = event.number("processInstanceKey");
      }
    }
    instances.finish();
    messages.finish();
  }

  @Override
  public void close() {
    instances.close();
    messages.close();
    bodies.close();
  }
}
