package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.Original;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.Trees;
import io.skep.domain.limit.LimitExceededException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Keeps what a model writes from becoming an instruction to a connector. Its tool arguments and
/// its JSON become variables, and so may reach the input of any connector.
final class ModelOutput {
  private static final int MAX_TOOL_CALLS = 128;

  /// Also within texts, which a process can parse.
  private static final Pattern RESERVED = Pattern.compile("camunda\\.(function|document)\\.type");

  private static final Set<String> SCALARS = Set.of("string", "number", "integer", "boolean");
  private static final Set<String> CUT_OFF = Set.of("length", "max_tokens");

  private final Conversation conversation;

  ModelOutput(Conversation conversation) {
    this.conversation = conversation;
  }

  /// A response whose tool calls have ids that are unique in the conversation, and a refusal if
  /// they must not run. Some servers send no ids, or the same ones in each response.
  ///
  /// @param namesSecret whether a text refers to a secret
  Assistant checked(Assistant response, List<Tool> tools, Predicate<String> namesSecret) {
    var ids = new HashSet<String>();
    conversation.responses().forEach(old -> old.toolCalls().forEach(call -> ids.add(call.id())));
    var calls = new ArrayList<ToolCall>();
    Original original = response.original();
    for (ToolCall call : response.toolCalls()) {
      String id = call.id();
      for (int n = ids.size(); !Tool.NAME.matcher(id).matches() || !ids.add(id); n++)
        id = "call_" + n;
      String refusal;
      // Only under the rules of 0.4 does such a response get here.
      if (CUT_OFF.contains(response.finishReason()))
        refusal = "the response was cut off at the token limit";
      else if (calls.size() >= MAX_TOOL_CALLS)
        refusal = "a response may have at most %d tool calls".formatted(MAX_TOOL_CALLS);
      else refusal = problemOf(call, tools, namesSecret);
      // The call is sent back to the provider, which would reject an invalid name.
      String name = Tool.NAME.matcher(call.name()).matches() ? call.name() : "invalid_name";
      if (!id.equals(call.id()) || !name.equals(call.name())) original = Original.NONE;
      calls.add(new ToolCall(id, name, call.arguments(), refusal));
    }
    return response.with(calls, original);
  }

  private String problemOf(ToolCall call, List<Tool> tools, Predicate<String> namesSecret) {
    Tool tool = tools.stream().filter(one -> one.name().equals(call.name())).findAny().orElse(null);
    if (tool == null) return "there is no tool with this name";
    ObjectNode arguments = argumentsOf(call);
    if (arguments == null) return "its arguments are not a JSON object";
    for (var argument : arguments.properties()) {
      String type = tool.schema().path("properties").path(argument.getKey()).path("type").asText();
      if (argument.getValue().isContainerNode() && SCALARS.contains(type))
        return "the argument '%s' must be of type %s".formatted(argument.getKey(), type);
    }
    String problem = problemOf(arguments, namesSecret);
    return problem.isEmpty() ? "" : "its arguments contain " + problem;
  }

  /// What JSON of the model contains that a variable must not get; empty if there is nothing.
  ///
  /// @param namesSecret whether a text refers to a secret
  String problemOf(JsonNode value, Predicate<String> namesSecret) {
    try {
      Trees.checkLimits(Trees.variables(Trees.object().set("value", value)));
    } catch (ConnectorException | LimitExceededException _) {
      return "a value that exceeds the limits of variables";
    }
    return reservedIn(value, conversation.documents(), namesSecret);
  }

  private static String reservedIn(
      JsonNode value, List<JsonNode> given, Predicate<String> namesSecret) {
    if (value.isTextual()) return reservedIn(value.asText(), namesSecret);
    if (Documents.isReference(value) && given.contains(value)) return "";
    for (var member : value.properties()) {
      String problem = reservedIn(member.getKey(), namesSecret);
      if (!problem.isEmpty()) return problem;
    }
    for (JsonNode child : value) {
      String problem = reservedIn(child, given, namesSecret);
      if (!problem.isEmpty()) return problem;
    }
    return "";
  }

  private static String reservedIn(String text, Predicate<String> namesSecret) {
    if (RESERVED.matcher(text).find())
      return "a connector function, or a document reference that the process did not provide";
    return namesSecret.test(text) ? "a reference to a secret" : "";
  }

  /// The arguments of a call; `null` if they are not a JSON object.
  static @Nullable ObjectNode argumentsOf(ToolCall call) {
    if (call.arguments().isBlank()) return Trees.object();
    return Trees.parse(call.arguments().getBytes(UTF_8)) instanceof ObjectNode json ? json : null;
  }

  /// The arguments of an earlier call in a form that providers accept.
  static ObjectNode argumentsOrNone(ToolCall call) {
    return Objects.requireNonNullElseGet(argumentsOf(call), Trees::object);
  }

  /// The stored documents in the result of a tool or an event. A result can echo the model, so
  /// external documents are left out, as are references without a hash and those whose id the model
  /// wrote before the process gave it.
  List<JsonNode> documentsIn(JsonNode result) {
    var found = new ArrayList<JsonNode>();
    collectDocuments(result, conversation.documents(), found);
    return found;
  }

  private void collectDocuments(JsonNode value, List<JsonNode> given, List<JsonNode> found) {
    if (!Documents.isReference(value)) {
      value.forEach(child -> collectDocuments(child, given, found));
      return;
    }
    boolean isFromProcess =
        given.contains(value)
            || (!value.path("contentHash").asText("").isEmpty()
                && !conversation.modelWrote(value.path("documentId").asText()));
    if (isFromProcess && !found.contains(value)) found.add(value);
  }
}
