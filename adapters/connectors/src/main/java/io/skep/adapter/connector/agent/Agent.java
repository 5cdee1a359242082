package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.User;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.SecretText;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.InputDocuments;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// What the sub-process and the task both do in one job: add the prompt, and ask the model. All
/// inputs are checked before the first call. For one thread.
final class Agent {
  static final String SYSTEM_PROMPT = "data.systemPrompt.prompt";

  private static final int WINDOW_SIZE = 20;
  private static final int MAX_MODEL_CALLS = 10;

  /// How often one job asks the model to correct a response that is not JSON.
  private static final int MAX_CORRECTIONS = 2;

  private final Work work;
  private final Input data;
  private final Toolbox toolbox;
  private final SecretWords secretWords;
  private final Provider provider;
  private final ResponseFormat format;
  private final Attachments attachments;
  private final int windowSize;
  private final int maxModelCalls;

  /// What a job has decided.
  ///
  /// @param result the agent's result, without its context
  /// @param toolCalls the variable "toolCall" for each element to activate, which `_meta.name`
  ///   names; empty after a final response
  record Step(ObjectNode result, List<ObjectNode> toolCalls) {}

  /// Reads the settings.
  ///
  /// @throws InputException if one is wrong
  Agent(
      ConnectorCore core,
      PodIdentities identities,
      InstantSource time,
      Work work,
      Toolbox toolbox) {
    this.work = work;
    this.toolbox = toolbox;
    secretWords = new SecretWords(core.secrets(), work.tenantId());
    provider = new Provider(core, identities, time, work, !toolbox.isEmpty());
    data = work.input().context("data");
    format = ResponseFormat.of(data.context("response"));
    attachments = new Attachments(new InputDocuments(core, work));
    windowSize = count(data.context("memory"), "contextWindowSize", WINDOW_SIZE);
    maxModelCalls = count(data.context("limits"), "maxModelCalls", MAX_MODEL_CALLS);
  }

  /// A whole number of 1 or more.
  static int count(Input input, String name, int absent) {
    if (!input.has(name)) return absent;
    String text = input.text(name).strip();
    if (!text.matches("[1-9]\\d{0,8}")) throw input.wrong(name, "a whole number of 1 or more");
    return Integer.parseInt(text);
  }

  /// The job's variables with no secret or function filled in. What the model or a tool wrote is
  /// read only from these.
  static Input unresolved(Work work) {
    return new Input("", Trees.of(work.job().variables()));
  }

  /// Adds the user prompt.
  ///
  /// @throws ConnectorException if it is empty, or has a secret or a document that cannot be sent
  void prompt(Conversation conversation, CollectedResults results) {
    if (conversation.messages().isEmpty() && results.hasToolResults()) {
      throw new InputException(
          "TOOL_CALL_RESULTS_ON_EMPTY_CONTEXT",
          "Expected an agent context for the tool call results, but it is empty: pass the context"
              + " that the agent returned");
    }
    Input prompt = data.context("userPrompt");
    refuseSecrets(prompt);
    var documents = new ArrayList<JsonNode>();
    JsonNode given = prompt.value("documents");
    if (prompt.has("documents"))
      for (JsonNode document : given.isArray() ? given : List.of(given)) {
        if (!InputDocuments.isDocument(document))
          throw prompt.wrong("documents", "a document or a list of documents");
        attachments.check(document);
        documents.add(document);
      }
    if (prompt.text("prompt").isBlank() && documents.isEmpty()) {
      throw new InputException(
          "NO_USER_MESSAGE_CONTENT",
          "Expected a text in 'data.userPrompt.prompt' or a document, but there is neither");
    }
    conversation.messages().add(new User(prompt.text("prompt"), documents, false));
  }

