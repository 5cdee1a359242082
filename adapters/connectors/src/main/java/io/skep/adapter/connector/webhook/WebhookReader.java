package io.skep.adapter.connector.webhook;

import static io.skep.adapter.connector.webhook.ElementProperties.wrong;

import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.core.ResultMapping;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.webhook.Webhook.Formula;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Makes a [Webhook] of an element's properties. A guard that is named and cannot be understood
/// makes the webhook unusable; it is never left out.
///
/// @param serves whether this gateway serves a connector type
record WebhookReader(JsonFeel feel, Duration usualTtl, Predicate<String> serves) {
  static final int MAX_CONTEXT_LENGTH = 256;

  private static final Pattern CONTEXT = Pattern.compile("[A-Za-z0-9]++(?:[-_][A-Za-z0-9]++)*+");
  private static final List<String> ANY_METHOD = List.of("GET", "POST", "PUT", "PATCH", "DELETE");
  private static final String AUTH = "inbound.auth.";
  private static final String SECOND_WORD = "=split(request.headers.authorization, \" \")[2]";
  private static final String SLACK_CHALLENGE =
      "=if body.type = \"url_verification\" then {body: {challenge: body.challenge}} else null";

  /// The inbound elements of a version that this gateway serves as webhooks.
  List<ConnectorElement> webhooksOf(InboundVersion version) {
    return version.elements().stream()
        .filter(element -> ConnectorSettings.WEBHOOK_TYPES.contains(element.type()))
        .filter(element -> serves.test(element.type()))
        .toList();
  }

  /// Whether a text can be the last part of a webhook's address.
  static boolean isContext(String text) {
    return text.length() <= MAX_CONTEXT_LENGTH && CONTEXT.matcher(text).matches();
  }

  /// @throws InputException if the properties cannot work; the message says which and why
  Webhook read(ConnectorElement element) {
    checkPlace(element);
    ModelRules rules = Objects.requireNonNull(element.rules());
    var properties = new ElementProperties(element, feel, rules);
    String method =
        properties.choice("inbound.method", "any", "get", "post", "put", "patch", "delete", "head");
    Formula result =
        properties.loggedFormula(properties.either("resultExpression", "inbound.variableMapping"));
    Authentication authentication = authentication(element, properties);
    var signatures = new SignatureReader(properties);
    Signature signature =
        element.type().equals(ConnectorSettings.SLACK_WEBHOOK)
            ? signatures.ofSlackWebhook()
            : signatures.ofWebhook();
    GuardProperties.check(element, authentication, signature != null);
    Formula verification = properties.formula("inbound.verificationExpression");
    Formula responseBody =
        properties.formula(
            properties.either("inbound.responseBodyExpression", "responseBodyExpression"));
    if (signature != null && signature.scheme() == ProviderScheme.SLACK) {
      verification = verification.orElse(SLACK_CHALLENGE);
      // Slack shows the response to a slash command to the user who typed it.
      responseBody = responseBody.orElse("=null");
    }
    return new Webhook(
        element.elementId(),
        element.trigger(),
        properties.textOf("name of the message", element.messageName()),
        method.equals("any") ? ANY_METHOD : List.of(method.toUpperCase(Locale.ROOT)),
        authentication,
        signature,
        verification,
        properties.formula(properties.either("activationCondition", "inbound.activationCondition")),
        properties.flag("consumeUnmatchedEvents"),
        correlationKey(element.trigger(), properties),
        properties.loggedFormula("messageIdExpression"),
        properties.duration("messageTtl", usualTtl).toMillis(),
        new ResultMapping(properties.text("resultVariable").strip(), result.text()),
        properties.flag(properties.either("synchronousResponse", "inbound.synchronousResponse")),
        properties.formula("inbound.responseExpression"),
        responseBody,
        properties.withSecrets(),
        rules);
  }

  private static void checkPlace(ConnectorElement element) {
    if (element.trigger() == Trigger.UNSUPPORTED) {
      throw new InputException(
          "A webhook does not work on this element. Put it on the none start event of a process, or on an element that waits for a message.");
    }
    if (isContext(element.context())) return;
    throw wrong(
        ConnectorElement.CONTEXT,
        "cannot be '%s'. Use up to %d letters and digits, with single '-' or '_' between them."
            .formatted(element.context(), MAX_CONTEXT_LENGTH));
  }

  private static Formula correlationKey(Trigger trigger, ElementProperties properties) {
    String name = "correlationKeyExpression";
    String need = properties.text("correlationRequired");
    boolean isNeeded =
        trigger == Trigger.MESSAGE_CATCH
            || (trigger == Trigger.MESSAGE_START && need.equals("required"));
    if (isNeeded && !properties.has(name))
      throw wrong(
          name, "is not set. Enter an expression that finds the correlation key in a request.");
    if (!isNeeded && (trigger == Trigger.NONE_START || need.equals("notRequired")))
      return new Formula(name, "", properties.rules());
    return properties.loggedFormula(name);
  }

  private static Authentication authentication(
      ConnectorElement element, ElementProperties properties) {
    if (!properties.has(AUTH + "type")) refuseStrayCredentials(element);
    return switch (properties.choice(AUTH + "type", "none", "basic", "apikey", "jwt")) {
      case "basic" ->
          new Authentication.Basic(
              properties.credential(AUTH + "username"), properties.credential(AUTH + "password"));
      case "apikey" -> {
        Formula locator = properties.formula(AUTH + "apiKeyLocator");
        yield new Authentication.ApiKey(
            properties.credential(AUTH + "apiKey"), locator.orElse(SECOND_WORD));
      }
      case "jwt" -> jwt(properties);
      default -> new Authentication.None();
    };
  }

  private static void refuseStrayCredentials(ConnectorElement element) {
    for (var property : element.properties()) {
      String name = property.name();
      if (!name.startsWith("inbound.auth") && !name.startsWith("inbound.jwt")) continue;
      if (property.value().isBlank() || property.value().equalsIgnoreCase("none")) continue;
      throw wrong(
          AUTH + "type",
          "is not set, although '%s' is. Choose the type of authentication.".formatted(name));
    }
  }

  private static Authentication jwt(ElementProperties properties) {
    List<String> required = properties.texts(AUTH + "jwt.requiredPermissions");
    Formula permissions = properties.formula(AUTH + "jwt.permissionsExpression");
    if (!required.isEmpty() && !permissions.isSet())
      throw wrong(
          permissions.property(),
          "is not set. Enter an expression that finds the permissions in a token.");
    String issuer = AUTH + "jwt.issuer";
    return new Authentication.Jwt(
        properties.unfilled(AUTH + "jwt.jwkUrl"),
        permissions,
        required,
        properties.has(issuer) ? properties.credential(issuer).strip() : "",
        properties.credentials(AUTH + "jwt.audience"),
        properties.flag(AUTH + "jwt.requireExpiry", properties.rules() != ModelRules.RELEASE_0_4));
  }
}
