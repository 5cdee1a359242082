package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Backend.Host;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.Original;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.identity.Credential;
import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.identity.PodIdentity.Permit;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.ServiceCall;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.domain.engine.ModelRules;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/// The provider and the model that a job's input names. For one thread.
final class Provider {
  private static final String FAILED = "FAILED_MODEL_CALL";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final GuardedHttp http;
  private final InstantSource time;
  private final Work work;
  private final Backend backend;
  private final Api api;
  private final WireFormat format;
  private final URI uri;
  private final @Nullable Permit permit;
  private final Duration timeout;
  private final ObjectNode parameters;
  private final String account;

  /// Reads the settings.
  ///
  /// @throws InputException if the provider is not supported, or one of its inputs is wrong
  Provider(
      ConnectorCore core,
      PodIdentities identities,
      InstantSource time,
      Work work,
      boolean hasTools) {
    this.time = time;
    this.work = work;
    http = core.http();
    Input provider = work.input().context("provider");
    String type =
        provider.choice(
            "type", "", "openai", "openaiCompatible", "azureOpenAi", "anthropic", "bedrock");
    Input settings = provider.context(type);
    String name =
        settings.context("model").required(type.equals("azureOpenAi") ? "deploymentName" : "model");
    backend = new Backend(type, settings, work.redaction());
    var model = new ModelParameters(type, name, settings, backend, hasTools && hasTunedDefaults());
    api = model.api();
    format =
        switch (api) {
          case COMPLETIONS -> new ChatCompletions(backend.host() == Host.CUSTOM, work.isStrict());
          case RESPONSES -> new OpenAiResponses(backend.host() != Host.CUSTOM);
          case MESSAGES -> new AnthropicMessages();
          case CONVERSE -> new BedrockConverse(name, model.caches());
        };
    uri = backend.uri(api, name, core.settings().urls());
    permit = backend.permit(identities, work, uri);
    timeout = settings.context("timeouts").duration("timeout", TIMEOUT);
    parameters = model.body();
    account = String.join("\n", uri.toString(), name, backend.credential());
  }

  /// See [WireFormat.Request#account].
  String account() {
    return account;
  }

  /// Release 0.4 used one API for each provider, no prompt caching, and an exact context window.
  private boolean hasTunedDefaults() {
    return work.rules() != ModelRules.RELEASE_0_4;
  }

  /// How many old messages are dropped at once. With most APIs, a window that moved with each step
  /// would lose all thinking, and never hit the cache.
  int stride(int windowSize) {
    return api != Api.COMPLETIONS && hasTunedDefaults() ? Math.max(1, windowSize / 2) : 1;
  }

  /// Calls the model once. The call changes nothing, so it may be repeated.
  ///
  /// @throws ConnectorException with the code `FAILED_MODEL_CALL` if the provider refuses, or does
  ///   not respond with a message; as [StopReasons#check] does if the message is not complete; as
  ///   [Permit#send] does if the pod's identity gets no credential
  Assistant ask(WireFormat.Request request) {
    ObjectNode body = parameters.deepCopy();
    String history = format.write(request, body);
    ServiceCall.Response response =
        permit == null ? post(body, null) : permit.send(credential -> post(body, credential));
    Assistant message = response.status() == 200 ? format.read(response.body()) : null;
    if (message != null) {
      if (work.isStrict()) StopReasons.check(message.finishReason());
      return message.with(message.toolCalls(), new Original(message.original().blocks(), history));
    }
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

  private ServiceCall.Response post(ObjectNode body, @Nullable Credential ofPod) {
    ServiceCall call = new ServiceCall(http, time, work, uri).readTimeout(timeout);
    if (work.rule().isAtMostOnce()) call.changes();
    if (ofPod != null) call.ofAccount("pod");
    backend.addHeaders(call, api, uri, body, ofPod);
    try {
      return call.post(body);
    } catch (InputException e) {
      throw e;
    } catch (ConnectorException e) {
      throw new ConnectorException(FAILED, String.valueOf(e.getMessage()));
    }
  }

  /// Compatible servers do not all use the error format of OpenAI and Anthropic.
  private static String reasonIn(JsonNode body) {
    JsonNode first = body.isArray() ? body.path(0) : body;
    JsonNode error = first.has("error") ? first.path("error") : first;
    if (error.isObject()) return error.path("message").asText("");
    return first.path("error").asText("");
  }
}
