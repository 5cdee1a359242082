package io.skep.crypto.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.HexFormat;

/// Converts a private key from PKCS #1 or SEC 1, which cert-manager and older OpenSSL write, to
/// PKCS #8, which the JDK reads. PKCS #8 prefixes such a key with a version and an algorithm (RFC
/// 5208, section 5).
public final class Pkcs8 {
  private static final int INTEGER = 0x02;
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;

  private Pkcs8() {}

  /// Converts a key to PKCS #8.
  ///
  /// @param publicKey of the certificate; its encoding begins with the algorithm, curve included
  public static byte[] of(byte[] privateKey, PublicKey publicKey) {
    byte[] info = publicKey.getEncoded();
    int start = 2 + lengthBytes(info, 0);
    int header = 2 + lengthBytes(info, start);
    int length =
        header == 2 ? info[start + 1] : new BigInteger(1, info, start + 2, header - 2).intValue();
    return wrap(privateKey, Arrays.copyOfRange(info, start, start + header + length));
  }

  /// Converts an RSA key that has no certificate to PKCS #8.
  public static byte[] ofRsa(byte[] privateKey) {
    // The algorithm rsaEncryption, 1.2.840.113549.1.1.1, without parameters.
    return wrap(privateKey, HexFormat.of().parseHex("300d06092a864886f70d0101010500"));
  }

  private static byte[] wrap(byte[] privateKey, byte[] algorithm) {
    var content = new ByteArrayOutputStream();
    content.writeBytes(element(INTEGER, new byte[] {0}));
    content.writeBytes(algorithm);
    content.writeBytes(element(OCTET_STRING, privateKey));
    return element(SEQUENCE, content.toByteArray());
  }

  /// The number of additional length bytes of the DER element at this offset.
  private static int lengthBytes(byte[] der, int at) {
    return der[at + 1] < 0 ? der[at + 1] & 0x7f : 0;
  }

  private static byte[] element(int tag, byte[] content) {
    var der = new ByteArrayOutputStream();
    der.write(tag);
    if (content.length < 0x80) {
      der.write(content.length);
    } else {
      int count = (39 - Integer.numberOfLeadingZeros(content.length)) / 8;
      der.write(0x80 | count);
      for (int i = count - 1; i >= 0; i--) der.write(content.length >> (8 * i));
    }
    der.writeBytes(content);
    return der.toByteArray();
  }
}
