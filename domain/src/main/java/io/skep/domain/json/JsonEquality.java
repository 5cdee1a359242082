package io.skep.domain.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.TreeMap;

/// Compares JSON values by their meaning. A client that parses a value and writes it again may
/// change the order of members and the notation of numbers.
public final class JsonEquality {
  /// Deeper values and longer numbers are compared as text, which bounds the stack and the time.
  private static final int MAX_DEPTH = 64;

  private static final int MAX_NUMBER_CHARS = 100;

  private JsonEquality() {}

  /// Whether two canonical JSON texts have the same value.
  public static boolean same(byte[] a, byte[] b) {
    return Arrays.equals(a, b)
        || normalized(a, new JsonReader(a), 0).equals(normalized(b, new JsonReader(b), 0));
  }

  private static String normalized(byte[] json, JsonReader reader, int depth) {
    char kind = reader.peek();
    if (depth == MAX_DEPTH || (kind != '{' && kind != '[')) {
      int from = reader.position();
      reader.skip();
      String text = new String(json, from, reader.position() - from, UTF_8);
      return kind == '-' || (kind >= '0' && kind <= '9') ? number(text) : text;
    }
    var out = new StringBuilder().append(kind);
    var members = new TreeMap<String, String>();
    reader.enter();
    while (reader.next()) {
      if (kind == '{') members.put(reader.name(), normalized(json, reader, depth + 1));
      else out.append(normalized(json, reader, depth + 1)).append(',');
    }
    members.forEach(
        (name, value) -> {
          Json.appendQuoted(out, name);
          out.append(':').append(value).append(',');
        });
    return out.append(kind == '{' ? '}' : ']').toString();
  }

  private static String number(String text) {
    if (text.length() > MAX_NUMBER_CHARS) return text;
    try {
      return new BigDecimal(text).stripTrailingZeros().toString();
    } catch (NumberFormatException | ArithmeticException _) {
      // The exponent is out of range.
      return text;
    }
  }
}
