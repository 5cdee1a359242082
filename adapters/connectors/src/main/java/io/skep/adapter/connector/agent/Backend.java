package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.identity.Credential;
import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.identity.PodIdentity;
import io.skep.adapter.connector.identity.PodIdentity.Permit;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.KnownInputs;
import io.skep.adapter.connector.job.ServiceCall;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ServiceUrls;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Where a model is served, and how requests authenticate there. Camunda's templates up to 8.9 put
/// these inputs under `provider.TYPE`, and those of 8.10 under `provider.TYPE.backend.NAME`.
final class Backend {
  /// Local servers take placeholders such as `none`, which would be masked all over a message.
  static final int SHORTEST_KEY = 8;

  private static final String AZURE_VERSION = "2024-10-21";
  private static final String ANTHROPIC_VERSION = "2023-06-01";
  private static final String ACCESS_KEY = "credentials";
  private static final String AWS_IDENTITY = "defaultCredentialsChain";
  private static final String AZURE_IDENTITY = "managedIdentity";

  /// The paths that [#uri] appends to an endpoint on AWS and Azure.
  private static final Pattern API_PATH =
      Pattern.compile(
          "(/model/\\w[^/]*/converse|(/anthropic)?/v1/messages|/openai/v1/responses"
              + "|/openai/(v1|deployments/\\w[\\w.-]*)/chat/completions)$");

  /// Who serves the model.
  enum Host {
    /// OpenAI or Anthropic, at the URL that the operator has configured.
    VENDOR,
    AZURE,
    AWS,
    CUSTOM
  }

  private final Host host;
  private final Input fields;
  private final Input authentication;

  /// Whether the inputs have the form that release 0.4 read, in which other inputs are ignored.
  private final boolean isClassic;

  private final boolean isSigned;
  private final boolean usesIdentity;
  private final String apiKey;

  /// Reads the inputs, and hides their credentials.
  ///
  /// @param type `provider.type`
  /// @param settings `provider.TYPE`
  /// @throws InputException if an input is wrong or not supported
  Backend(String type, Input settings, Redaction redaction) {
    isClassic = !settings.has("backend") && !type.equals("bedrock");
    if (settings.has("backend")) {
      KnownInputs.check(settings, "backend", "api", "model", "timeouts");
      host = hostOf(type, settings.context("backend"));
      fields = checked(chosen(settings.context("backend")));
    } else {
      host =
          switch (type) {
            case "openai" -> Host.VENDOR;
            case "azureOpenAi" -> Host.AZURE;
            case "bedrock" -> Host.AWS;
            case "anthropic" -> settings.has("endpoint") ? Host.CUSTOM : Host.VENDOR;
            default -> Host.CUSTOM;
          };
      ObjectNode own = settings.fields().deepCopy().without(List.of("model", "timeouts"));
      fields = isClassic ? settings : checked(new Input(settings.path(), own));
    }
    authentication =
        isClassic || fields.has("authentication") ? fields.context("authentication") : fields;
    String method = method();
    isSigned = method.equals(ACCESS_KEY);
    usesIdentity = method.equals(AWS_IDENTITY) || method.equals(AZURE_IDENTITY);
    boolean isOptional = host == Host.CUSTOM && !(isClassic && type.equals("anthropic"));
    if (isSigned || usesIdentity || method.equals("none")) apiKey = "";
    else apiKey = isOptional ? authentication.text("apiKey") : authentication.required("apiKey");
    for (String name : List.of("apiKey", "accessKey", "secretKey", "sessionToken"))
      if (authentication.text(name).length() >= SHORTEST_KEY)
        redaction.add(authentication.text(name));
  }

  private static Host hostOf(String type, Input backend) {
    String name = backend.required("type").toLowerCase(Locale.ROOT);
    if (name.equals(type + "-api")) return Host.VENDOR;
    if (name.equals("custom")) return Host.CUSTOM;
    if (name.contains("foundry")) return Host.AZURE;
    if (name.contains("bedrock") && type.equals("anthropic")) return Host.AWS;
    String others = type.equals("anthropic") ? ", foundry, aws-bedrock-mantle" : ", foundry";
    throw backend.wrong("type", "one of " + type + "-api, custom" + others);
  }

