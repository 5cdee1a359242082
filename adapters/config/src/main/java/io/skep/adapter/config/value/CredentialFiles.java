package io.skep.adapter.config.value;

import io.skep.crypto.tls.Identity;
import io.skep.crypto.tls.Pkcs8;
import io.skep.domain.encoding.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads certificates and private keys, and checks that they are of use. Messages name the file.
public final class CredentialFiles {
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

  private CredentialFiles() {}

  public static Identity pem(Path chainFile, Path keyFile) {
    List<X509Certificate> chain = chain(chainFile);
    PrivateKey key = key(keyFile, chain.getFirst().getPublicKey());
    return checked(new Identity(key, chain), chainFile, keyFile);
  }

  /// The certificates in a PEM file, one or more.
  ///
  /// @throws IllegalArgumentException if it cannot be read, or has none
  public static List<X509Certificate> chain(Path file) {
    try (InputStream in = new ByteArrayInputStream(SavedText.unmarked(Files.readAllBytes(file)))) {
      var chain = new ArrayList<X509Certificate>();
      for (var one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        chain.add((X509Certificate) one);
      }
      if (!chain.isEmpty()) return chain;
      throw new IllegalArgumentException(
          "There are no certificates in PEM in '%s'".formatted(file));
    } catch (IOException | GeneralSecurityException e) {
      throw unusable("certificates in PEM", file, e);
    }
  }

  private static PrivateKey key(Path file, PublicKey publicKey) {
    String algorithm = publicKey.getAlgorithm();
    try {
      // PEM is ASCII, but comments around it may be in any encoding.
      String text =
          new String(SavedText.unmarked(Files.readAllBytes(file)), StandardCharsets.ISO_8859_1);
      Matcher found = PEM.matcher(text);
      while (found.find()) {
        String kind = found.group(1);
        if (!kind.matches("(RSA |EC )?PRIVATE KEY")) continue;
        byte[] bytes = Base64.getMimeDecoder().decode(found.group(2));
        if (!kind.equals("PRIVATE KEY")) bytes = Pkcs8.of(bytes, publicKey);
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(bytes));
      }
      if (text.contains("PRIVATE KEY-----")) {
        throw new IllegalArgumentException(
            ("The private key in '%s' must be in PKCS #8, PKCS #1 or SEC 1 without a password,"
                    + " but it has another format. Convert it with: openssl pkcs8 -topk8 -nocrypt -in %s")
                .formatted(file, file));
      }
      throw new IllegalArgumentException("There is no private key in PEM in '%s'".formatted(file));
    } catch (IOException | GeneralSecurityException e) {
      throw unusable("the private key (%s) of the certificate".formatted(algorithm), file, e);
    }
  }

  public static Identity keyStore(Path file, String password) {
    return keyStore(file, password, "", password);
  }

  /// @param name the alias of the key; empty for the first
  public static Identity keyStore(Path file, String password, String name, String keyPassword) {
    try (InputStream in = Files.newInputStream(file)) {
      var store = KeyStore.getInstance("PKCS12");
      store.load(in, password.toCharArray());
      for (String alias : Collections.list(store.aliases())) {
        if (!name.isEmpty() && !name.equalsIgnoreCase(alias)) continue;
        if (!(store.getKey(alias, keyPassword.toCharArray()) instanceof PrivateKey key)) continue;
        var chain = new ArrayList<X509Certificate>();
        for (var one : store.getCertificateChain(alias)) chain.add((X509Certificate) one);
        return checked(new Identity(key, chain), file, file);
      }
      throw new IllegalArgumentException(
          "There is no private key%s in '%s'"
              .formatted(name.isEmpty() ? "" : " named '" + name + "'", file));
    } catch (IOException | GeneralSecurityException e) {
      throw unusable("a PKCS #12 key store that its password opens", file, e);
    }
  }

  private static Identity checked(Identity identity, Path chainFile, Path keyFile) {
    X509Certificate certificate = identity.chain().getFirst();
    try {
      certificate.checkValidity();
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "The certificate in '%s' is not valid now, but from %s to %s"
              .formatted(
                  chainFile,
                  certificate.getNotBefore().toInstant(),
                  certificate.getNotAfter().toInstant()),
          e);
    }
    if (!belongTogether(identity)) {
      throw new IllegalArgumentException(
          "The private key in '%s' does not match the first certificate in '%s'"
              .formatted(keyFile, chainFile));
    }
    return identity;
  }

  private static boolean belongTogether(Identity identity) {
    String algorithm =
        switch (identity.key().getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> identity.key().getAlgorithm();
        };
    try {
      var signature = Signature.getInstance(algorithm);
      signature.initSign(identity.key());
      signature.update((byte) 1);
      byte[] signed = signature.sign();
      signature.initVerify(identity.chain().getFirst().getPublicKey());
      signature.update((byte) 1);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static IllegalArgumentException unusable(String what, Path file, Exception e) {
    String why = e instanceof NoSuchFileException ? "there is no such file" : e.getMessage();
    return new IllegalArgumentException("Cannot read %s in '%s': %s".formatted(what, file, why), e);
  }
}
