package io.skep.adapter.config.keys.access;

import static io.skep.adapter.access.SignInSettings.BASE_URL;
import static io.skep.adapter.access.SignInSettings.CALLBACK;

import io.skep.adapter.access.SignInSettings.Assertion;
import io.skep.adapter.access.SignInSettings.Client;
import io.skep.adapter.access.SignInSettings.Endpoints;
import io.skep.adapter.access.SignInSettings.Registration;
import io.skep.adapter.config.Key;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads how Skep is known to one identity provider. What makes no sense is thrown as
/// [IllegalArgumentException], with the key's name.
record Registrations(ProviderConfiguration provider) {
  /// Parameters that Skep sets, that would replace those, or that must not reach a browser.
  private static final Set<String> RESERVED =
      Set.of(
          "client_assertion",
          "client_assertion_type",
          "client_id",
          "client_secret",
          "code_challenge",
          "code_challenge_method",
          "code_verifier",
          "nonce",
          "redirect_uri",
          "request",
          "request_uri",
          "response_mode",
          "response_type",
          "scope",
          "state");

  Registration read() {
    String clientId = provider.of(SignInKeys.CLIENT_ID, "");
    List<String> scope =
        provider.of(SignInKeys.SCOPE).stream()
            .flatMap(words -> List.of(words.strip().split("\\s+", -1)).stream())
            .filter(word -> !word.isEmpty())
            .toList();
    return new Registration(
        provider.id(),
        name(),
        scope,
        parameters(),
        clientId.isBlank() ? null : client(clientId),
        provider.of(SignInKeys.CLI_CLIENT_ID));
  }

  private Map<String, String> parameters() {
    Map<String, String> parameters = provider.of(SignInKeys.PARAMETERS, Map.of());
    parameters.forEach(this::checkParameter);
    return parameters;
  }

  private void checkParameter(String name, String value) {
    String key = provider.name(SignInKeys.PARAMETERS);
    if (!name.matches("[\\w.~:-]+"))
      throw new IllegalArgumentException(
          "The names in %s must consist of letters, digits and _.~:-, but one is '%s'"
              .formatted(key, name));
    boolean isDefault = name.equals("response_mode") && value.equals("query");
    if (RESERVED.contains(name.toLowerCase(Locale.ROOT)) && !isDefault)
      throw new IllegalArgumentException(
          "%s must not contain '%s', because Skep controls that parameter. Remove it; client-id, scope and redirect-uri have their own keys"
              .formatted(key, name));
  }

  private boolean isSkeps() {
    return provider.isPlain() && AccessKeys.hasIssuer(provider.configuration());
  }

  /// Empty if there is none.
  private String issuer() {
    return isSkeps()
        ? provider.configuration().of(AccessKeys.ISSUER)
        : provider.of(AuthenticationKeys.ISSUER, "");
  }

  private String name() {
    String name = provider.of(SignInKeys.CLIENT_NAME, "");
    if (!name.isBlank()) return name;
    String address = issuer().isEmpty() ? provider.of(SignInKeys.AUTHORIZATION_URI, "") : issuer();
    if (!provider.isPlain() || address.isEmpty()) return provider.id();
    return address.replaceAll("^https?://|(:[0-9]+)?(/.*)?$", "");
  }

  private Client client(String id) {
    String secret = provider.of(SignInKeys.CLIENT_SECRET, "");
    String algorithm = provider.of(SignInKeys.ID_TOKEN_ALGORITHM, "");
    String method = provider.of(SignInKeys.METHOD);
    boolean postsSecret = method.equals("client_secret_post");
    if (postsSecret && secret.isBlank())
      throw new IllegalArgumentException(
          "Set %s, because the client's method is client_secret_post"
              .formatted(provider.name(SignInKeys.CLIENT_SECRET)));
    return new Client(
        id,
        secret.isBlank() ? null : secret,
        postsSecret,
        method.equals("private_key_jwt") ? assertion() : null,
        redirectUri(),
        endpoints(),
        algorithm.isEmpty() ? null : algorithm,
        provider.of(SignInKeys.USER_INFO),
        provider.of(SignInKeys.PROVIDER_LOGOUT));
  }

  private String redirectUri() {
    String text = provider.of(SignInKeys.REDIRECT_URI, "");
    if (text.isEmpty()) return BASE_URL + CALLBACK;
    if (parse(text.replace(BASE_URL, "http://host")) != null) return text;
    throw new IllegalArgumentException(
        "%s must be %s%s or an address such as https://skep.example.com%s, but it is '%s'"
            .formatted(provider.name(SignInKeys.REDIRECT_URI), BASE_URL, CALLBACK, CALLBACK, text));
  }

  private Endpoints endpoints() {
    // As in Camunda, whose configurations often have both.
    if (!isSkeps() && !issuer().isEmpty()) return Endpoints.NONE;
    var endpoints =
        new Endpoints(
            address(SignInKeys.AUTHORIZATION_URI),
            address(SignInKeys.TOKEN_URI),
            address(SignInKeys.USER_INFO_URI),
            address(SignInKeys.END_SESSION_URI));
    if (endpoints.isEnough() || !issuer().isEmpty()) return endpoints;
    throw new IllegalArgumentException(
        "Set %s, or %s and %s, because %s is set"
            .formatted(
                provider.name(AuthenticationKeys.ISSUER),
                provider.name(SignInKeys.AUTHORIZATION_URI),
                provider.name(SignInKeys.TOKEN_URI),
                provider.name(SignInKeys.CLIENT_ID)));
  }

  private @Nullable URI address(Key<String> key) {
    String text = provider.of(key, "");
    URI address = parse(text);
    if (address != null || text.isEmpty()) return address;
    throw new IllegalArgumentException(
        "%s must be an address such as https://login.example.com/path, but it is '%s'"
            .formatted(provider.name(key), text));
  }

  private static @Nullable URI parse(String text) {
    try {
      return text.matches("https?://[^#]+") ? URI.create(text) : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  private static String digest(byte[] bytes) throws GeneralSecurityException {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(MessageDigest.getInstance("SHA-256").digest(bytes));
  }

  private Assertion assertion() {
    String key = provider.name(SignInKeys.KEYSTORE);
    if (!provider.isSet(SignInKeys.KEYSTORE))
      throw new IllegalArgumentException(
          "Set %s, because the client's method is private_key_jwt".formatted(key));
    Path file = provider.configuration().located(provider.of(SignInKeys.KEYSTORE));
    String password = provider.of(SignInKeys.KEYSTORE_PASSWORD, "");
    try {
      var store = KeyStore.getInstance(file.toFile(), password.toCharArray());
      List<String> aliases = Collections.list(store.aliases());
      String alias =
          provider.of(SignInKeys.KEY_ALIAS, aliases.size() == 1 ? aliases.getFirst() : "");
      if (store.getKey(alias, provider.of(SignInKeys.KEY_PASSWORD, password).toCharArray())
              instanceof PrivateKey own
          && List.of("RSA", "EC").contains(own.getAlgorithm())
          && store.getCertificate(alias) instanceof X509Certificate certificate)
        return new Assertion(
            own, digest(certificate.getPublicKey().getEncoded()), digest(certificate.getEncoded()));
      throw new IOException(
          "%s names none of this kind among %s"
              .formatted(provider.name(SignInKeys.KEY_ALIAS), aliases));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Cannot read an RSA or EC key with its certificate from '%s', which %s names: %s"
              .formatted(file, key, e.getMessage()),
          e);
    }
  }
}
