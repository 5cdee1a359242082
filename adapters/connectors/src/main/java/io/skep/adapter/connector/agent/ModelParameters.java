package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Backend.Host;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.KnownInputs;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Chooses the API for a model, and translates the model's parameters to that API.
final class ModelParameters {
  /// What Camunda's templates write for a choice that is left to the model.
  private static final String MODEL_DEFAULT = "modelDefault";

  /// Anthropic requires a limit. Every model takes this one.
  private static final int CLASSIC_MAX_TOKENS = 4_096;

  /// Leaves room for thinking, which counts as output.
  private static final int MAX_TOKENS = 16_000;

  /// From GPT-5.6, chat completions take tools only without reasoning.
  private static final Pattern NEEDS_RESPONSES =
      Pattern.compile("(?i)gpt-(5\\.([6-9]|\\d\\d)|[6-9])");

  private final String model;
  private final Backend backend;
  private final boolean tunesForTools;
  private final Api api;

  /// `model.parameters`
  private final Input given;

  /// `api.responses` or `api.completions`, where Camunda 8.10 has OpenAI's parameters.
  private final Input ofApi;

  /// Reads the inputs.
  ///
  /// @param type `provider.type`
  /// @param settings `provider.TYPE`
  /// @param tunesForTools whether the defaults for the API and for caching are those for an agent
  ///   with tools
  /// @throws InputException if the API is wrong
  ModelParameters(
      String type, String model, Input settings, Backend backend, boolean tunesForTools) {
    this.model = model;
    this.backend = backend;
    this.tunesForTools = tunesForTools;
    given = settings.context("model").context("parameters");
    Input apis = settings.context("api");
    api =
        switch (type) {
          case "anthropic" -> Api.MESSAGES;
          case "bedrock" -> Api.CONVERSE;
          default -> {
            // A classic model keeps chat completions, which may be all that its server has.
            boolean reasons =
                !effortIn(given).isEmpty()
                    || (tunesForTools && NEEDS_RESPONSES.matcher(model).lookingAt());
            boolean isUsual = !backend.isClassic() || (backend.host() != Host.CUSTOM && reasons);
            String usual = isUsual ? "responses" : "completions";
            yield apis.choice("type", usual, "responses", "completions").equals("responses")
                ? Api.RESPONSES
                : Api.COMPLETIONS;
          }
        };
    ofApi = apis.context(api == Api.RESPONSES ? "responses" : "completions");
  }

  Api api() {
    return api;
  }

  /// Whether to ask for prompt caching. Writing to the cache costs extra, so the default is on only
  /// where a next call is likely, and the server is known to take the request.
  boolean caches() {
    Input caching = given.context("promptCaching");
    return caching.has("enabled")
        ? caching.flag("enabled")
        : tunesForTools && backend.host() == Host.VENDOR;
  }

  /// The members that every request has.
  ///
  /// @throws InputException if a parameter is wrong, or does not exist in the API
  ObjectNode body() {
    ObjectNode body = Trees.object();
    switch (api) {
      case MESSAGES -> addAnthropic(body);
      case CONVERSE -> addBedrock(body);
      case RESPONSES, COMPLETIONS -> addOpenAi(body);
    }
    if (!backend.isClassic()) addCustom(backend.bodyProperties(), body);
    else if (backend.host() == Host.CUSTOM && api != Api.MESSAGES)
      addCustom(given.context("customParameters"), body);
    if (api != Api.CONVERSE) body.put("model", model);
    return body;
  }

