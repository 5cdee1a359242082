package io.skep.crypto.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;

/// A private key with its certificate chain, which a process presents in TLS handshakes.
///
/// @param chain the key's certificate, followed by those of its issuers; at least one
public record Identity(PrivateKey key, List<X509Certificate> chain) {
  private static final char[] NO_PASSWORD = {};

  public Identity {
    chain = List.copyOf(chain);
  }

  /// The earliest expiry time of the certificates.
  public Instant endsAt() {
    return chain.stream()
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Instant::compareTo)
        .orElseThrow();
  }

  /// @param alias the name of the key in the key manager
  X509ExtendedKeyManager keyManager(String alias) {
    try {
      var store = emptyStore();
      store.setKeyEntry(alias, key, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
      var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, NO_PASSWORD);
      return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(
          "Expected %s to be usable, but: %s".formatted(this, e.getMessage()), e);
    }
  }

  /// Trusts these certificates, and the certificates that one of them has signed.
  X509TrustManager trustManager() {
    try {
      var store = emptyStore();
      for (int i = 0; i < chain.size(); i++) store.setCertificateEntry("member-" + i, chain.get(i));
      var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return (X509TrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(
          "Expected the certificates of %s to be trusted, but: %s"
              .formatted(chain.getFirst().getSubjectX500Principal(), e.getMessage()),
          e);
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }

  /// Omits the private key.
  @Override
  public String toString() {
    return "Credentials of " + chain.getFirst().getSubjectX500Principal();
  }
}
