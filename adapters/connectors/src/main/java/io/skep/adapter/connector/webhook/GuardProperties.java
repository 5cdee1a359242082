package io.skep.adapter.connector.webhook;

import static io.skep.adapter.connector.webhook.ElementProperties.wrong;

import io.skep.adapter.connector.core.InputException;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Property;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds properties that ask for a check of the sender which Skep would not make.
///
/// Templates leave empty properties in a model, and those of guards that are not selected. These
/// ask for nothing.
///
/// This applies under the rules of 0.4 too: they must not be a way to lose a check.
final class GuardProperties {
  private static final String HMAC_TOGGLE = "inbound.shouldValidateHmac";
  private static final String SLACK_SECRET = "inbound.slackSigningSecret";

  /// What older templates have in place of `inbound.auth.type`.
  private static final String FORMER_TYPE = "inbound.authorizationType";

  private static final Set<String> KNOWN =
      Set.of(
          "inbound.auth.type",
          "inbound.auth.username",
          "inbound.auth.password",
          "inbound.auth.apiKey",
          "inbound.auth.apiKeyLocator",
          "inbound.auth.jwt.jwkUrl",
          "inbound.auth.jwt.issuer",
          "inbound.auth.jwt.audience",
          "inbound.auth.jwt.requireExpiry",
          "inbound.auth.jwt.permissionsExpression",
          "inbound.auth.jwt.requiredPermissions",
          HMAC_TOGGLE,
          "inbound.hmacProvider",
          "inbound.hmacSecret",
          "inbound.hmacPreviousSecret",
          "inbound.hmacHeader",
          "inbound.hmacAlgorithm",
          "inbound.hmacScopes",
          "inbound.hmacTimestampHeader",
          "inbound.hmacTolerance",
          "inbound.hmacToleranceSeconds",
          SLACK_SECRET,
          "inbound.slackPreviousSigningSecret");

  private static final Pattern EMPTY = Pattern.compile("\\s*(=\\s*(\"\"|\\[\\s*]|null)?\\s*)?");

  private GuardProperties() {}

  /// @param isSigned whether the webhook verifies a signature
  /// @throws InputException for the first such property; it does not quote the value
  static void check(ConnectorElement element, Authentication authentication, boolean isSigned) {
    boolean isSignatureOff = !isSigned && !isEmpty(element.property(HMAC_TOGGLE));
    for (Property property : element.properties()) {
      String name = property.name();
      if (isEmpty(property.value()) || !isInUse(property, authentication, isSignatureOff)) continue;
      if (!KNOWN.contains(name)) {
        throw wrong(
            name,
            "is not an authentication or signature property that Skep can check. Correct or remove it.");
      }
      if (!property.value().equals(element.property(name)))
        throw wrong(name, "has several values. Keep one.");
      if (name.equals(SLACK_SECRET) && !isSigned)
        throw wrong(name, "works only on a Slack webhook. Use 'inbound.hmacSecret'.");
    }
  }

  private static boolean isInUse(
      Property property, Authentication authentication, boolean isSignatureOff) {
    if (property.name().equals(FORMER_TYPE)) {
      String type = property.value().strip();
      return !type.equalsIgnoreCase("none") && !type.equalsIgnoreCase(authentication.type());
    }
    String name = property.name().strip().toLowerCase(Locale.ROOT);
    if (name.startsWith("inbound.auth.jwt.") || name.startsWith("inbound.jwt."))
      return authentication instanceof Authentication.Jwt;
    if (name.startsWith("inbound.hmac") || name.startsWith("inbound.slack")) return !isSignatureOff;
    return name.startsWith("inbound.auth") || name.startsWith("inbound.shouldvalidate");
  }

  private static boolean isEmpty(String value) {
    return EMPTY.matcher(value).matches();
  }
}
