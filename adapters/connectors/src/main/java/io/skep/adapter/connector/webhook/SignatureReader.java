package io.skep.adapter.connector.webhook;

import static io.skep.adapter.connector.webhook.ElementProperties.wrong;

import io.skep.adapter.connector.webhook.CustomScheme.Scope;
import java.time.Duration;
import java.util.Locale;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Reads a webhook's [Signature] from its properties.
///
/// A named provider uses `inbound.hmacSecret` too. A runtime that does not know the provider then
/// rejects the requests, instead of accepting them without a signature.
record SignatureReader(ElementProperties properties) {
  private static final String TOGGLE = "inbound.shouldValidateHmac";
  private static final String PROVIDER = "inbound.hmacProvider";
  private static final String SECRET = "inbound.hmacSecret";
  private static final String PREVIOUS_SECRET = "inbound.hmacPreviousSecret";
  private static final Duration DEFAULT_TOLERANCE = Duration.ofMinutes(5);

  /// `null` if requests are not signed.
  @Nullable Signature ofWebhook() {
    boolean isOn =
        properties.has(TOGGLE)
            ? properties.choice(TOGGLE, "disabled", "enabled").equals("enabled")
            : properties.has(SECRET) || properties.has(PREVIOUS_SECRET) || properties.has(PROVIDER);
    if (!isOn) return null;
    String secret = properties.credential(SECRET);
    return new Signature(
        scheme(), secret, properties.optionalCredential(PREVIOUS_SECRET), toleranceSeconds());
  }

  Signature ofSlackWebhook() {
    return new Signature(
        ProviderScheme.SLACK,
        properties.credential("inbound.slackSigningSecret"),
        properties.optionalCredential("inbound.slackPreviousSigningSecret"),
        toleranceSeconds());
  }

  private long toleranceSeconds() {
    String name = properties.either("inbound.hmacTolerance", "inbound.hmacToleranceSeconds");
    return properties.duration(name, DEFAULT_TOLERANCE).toSeconds();
  }

  private SignatureScheme scheme() {
    String provider =
        properties.choice(
            PROVIDER, "custom", "slack", "stripe", "standardwebhooks", "github", "twilio");
    return switch (provider) {
      case "slack" -> ProviderScheme.SLACK;
      case "stripe" -> ProviderScheme.STRIPE;
      case "standardwebhooks" -> ProviderScheme.STANDARD_WEBHOOKS;
      case "github" -> ProviderScheme.GITHUB;
      case "twilio" -> ProviderScheme.TWILIO;
      default -> customScheme();
    };
  }

  private CustomScheme customScheme() {
    String bits = properties.choice("inbound.hmacAlgorithm", "sha_256", "sha_1", "sha_512");
    var scopes = new TreeSet<String>();
    for (String scope : properties.texts("inbound.hmacScopes"))
      scopes.add(scope.toUpperCase(Locale.ROOT));
    boolean isTimed = scopes.remove("TIMESTAMP");
    return new CustomScheme(
        headerName("inbound.hmacHeader"),
        "HmacSHA" + bits.substring("sha_".length()),
        scopeOf(String.join(" ", scopes)),
        isTimed ? headerName("inbound.hmacTimestampHeader") : "");
  }

  private String headerName(String name) {
    return properties.required(name).strip().toLowerCase(Locale.ROOT);
  }

  /// @param sorted the names in alphabetical order, with blanks between them
  private static Scope scopeOf(String sorted) {
    return switch (sorted) {
      case "", "BODY" -> Scope.BODY;
      case "PARAMETERS URL" -> Scope.URL_AND_PARAMETERS;
      case "BODY URL" -> Scope.URL_AND_BODY;
      case "BODY PARAMETERS URL" -> Scope.ALL;
      default ->
          throw wrong(
              "inbound.hmacScopes",
              "cannot be %s. Use BODY, or URL with BODY, PARAMETERS or both. You can add TIMESTAMP."
                  .formatted(sorted));
    };
  }
}
