package io.skep.domain.engine.admin.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// Finds text in Base64, in which Skep stores `File` and `Bytes` variables and binary resources.
public final class Base64Texts {
  /// The number of Base64 characters that encode [SearchedValues#MIN_LENGTH] bytes.
  private static final int MIN_CHARS = 6;

  private Base64Texts() {}

  /// Returns three fragments, one for each byte alignment. If encoded bytes contain the value in
  /// UTF-8, their Base64 text contains one of the fragments.
  public static List<String> fragments(String value) {
    byte[] bytes = value.getBytes(UTF_8);
    var fragments = new ArrayList<String>();
    for (int offset = 0; offset < 3; offset++) {
      byte[] shifted = new byte[offset + bytes.length];
      System.arraycopy(bytes, 0, shifted, offset, bytes.length);
      // The characters at both ends also depend on the neighboring bytes.
      String encoded = Base64.getEncoder().encodeToString(shifted);
      fragments.add(encoded.substring(Math.ceilDiv(8 * offset, 6), 8 * shifted.length / 6));
    }
    return fragments;
  }

  /// Decodes the text if it is Base64, or else each JSON string in it that is Base64, as UTF-8.
  static List<String> decodedIn(String text) {
    var decoded = new ArrayList<String>();
    int start = 0;
    do {
      int end = start;
      while (end < text.length() && isDigit(text.charAt(end))) end++;
      int after = end;
      while (after < text.length() && text.charAt(after) == '=') after++;
      // In JSON within a string, the quotes are escaped.
      boolean isWhole = after == text.length() || "\"\\".indexOf(text.charAt(after)) >= 0;
      if (isWhole && end - start >= MIN_CHARS && (end - start) % 4 != 1)
        decoded.add(new String(Base64.getDecoder().decode(text.substring(start, end)), UTF_8));
      start = text.indexOf('"', after) + 1;
    } while (start > 0);
    return decoded;
  }

  private static boolean isDigit(char c) {
    return (c < 0x80 && Character.isLetterOrDigit(c)) || c == '+' || c == '/';
  }
}
