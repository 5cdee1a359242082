package io.skep.bootstrap.security;

import io.skep.crypto.tls.Identity;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// The authorities that everybody can get a certificate from, by the JDK's own list.
final class PublicAuthorities {
  private PublicAuthorities() {}

  /// Whether one of them is among the certificates, or has issued one. Members trust whoever the
  /// certificates in their own chain vouch for, which is then anybody.
  static boolean areBehind(Identity identity) {
    for (X509Certificate authority : all()) {
      for (X509Certificate certificate : identity.chain()) {
        if (certificate.equals(authority) || isIssuedBy(certificate, authority)) return true;
      }
    }
    return false;
  }

  private static boolean isIssuedBy(X509Certificate certificate, X509Certificate authority) {
    if (!certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal())) {
      return false;
    }
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static X509Certificate[] all() {
    try {
      var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
      return ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Expected the JDK to list authorities", e);
    }
  }
}
