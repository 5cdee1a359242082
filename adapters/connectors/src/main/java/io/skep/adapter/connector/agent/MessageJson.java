package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.Original;
import io.skep.adapter.connector.agent.Message.Status;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.ToolResult;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.Usage;
import io.skep.adapter.connector.agent.Message.User;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import java.util.ArrayList;
import java.util.List;

/// The stored form of messages. It is a data format: see `docs/internals/formats.md` before you
/// change it. The console reads it too.
final class MessageJson {
  private MessageJson() {}

  static ArrayNode write(List<Message> messages) {
    ArrayNode all = Trees.MAPPER.createArrayNode();
    for (Message message : messages) {
      ObjectNode json = all.addObject();
      switch (message) {
        case User user -> {
          json.put("role", user.isEvent() ? "event" : "user").put("text", user.text());
          putDocuments(json, user.documents());
        }
        case Assistant response -> write(response, json);
        case ToolResults(var results) -> {
          ArrayNode items = json.put("role", "tool").putArray("results");
          for (ToolResult result : results) {
            ObjectNode item = items.addObject().put("id", result.id()).put("name", result.name());
            item.put("status", result.status().name()).put("text", result.text());
            putDocuments(item, result.documents());
          }
        }
      }
    }
    return all;
  }

  private static void write(Assistant response, ObjectNode json) {
    json.put("role", "assistant")
        .put("text", response.text())
        .put("model", response.model())
        .put("finishReason", response.finishReason())
        .put("inputTokens", response.usage().inputTokens())
        .put("outputTokens", response.usage().outputTokens());
    if (!response.reasoning().isEmpty()) json.put("reasoning", response.reasoning());
    Original original = response.original();
    if (!original.blocks().isEmpty())
      json.put("blocks", original.blocks()).put("history", original.history());
    for (ToolCall call : response.toolCalls()) {
      ObjectNode item = json.withArrayProperty("toolCalls").addObject();
      item.put("id", call.id()).put("name", call.name()).put("arguments", call.arguments());
      if (!call.refusal().isEmpty()) item.put("refusal", call.refusal());
    }
  }

  private static void putDocuments(ObjectNode json, List<JsonNode> documents) {
    if (!documents.isEmpty()) json.putArray("documents").addAll(documents);
  }

  /// Reads the member `messages`. Unknown members are ignored.
  ///
  /// @throws InputException if it is not what [#write] writes
  static List<Message> read(Input holder) {
    if (!holder.value("messages").isArray()) throw holder.wrong("messages", "a list");
    var messages = new ArrayList<Message>();
    for (Input json : items(holder, "messages")) {
      String role = json.choice("role", "", "user", "event", "assistant", "tool");
      messages.add(
          switch (role) {
            case "assistant" -> response(json);
            case "tool" ->
                new ToolResults(items(json, "results").stream().map(MessageJson::result).toList());
            default -> new User(json.text("text"), documents(json), role.equals("event"));
          });
    }
    return messages;
  }

  private static Assistant response(Input json) {
    return new Assistant(
        json.text("text"),
        items(json, "toolCalls").stream().map(MessageJson::call).toList(),
        json.text("model"),
        json.text("finishReason"),
        new Usage(json.value("inputTokens").asLong(), json.value("outputTokens").asLong()),
        json.text("reasoning"),
        new Original(json.text("blocks"), json.text("history")));
  }

  private static ToolCall call(Input json) {
    return new ToolCall(
        json.required("id"), json.text("name"), json.text("arguments"), json.text("refusal"));
  }

  private static ToolResult result(Input json) {
    var status = Status.valueOf(json.choice("status", "", "COMPLETED", "REFUSED", "CANCELED"));
    return new ToolResult(
        json.required("id"), json.text("name"), status, json.text("text"), documents(json));
  }

  private static List<JsonNode> documents(Input json) {
    return items(json, "documents").stream().<JsonNode>map(Input::fields).toList();
  }

  /// The contexts in a list; none if it is not set.
  ///
  /// @throws InputException if it is anything else
  static List<Input> items(Input input, String name) {
    var items = new ArrayList<Input>();
    if (!input.has(name)) return items;
    if (!input.value(name).isArray()) throw input.wrong(name, "a list of contexts");
    for (JsonNode item : input.value(name)) {
      if (!(item instanceof ObjectNode fields)) throw input.wrong(name, "a list of contexts");
      items.add(new Input("%s%s[%d].".formatted(input.path(), name, items.size() + 1), fields));
    }
    return items;
  }
}
