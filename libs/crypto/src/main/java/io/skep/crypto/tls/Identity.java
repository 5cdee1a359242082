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

/// A private key and the certificates that say whose it is.
///
/// @param chain the key's certificate, and those that vouch for it; one at least
public record Identity(PrivateKey key, List<X509Certificate> chain) {
  private static final char[] NO_PASSWORD = {};

  public Identity {
    chain = List.copyOf(chain);
  }

  /// When the first of the certificates ends.
  public Instant endsAt() {
    return chain.stream()
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Instant::compareTo)
        .orElseThrow();
  }

  /// @param alias what the key is called in it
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

  /// Trusts these certificates, and those that one of these vouches for.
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

  /// The private key is nobody's business.
  @Override
  public String toString() {
    return "Credentials of " + chain.getFirst().getSubjectX500Principal();
  }
}
