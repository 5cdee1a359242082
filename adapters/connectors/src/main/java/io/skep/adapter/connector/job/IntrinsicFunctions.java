package io.skep.adapter.connector.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ServiceUrls;
import io.skep.port.in.document.DocumentException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiFunction;

/// Replaces the calls `{"camunda.function.type": NAME, params: [...]}` in the input of one job with
/// their values. A value is data: it is not searched for further calls.
final class IntrinsicFunctions {
  private static final String GITHUB_TOKEN = "createGithubAppInstallationToken";
  private static final Duration LINK_LIFETIME = Duration.ofHours(1);
  private static final Map<String, List<String>> PARAMETERS =
      Map.of(
          "base64",
          List.of("value"),
          "getText",
          List.of("document", "charset"),
          "getJson",
          List.of("document", "expression"),
          "createLink",
          List.of("document", "timeToLive"),
          GITHUB_TOKEN,
          List.of("privateKey", "appId", "installationId"));

  private final ConnectorCore core;
  private final Work work;
  private final boolean isStored;
  private final InputDocuments documents;

  /// @param isStored whether the connector stores its input, which then must contain no token
  IntrinsicFunctions(ConnectorCore core, Work work, boolean isStored) {
    this.core = core;
    this.work = work;
    this.isStored = isStored;
    documents = new InputDocuments(core, work);
  }

  /// Changes the job's input in place.
  ///
  /// @throws InputException before any request, if a function or a kind of document is unknown
  /// @throws ConnectorException if a function fails
  void apply(FunctionPlaces places) {
    if (places.isEmpty()) return;
    replace(work.input().fields(), places, this::checked);
    InputDocuments.checkKinds(work.input().fields());
    replace(work.input().fields(), places, (call, _) -> evaluate(call));
  }

  /// Inner calls come first, because they can be the parameters of an outer one.
  private static JsonNode replace(
      JsonNode value,
      FunctionPlaces places,
      BiFunction<JsonNode, FunctionPlaces, JsonNode> replacement) {
    if (places.isEmpty()) return value;
    if (value instanceof ArrayNode items)
      for (int i = 0; i < items.size(); i++)
        items.set(i, replace(items.get(i), places, replacement));
    if (!(value instanceof ObjectNode object)) return value;
    for (var member : object.properties())
      member.setValue(replace(member.getValue(), places.member(member.getKey()), replacement));
    return object.has(FunctionPlaces.TYPE) && places.isCall()
        ? replacement.apply(object, places)
        : object;
  }

  private JsonNode checked(JsonNode call, FunctionPlaces places) {
    String name = call.path(FunctionPlaces.TYPE).asText();
    if (!places.names(name)) {
      throw new InputException(
          "Expected the model to spell out the name in '%s', but the name comes from a variable"
              .formatted(FunctionPlaces.TYPE));
    }
    List<String> parameters = PARAMETERS.get(name);
    if (parameters == null) {
      throw new InputException(
          "Expected '%s' to be one of %s, but it is '%s'"
              .formatted(
                  FunctionPlaces.TYPE,
                  String.join(", ", new TreeSet<>(PARAMETERS.keySet())),
                  name));
    }
    JsonNode given = call.path("params");
    if (!given.isArray() || given.isEmpty() || given.size() > parameters.size()) {
      throw new InputException(
          "Expected 'params' of the function '%s' to be the list %s, but it is not"
              .formatted(name, parameters));
    }
    if (isStored && name.equals(GITHUB_TOKEN)) {
      throw new InputException(
          "Expected an input without tokens, since this connector stores it, but it calls '%s'"
              .formatted(name));
    }
    return call;
  }

  private JsonNode evaluate(JsonNode call) {
    String name = call.path(FunctionPlaces.TYPE).asText();
    List<String> parameters = PARAMETERS.getOrDefault(name, List.of());
    var arguments = new Input(name + ".", Trees.object());
    for (int i = 0; i < parameters.size(); i++)
      arguments.fields().set(parameters.get(i), call.path("params").get(i));
    return switch (name) {
      case "base64" -> TextNode.valueOf(base64(arguments));
      case "getText" -> TextNode.valueOf(text(arguments));
      case "getJson" -> json(arguments);
      case "createLink" -> TextNode.valueOf(link(arguments));
      default -> TextNode.valueOf(GitHubAppTokens.create(core, work, arguments));
    };
  }

  private String base64(Input arguments) {
    JsonNode value = arguments.value("value");
    if (!value.isTextual() && !InputDocuments.isDocument(value))
      throw arguments.wrong("value", "a document or a string");
    byte[] bytes =
        value.isTextual() ? value.asText().getBytes(UTF_8) : documents.load(value).content();
    return Base64.getEncoder().encodeToString(bytes);
  }

  private String text(Input arguments) {
    Charset charset;
    try {
      charset = arguments.has("charset") ? Charset.forName(arguments.text("charset")) : UTF_8;
    } catch (IllegalArgumentException _) {
      throw arguments.wrong("charset", "a character set such as UTF-8");
    }
    return new String(documents.load(document(arguments)).content(), charset);
  }

  private JsonNode json(Input arguments) {
    JsonNode json = Trees.parse(documents.load(document(arguments)).content());
    if (json == null) throw arguments.wrong("document", "a document that contains JSON");
    if (!arguments.has("expression")) return json;
    if (json instanceof ObjectNode members)
      return core.feel().by(work.rules()).evaluate(arguments.text("expression"), members);
    throw arguments.wrong("document", "a JSON object, whose members the expression reads");
  }

  private String link(Input arguments) {
    JsonNode document = document(arguments);
    if (InputDocuments.isExternal(document)) return InputDocuments.urlOf(document).toString();
    if (!Documents.isReference(document))
      throw arguments.wrong("document", "a stored or an external document");
    long lifetimeMs = arguments.duration("timeToLive", LINK_LIFETIME).toMillis();
    if (lifetimeMs == 0) throw arguments.wrong("timeToLive", "longer than zero");
    String gateway = core.settings().urls().gateway();
    if (gateway.isEmpty()) {
      throw new InputException(
          "Expected the gateway's public URL for 'createLink', but %s is not set"
              .formatted(ServiceUrls.GATEWAY_KEY));
    }
    try {
      return gateway + core.documents().link(document, lifetimeMs, work.tenantId());
    } catch (DocumentException e) {
      throw ConnectorException.of(e);
    }
  }

  private static JsonNode document(Input arguments) {
    if (InputDocuments.isDocument(arguments.value("document"))) return arguments.value("document");
    throw arguments.wrong("document", "a document");
  }
}
