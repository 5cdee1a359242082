package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.User;
import io.skep.adapter.connector.core.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// The messages between a process and a model, oldest first. For one thread.
///
/// @param id is the same in all stored states of a conversation
/// @param messages grows as the conversation continues
/// @param mcpTools the list of tools by the id of each MCP client's element; `null` while the list
///   is awaited
record Conversation(String id, List<Message> messages, ObjectNode mcpTools) {
  static Conversation start() {
    return new Conversation(UUID.randomUUID().toString(), new ArrayList<>(), Trees.object());
  }

  List<Assistant> responses() {
    return messages.stream()
        .filter(Assistant.class::isInstance)
        .map(Assistant.class::cast)
        .toList();
  }

  /// The tool calls whose results the model has not been given yet.
  List<ToolCall> openCalls() {
    return !messages.isEmpty() && messages.getLast() instanceof Assistant last
        ? last.toolCalls()
        : List.of();
  }

  /// The documents that the process has given to the model.
  List<JsonNode> documents() {
    var documents = new ArrayList<JsonNode>();
    for (Message message : messages) {
      if (message instanceof User user) documents.addAll(user.documents());
      if (message instanceof ToolResults(var results))
        results.forEach(result -> documents.addAll(result.documents()));
    }
    return documents;
  }

  /// Whether the model has written this text anywhere.
  boolean modelWrote(String text) {
    return responses().stream()
        .anyMatch(
            response ->
                response.text().contains(text)
                    || response.toolCalls().stream().anyMatch(c -> c.arguments().contains(text)));
  }

  /// The newest messages, beginning with a prompt. Providers reject tool results without their
  /// calls, so these are dropped together. The newest step is sent even if it exceeds the size.
  ///
  /// @param size 1 or more
  /// @param stride how many messages are dropped at once, from 1 to the size. In between, the
  ///   window only grows at its end
  List<Message> window(int size, int stride) {
    if (messages.size() <= size) return messages;
    int newestStep = messages.size() - 1;
    while (newestStep > 0 && !isPrompt(newestStep) && !isResponse(newestStep)) newestStep--;
    int from = Math.min(Math.ceilDiv(messages.size() - size, stride) * stride, newestStep);
    if (!isPrompt(from)) {
      // One place is for the prompt.
      from = Math.min(from + 1, newestStep);
      while (!isPrompt(from) && !isResponse(from) && from < newestStep) from++;
    }
    var window = new ArrayList<>(messages.subList(from, messages.size()));
    int prompt = from;
    while (prompt > 0 && !isPrompt(prompt)) prompt--;
    if (prompt < from) window.addFirst(messages.get(prompt));
    return window;
  }

  private boolean isPrompt(int index) {
    return messages.get(index) instanceof User user && !user.isEvent();
  }

  private boolean isResponse(int index) {
    return messages.get(index) instanceof Assistant;
  }
}
