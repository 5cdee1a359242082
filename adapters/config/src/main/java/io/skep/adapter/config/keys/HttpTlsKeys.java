package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.resource;
import static io.skep.adapter.config.value.ValueType.text;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Lists;
import io.skep.adapter.config.value.CredentialFiles;
import io.skep.crypto.tls.Credentials;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// TLS for an HTTP port, by Spring Boot's keys.
public final class HttpTlsKeys {
  static final HttpTlsKeys REST =
      new HttpTlsKeys(
          "server.ssl.",
          "the REST API",
          "`true` if these keys set a certificate or key store, otherwise the same as for the Gateway API",
          "the same as for the Gateway API");
  public static final HttpTlsKeys MONITORING =
      new HttpTlsKeys(
          "management.server.ssl.",
          "the Monitoring API",
          "`true` if these keys set a certificate or key store, otherwise `false`",
          "the same as for the REST API");

  public static final List<Key<?>> ALL = Lists.concat(REST.all(), MONITORING.all());

  private final Key<Boolean> enabled;
  private final Key<Path> certificate;
  private final Key<Path> privateKey;
  private final Key<Path> keyStore;
  private final Key<String> storePassword;
  private final Key<String> alias;
  private final Key<String> keyPassword;

  private HttpTlsKeys(String prefix, String what, String whether, String otherCertificate) {
    enabled = Key.optional(prefix + "enabled", bool(), whether, "Whether " + what + " uses TLS");
    certificate =
        Key.optional(
            prefix + "certificate",
            resource(),
            otherCertificate,
            "PEM file with the certificate of %s, followed by its certificate chain"
                .formatted(what));
    privateKey =
        Key.optional(
            prefix + "certificate-private-key",
            resource(),
            "none",
            "PEM file with the certificate's private key");
    keyStore =
        Key.optional(
            prefix + "key-store",
            resource(),
            "none",
            "PKCS #12 or JKS file with the certificates and private key, as an alternative to the two PEM files");
    storePassword =
        Key.optional(prefix + "key-store-password", text(), "none", "Password of the key store");
    alias =
        Key.optional(
            prefix + "key-alias", text(), "the first key", "Alias of the key in the key store");
    keyPassword =
        Key.optional(
            prefix + "key-password", text(), "the key store password", "Password of the key");
  }

  /// Spring Boot gives its management port the TLS of `server.ssl`; here that has to be asked for,
  /// since probes and the command line call in plain text.
  public static Optional<String> warning(Configuration configuration) {
    if (!REST.isAskedFor(configuration)
        || MONITORING.isAskedFor(configuration)
        || configuration.isSet(MONITORING.enabled)) return Optional.empty();
    return Optional.of(
        "server.ssl.* applies only to the REST API, and the Monitoring API has no TLS. Set %s to true or false"
            .formatted(MONITORING.enabled.name()));
  }

  private boolean isAskedFor(Configuration configuration) {
    return configuration.of(
        enabled, configuration.isSet(certificate) || configuration.isSet(keyStore));
  }

  private List<Key<?>> all() {
    return List.of(enabled, certificate, privateKey, keyStore, storePassword, alias, keyPassword);
  }

  /// The certificate and key of the port.
  ///
  /// @param other is taken if these keys name no files
  /// @param isOnByDefault whether `other` is taken without being asked for
  /// @return `null` without TLS
  /// @throws IllegalArgumentException if TLS is asked for and cannot be had; the message names the
  ///   keys or the file
  public @Nullable Credentials credentials(
      Configuration configuration, @Nullable Credentials other, boolean isOnByDefault) {
    Boolean asked = configuration.of(enabled);
    if (Boolean.FALSE.equals(asked)) return null;
    Path chain = configuration.file(certificate);
    Path key = configuration.file(privateKey);
    Path store = configuration.file(keyStore);
    if (chain == null && key == null && store == null) {
      if (asked == null) return isOnByDefault ? other : null;
      if (other != null) return other;
    }
    if (store == null && chain != null && key != null) {
      return new Credentials(() -> CredentialFiles.pem(chain, key));
    }
    if (store != null && chain == null && key == null) {
      String password = configuration.of(storePassword, "");
      String name = configuration.of(alias, "");
      String ofKey = configuration.of(keyPassword, "");
      return new Credentials(
          () ->
              CredentialFiles.keyStore(store, password, name, ofKey.isEmpty() ? password : ofKey));
    }
    throw new IllegalArgumentException(
        "TLS needs either %s and %s, or %s, but %s"
            .formatted(
                certificate.name(),
                privateKey.name(),
                keyStore.name(),
                store != null ? "keys of both alternatives are set" : "a required key is missing"));
  }
}
