package io.skep.mover.camunda8.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes the records of partition 1 as Zeebe's Elasticsearch exporter has them. Values have the
/// fields of the protocol of 8.2, unless a test adds some. JSON has ' for ".
final class ZeebeLog {
  static final long KEYS = 1L << 51;
  static final long DEFINITION = KEYS + 1;
  static final long BEGIN_MS = 1_700_000_000_000L;

  final List<ObjectNode> records = new ArrayList<>();
  private final String version;
  private final Map<String, Long> sequences = new HashMap<>();
  private final Map<Long, String> elements = new HashMap<>();
  private long lastKey = DEFINITION;
  private long command = 1;
  private long instance;

  ZeebeLog(String version) {
    this.version = version;
  }

  static ObjectNode json(String text) {
    try {
      return (ObjectNode) Json.MAPPER.readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  static String bpmn(String content) {
    return """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
          <process id="order" isExecutable="true">%s</process>
        </definitions>
        """
        .formatted(content);
  }

  long key() {
    return ++lastKey;
  }

  /// What follows is caused by another command.
  void nextCommand() {
    command = records.size();
  }

  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the class path.
  ObjectNode add(String type, String intent, long key, String value, Object... arguments) {
    int position = records.size() + 1;
    ObjectNode record = Json.object().put("partitionId", 1).put("position", position);
    record
        .put("sourceRecordPosition", command)
        .put("key", key)
        .put("timestamp", BEGIN_MS + position);
    record.put("recordType", "EVENT").put("valueType", type).put("intent", intent);
    record
        .put("brokerVersion", version)
        .put("sequence", KEYS + sequences.merge(type, 1L, Long::sum));
    records.add(record.set("value", json(value.formatted(arguments))));
    return record.withObjectProperty("value");
  }

  /// A record of the instance that was begun last.
  ObjectNode part(String type, String intent, long key, long element, String value) {
    return add(type, intent, key, "%s", value)
        .put("processInstanceKey", instance)
        .put("elementInstanceKey", element);
  }

  void deploy(long key, int processVersion, String content) {
    nextCommand();
    add("PROCESS", "CREATED", key, "{'bpmnProcessId':'order','resourceName':'order.bpmn'}")
        .put("processDefinitionKey", key)
        .put("version", processVersion)
        .put("resource", Base64.getEncoder().encodeToString(bpmn(content).getBytes(UTF_8)));
  }

  long begin() {
    instance = lastKey + 1;
    return enter("order", "PROCESS", -1);
  }

  long enter(String id, String type, long scope) {
    long key = key();
    elements.put(key, value(id, type, scope));
    step(key, "ACTIVATING", "ACTIVATED");
    return key;
  }

  private String value(String id, String type, long scope) {
    return "{'bpmnProcessId':'order','version':1,'processDefinitionKey':%d,'processInstanceKey':%d,'elementId':'%s','bpmnElementType':'%s','flowScopeKey':%d,'parentProcessInstanceKey':-1,'parentElementInstanceKey':-1}"
        .formatted(DEFINITION, instance, id, type, scope);
  }

  /// Returns the value of the last record.
  ObjectNode step(long key, String... intents) {
    ObjectNode last = null;
    for (String intent : intents)
      last = add("PROCESS_INSTANCE", "ELEMENT_" + intent, key, "%s", elements.get(key));
    return last;
  }

  void leave(long key) {
    step(key, "COMPLETING", "COMPLETED");
  }

  void take(String flowId, long scope) {
    add(
        "PROCESS_INSTANCE",
        "SEQUENCE_FLOW_TAKEN",
        key(),
        "%s",
        value(flowId, "SEQUENCE_FLOW", scope));
  }

  void variable(String intent, long scope, String name, String value) {
    add("VARIABLE", intent, key(), "{'scopeKey':%d,'processInstanceKey':%d}", scope, instance)
        .put("name", name)
        .put("value", value);
  }

  /// A service task with its job, whose key is the next.
  long task(String id, long scope) {
    long key = enter(id, "SERVICE_TASK", scope);
    job("CREATED", key(), key);
    return key;
  }

  ObjectNode job(String intent, long key, long element) {
    return part(
        "JOB",
        intent,
        key,
        element,
        "{'type':'work','retries':3,'recurringTime':-1,'customHeaders':{}}");
  }
}