  /// A template writes only the inputs of the chosen backend, in a context beside its type.
  private static Input chosen(Input backend) {
    List<String> names =
        backend.fields().properties().stream()
            .filter(member -> member.getValue().isObject() && KnownInputs.isSet(member.getValue()))
            .map(member -> member.getKey())
            .toList();
    if (names.size() != 1) {
      throw new InputException(
          "Expected the inputs of one backend in a context under '%s', but there are %d"
              .formatted(backend.path(), names.size()));
    }
    KnownInputs.check(backend, "type", names.getFirst());
    return backend.context(names.getFirst());
  }

  private static Input checked(Input fields) {
    KnownInputs.check(
        fields,
        "endpoint",
        "region",
        "authentication",
        "apiKey",
        "organizationId",
        "projectId",
        "headers",
        "queryParameters",
        "bodyProperties");
    return fields;
  }

  private String method() {
    if (host == Host.CUSTOM && !isClassic)
      return authentication.choice("type", "apiKey", "apiKey", "none");
    if (host == Host.AZURE)
      return authentication.choice("type", "apiKey", "apiKey", AZURE_IDENTITY);
    if (host != Host.AWS) return authentication.choice("type", "apiKey", "apiKey");
    String usual = authentication.has("apiKey") ? "apiKey" : ACCESS_KEY;
    return authentication.choice("type", usual, ACCESS_KEY, "apiKey", AWS_IDENTITY);
  }

  Host host() {
    return host;
  }

  boolean isClassic() {
    return isClassic;
  }

  /// Further members for the body of each request.
  Input bodyProperties() {
    return fields.context("bodyProperties");
  }

  /// The secret that identifies the account; empty if there is none.
  String credential() {
    return isSigned ? authentication.required("secretKey") : apiKey;
  }

  /// The job's right to use the pod's identity; `null` if the inputs do not ask for it. A process
  /// chooses only among the operator's endpoints, and cannot address anything but a model there.
  ///
  /// @param uri from [#uri]
  /// @throws InputException if the use is not allowed
  @Nullable Permit permit(PodIdentities identities, Work work, URI uri) {
    if (!usesIdentity) return null;
    // A server may decode the slashes in a model's name, and then resolve the dots.
    String path = uri.getRawPath();
    if (!uri.getPath().contains("..")) path = API_PATH.matcher(path).replaceFirst("");
    String endpoint = uri.getScheme() + "://" + uri.getRawAuthority() + path;
    PodIdentity identity = host == Host.AWS ? identities.aws() : identities.azure();
    Permit permit = identity.permit(work, endpoint, authentication);
    // Others, such as X-Forwarded-Host, could make an API gateway send the request elsewhere.
    if (!isClassic) {
      KnownInputs.check(fields.context("headers"), "anthropic-beta");
      KnownInputs.check(fields.context("queryParameters"), "api-version");
    }
    return permit;
  }

  /// The address of an API.
  ///
  /// @throws InputException if the endpoint or the region is wrong
  URI uri(Api api, String model, ServiceUrls urls) {
    String openAiPath = api == Api.RESPONSES ? "/responses" : "/chat/completions";
    String url =
        switch (api) {
          case CONVERSE ->
              "%s/model/%s/converse"
                  .formatted(endpointOr(bedrockRuntime(region())), encoded(model));
          case MESSAGES -> anthropicUrl(urls).replaceFirst("/v1$", "") + "/v1/messages";
          case RESPONSES, COMPLETIONS -> {
            if (host == Host.VENDOR)
              yield (isClassic ? urls.openAi() : endpointOr(urls.openAi())) + openAiPath;
            if (host != Host.AZURE) yield endpoint() + openAiPath;
            yield isClassic && api == Api.COMPLETIONS
                ? "%s/openai/deployments/%s%s?api-version=%s"
                    .formatted(endpoint(), encoded(model), openAiPath, AZURE_VERSION)
                : endpoint().replaceFirst("/openai(/v1)?$", "") + "/openai/v1" + openAiPath;
          }
        };
    try {
      return new URI(takesExtras(api) ? url + query() : url);
    } catch (URISyntaxException _) {
      throw wrongEndpoint();
    }
  }

