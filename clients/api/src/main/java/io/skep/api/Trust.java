package io.skep.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// The certificates that a client trusts: those of the JVM, and those in a PEM file.
///
/// @param file path of the PEM file; empty for none
/// @param setting the option or environment variable that names the file, for error messages
public record Trust(String file, String setting) {
  /// What the user can do about a rejected certificate.
  public String hint() {
    return "If the server uses a private certificate authority, set %s to its PEM file"
        .formatted(setting);
  }

  /// Reads the file.
  ///
  /// @return `null` if there is no file, so that the JVM's default applies
  /// @throws ClientException.Misuse if the file cannot be read or has no certificates
  public @Nullable SSLContext context() {
    if (file.isEmpty()) return null;
    String expected = "Expected certificates in '%s' of %s, but %s";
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
      throw new ClientException.Misuse(
          expected.formatted(file, setting, ClientException.reason(e)));
    } catch (GeneralSecurityException | InvalidPathException e) {
      throw new ClientException.Misuse(expected.formatted(file, setting, e.getMessage()));
    }
  }
}
