package io.skep.adapter.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.port.out.security.Signatures;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Signs document links by HMAC, with the JDK's provider.
final class HmacSignatures implements Signatures {
  private static final String ALGORITHM = "HmacSHA256";

  @Override
  public String sign(String key, String text) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(HexFormat.of().parseHex(key), ALGORITHM));
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Expected HMAC-SHA256, which every JDK has", e);
    }
  }
}
