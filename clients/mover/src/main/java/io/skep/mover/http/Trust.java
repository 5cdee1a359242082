package io.skep.mover.http;

import io.skep.api.ClientException;
import io.skep.mover.source.SavedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// The certificates that a source may have.
final class Trust {
  private Trust() {}

  /// Those that the JVM trusts, and those in the PEM file of `SKEP_SOURCE_CA_CERTIFICATE`.
  ///
  /// @return `null` if that is not set
  static @Nullable SSLContext ofSource(Map<String, String> environment) {
    String file = SourceEndpoint.variable(environment, "CA_CERTIFICATE");
    if (file.isEmpty()) return null;
    String expected = "Expected certificates in '%s' of SKEP_SOURCE_CA_CERTIFICATE, but %s";
    try (InputStream in = Files.newInputStream(Path.of(file))) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate own : CertificateFactory.getInstance("X.509").generateCertificates(in))
        store.setCertificateEntry("own" + store.size(), own);
      if (store.size() == 0) throw new CertificateException("there are none");
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init((KeyStore) null);
      for (Certificate known :
          ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers())
        store.setCertificateEntry("known" + store.size(), known);
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException e) {
      throw new ClientException.Misuse(expected.formatted(file, SavedFile.reason(e)));
    } catch (GeneralSecurityException e) {
      throw new ClientException.Misuse(expected.formatted(file, e.getMessage()));
    }
  }
}
