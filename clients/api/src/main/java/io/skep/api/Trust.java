package io.skep.api;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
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
    String problem = "Cannot read certificates in '%s' of %s: %s";
    try (InputStream in = new ByteArrayInputStream(unmarked(Files.readAllBytes(Path.of(file))))) {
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
      throw new ClientException.Misuse(problem.formatted(file, setting, ClientException.reason(e)));
    } catch (GeneralSecurityException | InvalidPathException e) {
      throw new ClientException.Misuse(problem.formatted(file, setting, e.getMessage()));
    }
  }

  /// The JDK does not find a certificate behind a byte order mark, nor in UTF-16.
  private static byte[] unmarked(byte[] content) {
    boolean isUtf16 =
        content.length > 1 && (content[0] == (byte) 0xff || content[0] == (byte) 0xfe);
    if (isUtf16) return new String(content, UTF_16).getBytes(UTF_8);
    String text = new String(content, UTF_8);
    return text.startsWith("\uFEFF") ? text.substring(1).getBytes(UTF_8) : content;
  }
}
