package io.skep.adapter.connector.rest;

import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.job.Input;
import io.skep.crypto.tls.Pkcs8;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// The certificate that a call shows, and those that it trusts, from texts in PEM.
///
/// @param tls the input `clientTls`
record ClientTls(Input tls) {
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");
  private static final String CERTIFICATE = "clientCertificate";
  private static final String KEY = "clientPrivateKey";
  private static final String TRUSTED = "trustedCertificate";

  /// `null` if the model gives nothing.
  ///
  /// @param alsoUsual whether the JVM's authorities count beside a trusted certificate
  @Nullable SSLContext context(boolean alsoUsual) {
    boolean hasIdentity = tls.has(CERTIFICATE) || tls.has(KEY);
    if (!hasIdentity && !tls.has(TRUSTED)) return null;
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(hasIdentity ? identity() : null, trust(alsoUsual).getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new InputException("Expected 'clientTls' to be of use, but: " + e.getMessage());
    }
  }

  private KeyManager[] identity() throws GeneralSecurityException, IOException {
    List<Certificate> chain = certificates(CERTIFICATE);
    KeyStore store = emptyStore();
    char[] none = {};
    PrivateKey key = key(chain.getFirst().getPublicKey());
    store.setKeyEntry("client", key, none, chain.toArray(Certificate[]::new));
    var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(store, none);
    return managers.getKeyManagers();
  }

  private TrustManagerFactory trust(boolean alsoUsual)
      throws GeneralSecurityException, IOException {
    var usual = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    usual.init((KeyStore) null);
    if (!tls.has(TRUSTED)) return usual;
    List<Certificate> trusted = certificates(TRUSTED);
    if (alsoUsual && usual.getTrustManagers()[0] instanceof X509TrustManager authorities)
      trusted.addAll(List.of(authorities.getAcceptedIssuers()));
    KeyStore store = emptyStore();
    for (int i = 0; i < trusted.size(); i++)
      store.setCertificateEntry("trusted" + i, trusted.get(i));
    var own = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    own.init(store);
    return own;
  }

  /// Of a kind that derives no key from the password, which would take each call a while.
  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  private List<Certificate> certificates(String name) {
    var certificates = new ArrayList<Certificate>();
    try {
      var factory = CertificateFactory.getInstance("X.509");
      for (MatchResult block : blocks(name, "CERTIFICATE"))
        certificates.add(factory.generateCertificate(new ByteArrayInputStream(bytes(block))));
      if (!certificates.isEmpty()) return certificates;
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      // Reported below.
    }
    throw tls.wrong(name, "certificates in PEM");
  }

  private PrivateKey key(PublicKey publicKey) {
    List<MatchResult> blocks = blocks(KEY, "PRIVATE KEY");
    try {
      if (!blocks.isEmpty()) {
        byte[] bytes = bytes(blocks.getFirst());
        PKCS8EncodedKeySpec spec =
            switch (blocks.getFirst().group(1)) {
              case "PRIVATE KEY" -> new PKCS8EncodedKeySpec(bytes);
              case "ENCRYPTED PRIVATE KEY" -> decrypted(new EncryptedPrivateKeyInfo(bytes));
              default -> new PKCS8EncodedKeySpec(Pkcs8.of(bytes, publicKey));
            };
        return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(spec);
      }
    } catch (GeneralSecurityException | IOException | IllegalArgumentException _) {
      // Reported below.
    }
    throw tls.wrong(
        KEY, "the certificate's key in PEM, plain or in PKCS #8 that 'privateKeyPassword' opens");
  }

  private PKCS8EncodedKeySpec decrypted(EncryptedPrivateKeyInfo info)
      throws GeneralSecurityException {
    var password = new PBEKeySpec(tls.required("privateKeyPassword").toCharArray());
    return info.getKeySpec(
        SecretKeyFactory.getInstance(info.getAlgName()).generateSecret(password));
  }

  private List<MatchResult> blocks(String name, String kind) {
    // In an environment variable line breaks are often spelt out.
    String text = tls.required(name).replace("\\n", "\n").replace("\\r", "");
    return PEM.matcher(text).results().filter(block -> block.group(1).endsWith(kind)).toList();
  }

  private static byte[] bytes(MatchResult block) {
    return Base64.getMimeDecoder().decode(block.group(2));
  }
}
