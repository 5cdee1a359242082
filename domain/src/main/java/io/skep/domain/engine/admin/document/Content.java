package io.skep.domain.engine.admin.document;

/// Identifies the file in which replicas store the bytes of a document.
///
/// @param name the file name: the upload's number, a dash and 16 hexadecimal digits. It is unique
///   for each upload, even across a restore
/// @param size in bytes
/// @param hash SHA-256, in hexadecimal digits
public record Content(String name, long size, String hash) {
  private static final int NONCE_DIGITS = 16;
  private static final int MAX_NUMBER_DIGITS = 18;

  static String name(long number, long nonce) {
    String digits = Long.toHexString(nonce);
    return number + "-" + "0".repeat(NONCE_DIGITS - digits.length()) + digits;
  }

  /// Parses the upload's number from a file name; returns -1 if the name is malformed.
  public static long numberOf(String name) {
    int dash = name.length() - NONCE_DIGITS - 1;
    if (dash < 1 || dash > MAX_NUMBER_DIGITS || name.charAt(dash) != '-') return -1;
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean isDigit = (c >= '0' && c <= '9') || (i > dash && c >= 'a' && c <= 'f');
      if (!isDigit && i != dash) return -1;
    }
    return Long.parseLong(name, 0, dash, 10);
  }
}
