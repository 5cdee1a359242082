package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.path;
import static io.skep.adapter.config.value.ValueType.text;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.CredentialFiles;
import io.skep.crypto.tls.Credentials;
import java.nio.file.Path;
import java.util.List;

/// TLS for some listeners: whether, and with which certificates.
public final class SecurityKeys {
  private static final String OF_CLIENTS = "between clients and the Gateway API";
  private static final String OF_MEMBERS =
      "between cluster nodes, on the Command API and the Internal API. Must be the same on all nodes";

  public static final SecurityKeys GATEWAY =
      new SecurityKeys(GatewayKeys.OWN + "security.", OF_CLIENTS, false);
  public static final SecurityKeys EMBEDDED_GATEWAY =
      new SecurityKeys(GatewayKeys.IN_BROKER + "security.", OF_CLIENTS, true);
  public static final SecurityKeys BROKER_NETWORK =
      new SecurityKeys("zeebe.broker.network.security.", OF_MEMBERS, false);
  public static final SecurityKeys GATEWAY_CLUSTER =
      new SecurityKeys(GatewayKeys.OWN + "cluster.security.", OF_MEMBERS, false);

  final Key<Boolean> enabled;
  final Key<Path> certificateChain;
  final Key<Path> privateKey;
  final Key<Path> keyStore;
  public final Key<String> keyStorePassword;

  private final String prefix;
  private final boolean shared;

  private SecurityKeys(String prefix, String where, boolean shared) {
    this.prefix = prefix;
    this.shared = shared;
    enabled = key(Key.of(prefix + "enabled", bool(), "false", "Whether TLS is enabled " + where));
    certificateChain =
        key(
            Key.optional(
                prefix + "certificateChainPath",
                path(),
                "none",
                "PEM file with the certificate, followed by its certificate chain"));
    privateKey =
        key(
            Key.optional(
                prefix + "privateKeyPath",
                path(),
                "none",
                "PEM file with the certificate's unencrypted private key (PKCS #8, PKCS #1 or SEC 1)"));
    keyStore =
        key(
            Key.optional(
                prefix + "keyStore.filePath",
                path(),
                "none",
                "PKCS #12 file with the certificates and private key, as an alternative to the two PEM files"));
    keyStorePassword =
        key(
            Key.optional(
                prefix + "keyStore.password", text(), "none", "Password of the PKCS #12 file"));
  }

  private <T> Key<T> key(Key<T> key) {
    if (!shared) return key;
    return key.alias(GatewayKeys.OWN + "security." + key.name().substring(prefix.length()), "");
  }

  public List<Key<?>> all() {
    return List.of(enabled, certificateChain, privateKey, keyStore, keyStorePassword);
  }

  /// @return `null` without TLS
  /// @throws IllegalArgumentException if certificates or key cannot be used; the message names the
  ///   file
  public Credentials credentials(Configuration configuration) {
    if (!configuration.of(enabled)) return null;
    Path store = configuration.file(keyStore);
    Path chain = configuration.file(certificateChain);
    Path key = configuration.file(privateKey);
    if (store != null && chain == null && key == null) {
      String password = configuration.of(keyStorePassword, "");
      return new Credentials(() -> CredentialFiles.keyStore(store, password));
    }
    if (store == null && chain != null && key != null) {
      return new Credentials(() -> CredentialFiles.pem(chain, key));
    }
    throw new IllegalArgumentException(
        "Set either %s and %s, or %s, because %s is true, but %s"
            .formatted(
                certificateChain.name(),
                privateKey.name(),
                keyStore.name(),
                enabled.name(),
                store != null ? "keys of both alternatives are set" : "a required key is missing"));
  }
}
