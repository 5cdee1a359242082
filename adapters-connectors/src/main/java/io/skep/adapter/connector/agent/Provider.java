package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.ConnectorCore;
import io.skep.adapter.connector.ServiceUrls;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.ServiceCall;
import io.skep.adapter.connector.job.Work;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;

/// The provider and the model that a job's input names. For one thread.
final class Provider {
  private static final String FAILED = "FAILED_MODEL_CALL";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String AZURE_VERSION = "2024-10-21";
  private static final String ANTHROPIC_VERSION = "2023-06-01";

  /// Anthropic requires a limit.
  private static final int ANTHROPIC_MAX_TOKENS = 4_096;

  /// Local servers take placeholders such as `none`, which would be masked all over a message.
  static final int SHORTEST_KEY = 8;

  private final Work work;
  private final Input settings;
  private final WireFormat format;
  private final ServiceCall call;
  private final ObjectNode parameters = Trees.object();

  /// Reads the settings.
  ///
  /// @throws InputException if the provider is not supported, or one of its inputs is wrong
  Provider(ConnectorCore core, InstantSource time, Work work) {
    this.work = work;
    Input provider = work.input().context("provider");
    String type =
        provider.choice("type", "", "openai", "openaiCompatible", "azureOpenAi", "anthropic");
    settings = provider.context(type);
    Input model = settings.context("model");
    String name = model.required(type.equals("azureOpenAi") ? "deploymentName" : "model");
    format =
        type.equals("anthropic")
            ? new AnthropicMessages()
            : new ChatCompletions(type.equals("openaiCompatible"));
    call = new ServiceCall(core.http(), time, work, uri(type, name, core.settings().urls()));
    call.readTimeout(settings.context("timeouts").duration("timeout", TIMEOUT));
    authenticate(type);
    readParameters(type, model.context("parameters"));
    parameters.put("model", name);
  }

  private URI uri(String type, String model, ServiceUrls urls) {
    String url =
        switch (type) {
          case "openai" -> urls.openAi() + "/chat/completions";
          case "openaiCompatible" -> endpoint() + "/chat/completions" + query();
          case "azureOpenAi" ->
              "%s/openai/deployments/%s/chat/completions?api-version=%s"
                  .formatted(endpoint(), encoded(model), AZURE_VERSION);
          default ->
              (settings.has("endpoint") ? endpoint() : urls.anthropic()).replaceFirst("/v1$", "")
                  + "/v1/messages";
        };
    try {
      return new URI(url);
    } catch (URISyntaxException _) {
      throw wrongEndpoint();
    }
  }

  private String endpoint() {
    String url = settings.required("endpoint").strip();
    if (!url.matches("(?i)https?://[^/?#@]+(/[^?#]*)?")) throw wrongEndpoint();
    return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }

  private InputException wrongEndpoint() {
    return settings.wrong("endpoint", "an http or https URL without a user or a query");
  }

  private String query() {
    Input query = settings.context("queryParameters");
    var pairs = new ArrayList<String>();
    for (var field : query.fields().properties())
      pairs.add(encoded(field.getKey()) + "=" + encoded(query.text(field.getKey())));
    return pairs.isEmpty() ? "" : "?" + String.join("&", pairs);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  private void authenticate(String type) {
    Input authentication = settings.context("authentication");
    var _ = authentication.choice("type", "apiKey", "apiKey");
    boolean isOptional = type.equals("openaiCompatible");
    String key = isOptional ? authentication.text("apiKey") : authentication.required("apiKey");
    if (key.length() >= SHORTEST_KEY) work.redaction().add(key);
    switch (type) {
      case "anthropic" ->
          call.header("x-api-key", key).header("anthropic-version", ANTHROPIC_VERSION);
      case "azureOpenAi" -> call.header("api-key", key);
      case "openai" -> {
        call.header("Authorization", "Bearer " + key);
        if (authentication.has("organizationId"))
          call.header("OpenAI-Organization", authentication.text("organizationId"));
        if (authentication.has("projectId"))
          call.header("OpenAI-Project", authentication.text("projectId"));
      }
      default -> {
        Input headers = settings.context("headers");
        boolean needsKey = !key.isEmpty();
        for (var header : headers.fields().properties()) {
          String name = header.getKey();
          if (name.matches("(?i)host|content-length|transfer-encoding"))
            throw settings.wrong("headers", "without Host, Content-Length and Transfer-Encoding");
          call.header(name, headers.text(name));
          needsKey &= !name.equalsIgnoreCase("Authorization");
        }
        if (needsKey) call.header("Authorization", "Bearer " + key);
      }
    }
  }

  private void readParameters(String type, Input given) {
    copyNumber(given, "temperature", "temperature");
    copyNumber(given, "topP", "top_p");
    if (type.equals("anthropic")) {
      parameters.put("max_tokens", Agent.count(given, "maxTokens", ANTHROPIC_MAX_TOKENS));
      copyNumber(given, "topK", "top_k");
      return;
    }
    String limit = type.equals("azureOpenAi") ? "maxTokens" : "maxCompletionTokens";
    if (given.has(limit)) parameters.put("max_completion_tokens", Agent.count(given, limit, 0));
    if (!type.equals("openaiCompatible")) return;
    ObjectNode custom = given.context("customParameters").fields();
    if (custom.has("messages") || custom.has("tools") || custom.path("stream").asBoolean())
      throw given.wrong("customParameters", "without 'messages', 'tools' and 'stream'");
    parameters.setAll(custom);
  }

  private void copyNumber(Input given, String name, String wireName) {
    if (!given.has(name)) return;
    JsonNode number = Trees.parse(given.text(name).getBytes(UTF_8));
    if (number == null || !number.isNumber()) throw given.wrong(name, "a number");
    parameters.set(wireName, number);
  }

  /// Calls the model once.
  ///
  /// @throws ConnectorException with the code `FAILED_MODEL_CALL` if the provider refuses, or does
  ///   not respond with a message
  Assistant ask(WireFormat.Request request) {
    ObjectNode body = parameters.deepCopy();
    format.write(request, body);
    ServiceCall.Response response;
    try {
      response = call.post(body);
    } catch (InputException e) {
      throw e;
    } catch (ConnectorException e) {
      throw new ConnectorException(FAILED, String.valueOf(e.getMessage()));
    }
    Assistant message = response.status() == 200 ? format.read(response.body()) : null;
    if (message != null) return message;
    ObjectNode variables = Trees.object();
    // As text: a provider's error can quote the model's output.
    variables
        .putObject("response")
        .put("status", response.status())
        .put("body", Input.plain(response.body()));
    String reason = reasonIn(response.body());
    throw new ConnectorException(
        FAILED,
        "Expected a message from the model, but the provider responded with status %d%s"
            .formatted(response.status(), reason.isEmpty() ? " and no message" : ": " + reason),
        variables);
  }

  /// Compatible servers do not all use the error format of OpenAI and Anthropic.
  private static String reasonIn(JsonNode body) {
    JsonNode first = body.isArray() ? body.path(0) : body;
    JsonNode error = first.has("error") ? first.path("error") : first;
    if (error.isObject()) return error.path("message").asText("");
    return first.path("error").asText("");
  }
}
