package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.adapter.connector.agent.Message.Status;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.ToolResult;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.User;
import io.skep.adapter.connector.job.Input;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What tools and event sub-processes have added to `toolCallResults`. An entry without an id is
/// the result of an event.
final class CollectedResults {
  private static final String NO_RESULT = "The tool ran successfully, and returned no result.";
  private static final String CANCELED = "The tool call was canceled before it had a result.";

  private final Map<String, JsonNode> byId = new HashMap<>();
  private final List<JsonNode> events = new ArrayList<>();

  /// Reads the member `toolCallResults`.
  ///
  /// @throws InputException if it is set, but not to a list of contexts
  CollectedResults(Input holder) {
    JsonNode outerTool = holder.value("toolCall").path("_meta").path("name");
    for (Input entry : MessageJson.items(holder, "toolCallResults")) {
      // Inside a tool of another agent, an event sub-process sees that agent's call.
      boolean isOuter = entry.has("name") && entry.value("name").equals(outerTool);
      if (entry.has("id") && !isOuter) byId.putIfAbsent(entry.text("id"), entry.value("content"));
      else events.add(entry.value("content"));
    }
  }

  boolean hasToolResults() {
    return !byId.isEmpty();
  }

  boolean hasAll(List<String> callIds) {
    return byId.keySet().containsAll(callIds);
  }

  /// The result of a call; a missing node if it has none.
  JsonNode of(String callId) {
    return byId.getOrDefault(callId, MissingNode.getInstance());
  }

  boolean hasEvents() {
    return !events.isEmpty();
  }

  /// The calls that were activated and have no result yet.
  List<ToolCall> missing(Conversation conversation) {
    return conversation.openCalls().stream()
        .filter(call -> call.refusal().isEmpty() && !byId.containsKey(call.id()))
        .toList();
  }

  /// Answers all open calls of a conversation. One without a result counts as canceled.
  void closeCalls(Conversation conversation) {
    var output = new ModelOutput(conversation);
    List<ToolResult> results =
        conversation.openCalls().stream().map(call -> resultOf(call, output)).toList();
    if (!results.isEmpty()) conversation.messages().add(new ToolResults(results));
  }

  private ToolResult resultOf(ToolCall call, ModelOutput output) {
    if (!call.refusal().isEmpty()) {
      String text = "The tool was not run, because " + call.refusal() + ".";
      return new ToolResult(call.id(), call.name(), Status.REFUSED, text, List.of());
    }
    JsonNode content = byId.get(call.id());
    if (content == null)
      return new ToolResult(call.id(), call.name(), Status.CANCELED, CANCELED, List.of());
    String text = textOf(content, NO_RESULT);
    return new ToolResult(
        call.id(), call.name(), Status.COMPLETED, text, output.documentsIn(content));
  }

  void addEvents(Conversation conversation) {
    var output = new ModelOutput(conversation);
    for (JsonNode event : events) {
      String text = textOf(event, "An event occurred in the process, and has no content.");
      conversation.messages().add(new User(text, output.documentsIn(event), true));
    }
  }

  private static String textOf(JsonNode content, String empty) {
    String text = content.isMissingNode() || content.isNull() ? "" : Input.plain(content);
    return text.isBlank() ? empty : text;
  }
}