  private void addAnthropic(ObjectNode body) {
    checkKnown("maxTokens", "temperature", "topP", "topK", "effort", "thinking", "promptCaching");
    copyNumber(given, "temperature", body, "temperature");
    copyNumber(given, "topP", body, "top_p");
    copyNumber(given, "topK", body, "top_k");
    String effort = effortIn(given);
    if (!effort.isEmpty()) body.putObject("output_config").put("effort", effort);
    Input thinking = given.context("thinking");
    KnownInputs.check(thinking, "mode", "budgetTokens", "display");
    String mode =
        thinking.choice("mode", MODEL_DEFAULT, MODEL_DEFAULT, "adaptive", "enabled", "disabled");
    int budget = 0;
    if (!mode.equals(MODEL_DEFAULT)) {
      ObjectNode json = body.putObject("thinking").put("type", mode);
      if (mode.equals("enabled")) {
        var _ = thinking.required("budgetTokens");
        budget = Agent.count(thinking, "budgetTokens", 0);
        json.put("budget_tokens", budget);
      }
      String display =
          thinking.choice("display", MODEL_DEFAULT, MODEL_DEFAULT, "summarized", "omitted");
      if (!display.equals(MODEL_DEFAULT) && !mode.equals("disabled")) json.put("display", display);
    }
    boolean isClassic = backend.isClassic() && effort.isEmpty() && mode.equals(MODEL_DEFAULT);
    int usual = isClassic ? CLASSIC_MAX_TOKENS : MAX_TOKENS + budget;
    body.put("max_tokens", Agent.count(given, "maxTokens", usual));
    if (caches()) body.putObject("cache_control").put("type", "ephemeral");
  }

  private void addBedrock(ObjectNode body) {
    checkKnown("maxTokens", "temperature", "topP", "effort", "promptCaching");
    ObjectNode inference = Trees.object();
    if (given.has("maxTokens")) inference.put("maxTokens", Agent.count(given, "maxTokens", 0));
    copyNumber(given, "temperature", inference, "temperature");
    copyNumber(given, "topP", inference, "topP");
    if (!inference.isEmpty()) body.set("inferenceConfig", inference);
    String effort = effortIn(given);
    if (!effort.isEmpty()) body.putObject("outputConfig").put("effort", effort);
  }

  private void addOpenAi(ObjectNode body) {
    String[] names = {"maxOutputTokens", "maxCompletionTokens", "temperature", "topP", "effort"};
    checkKnown(names);
    KnownInputs.check(ofApi, names);
    boolean isResponses = api == Api.RESPONSES;
    List<String> limits =
        backend.isClassic() && backend.host() == Host.AZURE
            ? List.of("maxTokens", "maxOutputTokens")
            : List.of("maxCompletionTokens", "maxOutputTokens");
    for (Input source : List.of(given, ofApi)) {
      copyNumber(source, "temperature", body, "temperature");
      copyNumber(source, "topP", body, "top_p");
      String limit = isResponses ? "max_output_tokens" : "max_completion_tokens";
      for (String name : limits)
        if (source.has(name)) body.put(limit, Agent.count(source, name, 0));
      String effort = effortIn(source);
      if (effort.isEmpty()) continue;
      if (isResponses) body.putObject("reasoning").put("effort", effort);
      else body.put("reasoning_effort", effort);
    }
    // Models that cannot reason may reject this.
    if (isResponses && !model.matches("(?i)(ft:)?gpt-[34].*"))
      body.putArray("include").add("reasoning.encrypted_content");
  }

  private void checkKnown(String... names) {
    if (!backend.isClassic()) KnownInputs.check(given, names);
  }

  private void addCustom(Input custom, ObjectNode body) {
    List<String> reserved =
        switch (api) {
          case COMPLETIONS -> List.of("messages", "tools");
          case RESPONSES -> List.of("input", "tools", "store", "background");
          case MESSAGES -> List.of("messages", "tools", "system");
          case CONVERSE -> List.of("messages", "toolConfig", "system");
        };
    ObjectNode members = custom.fields();
    if (reserved.stream().anyMatch(members::has) || members.path("stream").asBoolean()) {
      throw new InputException(
          "Expected no %s or stream under '%s', but there is one: the agent sets these itself"
              .formatted(String.join(", ", reserved), custom.path()));
    }
    body.setAll(members);
  }

  /// The levels differ by model, so the provider checks them. Empty for the model's default.
  private static String effortIn(Input source) {
    String effort = source.text("effort").strip();
    if (effort.equalsIgnoreCase(MODEL_DEFAULT)) return "";
    if (effort.matches("[a-zA-Z]{0,16}")) return effort.toLowerCase(Locale.ROOT);
    throw source.wrong("effort", "a level such as low, medium or high");
  }

  private static void copyNumber(Input source, String name, ObjectNode target, String wireName) {
    if (!source.has(name)) return;
    JsonNode number = Trees.parse(source.text(name).getBytes(UTF_8));
    if (number == null || !number.isNumber()) throw source.wrong(name, "a number");
    target.set(wireName, number);
  }
}