  private static String bedrockRuntime(String region) {
    return "https://bedrock-runtime." + region + ".amazonaws.com";
  }

  private String anthropicUrl(ServiceUrls urls) {
    return switch (host) {
      case VENDOR -> endpointOr(urls.anthropic());
      case AZURE -> endpoint().replaceFirst("/anthropic(/v1)?$", "") + "/anthropic";
      case AWS -> endpointOr("https://bedrock-mantle." + region() + ".api.aws/anthropic");
      case CUSTOM -> endpoint();
    };
  }

  /// Of the classic providers, only `openaiCompatible` has headers and query parameters.
  private boolean takesExtras(Api api) {
    return !isClassic || (host == Host.CUSTOM && api != Api.MESSAGES);
  }

  private String region() {
    String region = fields.required("region").strip();
    if (region.matches("[a-z0-9-]{1,32}")) return region;
    throw fields.wrong("region", "an AWS region such as eu-west-1");
  }

  private String endpointOr(String usual) {
    return fields.has("endpoint") ? endpoint() : usual;
  }

  private String endpoint() {
    String url = fields.required("endpoint").strip();
    if (!url.matches("(?i)https?://[^/?#@]+(/[^?#]*)?")) throw wrongEndpoint();
    return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }

  private InputException wrongEndpoint() {
    return fields.wrong("endpoint", "an http or https URL without a user or a query");
  }

  private String query() {
    Input query = fields.context("queryParameters");
    var pairs = new ArrayList<String>();
    for (var field : query.fields().properties()) {
      if (usesIdentity && !query.has(field.getKey())) continue;
      pairs.add(encoded(field.getKey()) + "=" + encoded(query.text(field.getKey())));
    }
    return pairs.isEmpty() ? "" : "?" + String.join("&", pairs);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  /// Adds the headers of a request, with its credentials or its signature.
  ///
  /// @param ofPod `null` unless the job has a [#permit]
  /// @throws InputException if a header is not allowed
  void addHeaders(ServiceCall call, Api api, URI uri, ObjectNode body, @Nullable Credential ofPod) {
    String keyHeader =
        api == Api.MESSAGES ? "x-api-key" : host == Host.AZURE ? "api-key" : "Authorization";
    boolean needsKey = !apiKey.isEmpty();
    if (takesExtras(api)) {
      Input headers = fields.context("headers");
      for (var header : headers.fields().properties()) {
        String name = header.getKey();
        if (usesIdentity && !headers.has(name)) continue;
        if (name.matches("(?i)host|content-length|transfer-encoding"))
          throw fields.wrong("headers", "without Host, Content-Length and Transfer-Encoding");
        call.header(name, headers.text(name));
        needsKey &= !name.equalsIgnoreCase(keyHeader);
      }
    }
    if (needsKey)
      call.header(keyHeader, keyHeader.equals("Authorization") ? "Bearer " + apiKey : apiKey);
    if (api == Api.MESSAGES) call.header("anthropic-version", ANTHROPIC_VERSION);
    else if (host == Host.VENDOR) {
      if (authentication.has("organizationId"))
        call.header("OpenAI-Organization", authentication.text("organizationId"));
      if (authentication.has("projectId"))
        call.header("OpenAI-Project", authentication.text("projectId"));
    }
    if (ofPod != null && host == Host.AZURE) {
      call.header("Authorization", "Bearer " + ofPod.token());
    } else if (ofPod != null || isSigned) {
      String service = api == Api.CONVERSE ? "bedrock" : "bedrock-mantle";
      Credential keys = ofPod == null ? givenKeys() : ofPod;
      AwsSignature.add(call, uri, Trees.bytes(body), service, region(), keys);
    }
  }

  private Credential givenKeys() {
    return new Credential(
        authentication.required("accessKey").strip(),
        authentication.required("secretKey").strip(),
        authentication.text("sessionToken").strip());
  }
}