  private void refuseSecrets(Input prompt) {
    JsonNode written = unresolved(work).context("data").context("userPrompt").fields();
    String text = written.toString();
    boolean hasSecret =
        (!written.equals(prompt.fields()) && mentionsSecret(written))
            || work.job().secretValues().stream()
                .map(value -> TextNode.valueOf(value).toString())
                .map(quoted -> quoted.substring(1, quoted.length() - 1))
                .anyMatch(value -> value.length() >= Backend.SHORTEST_KEY && text.contains(value));
    if (!hasSecret) return;
    throw new InputException(
        "Expected no secret in 'data.userPrompt', but it has one: the prompt is stored with the"
            + " conversation");
  }

  private static boolean mentionsSecret(JsonNode value) {
    if (value.isTextual()) return !SecretText.names(value.asText()).isEmpty();
    for (JsonNode child : value) if (mentionsSecret(child)) return true;
    return false;
  }

  /// Asks the model until it gives a final response, or calls a tool that may run. Adds all
  /// messages to the conversation. If MCP clients have not listed their tools yet, the step only
  /// activates these.
  ///
  /// @throws ConnectorException if a call fails, the limit is reached, or the response is unusable
  Step next(Conversation conversation) {
    List<ObjectNode> lists = toolbox.requestLists(conversation);
    if (!lists.isEmpty()) return new Step(Trees.object(), lists);
    List<Tool> tools = toolbox.offered(conversation);
    var output = new ModelOutput(conversation);
    int corrections = 0;
    while (true) {
      boolean isPrompted =
          conversation.messages().getLast() instanceof User user && !user.isEvent();
      Assistant response = output.checked(ask(conversation, tools), tools, secretWords::areIn);
      conversation.messages().add(response);
      String problem = format.problemOf(response, output);
      if (!problem.isEmpty()) {
        if (!work.isStrict() || ++corrections > MAX_CORRECTIONS || isAtLimit(conversation)) {
          throw new ConnectorException(
              "FAILED_TO_PARSE_RESPONSE_CONTENT",
              "Expected the model to respond with JSON data, but its response contains " + problem);
        }
        String correction =
            "Your response cannot be used, because it contains %s. Respond again with only the JSON, and no text before or after it."
                .formatted(problem);
        conversation.messages().add(new User(correction, List.of(), true));
        continue;
      }
      // After tools or an event, a model may rightly have nothing to add.
      if (work.isStrict()
          && isPrompted
          && response.toolCalls().isEmpty()
          && response.text().isBlank()) {
        throw new ConnectorException(
            StopReasons.UNFINISHED,
            "Expected a text or a tool call from the model, but its response to the prompt is empty");
      }
      List<ObjectNode> calls = variablesOf(response.toolCalls(), tools);
      if (response.toolCalls().isEmpty() || !calls.isEmpty())
        return new Step(format.resultOf(response, output), calls);
      new CollectedResults(new Input("", Trees.object())).closeCalls(conversation);
    }
  }

  private boolean isAtLimit(Conversation conversation) {
    return conversation.responses().size() >= maxModelCalls;
  }

  private Assistant ask(Conversation conversation, List<Tool> tools) {
    if (isAtLimit(conversation)) {
      throw new InputException(
          "MAXIMUM_NUMBER_OF_MODEL_CALLS_REACHED",
          ("Expected at most %d model calls in the conversation, but it needs another: raise"
                  + " 'data.limits.maxModelCalls'")
              .formatted(maxModelCalls));
    }
    return provider.ask(
        new WireFormat.Request(
            provider.account(),
            conversation.id(),
            data.context("systemPrompt").text("prompt"),
            conversation.window(windowSize, provider.stride(windowSize)),
            tools,
            format,
            attachments));
  }

  /// The variables for the calls that were not refused.
  private static List<ObjectNode> variablesOf(List<ToolCall> calls, List<Tool> tools) {
    var variables = new ArrayList<ObjectNode>();
    for (ToolCall call : calls)
      for (Tool tool : tools)
        if (call.refusal().isEmpty() && tool.name().equals(call.name()))
          variables.add(tool.variableOf(call));
    return variables;
  }

  /// Notes that the job has its outcome, which is then kept through a change of leaders. Until now
  /// a failure may be retried, since a model call changes nothing.
  void finish() {
    work.progress().succeeded(200, true);
  }
}
