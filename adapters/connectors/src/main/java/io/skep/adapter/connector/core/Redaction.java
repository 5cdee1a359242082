package io.skep.adapter.connector.core;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes the values of secrets from failure reports: verbatim, in upper or lower case,
/// URL-encoded, JSON-escaped, and within Base64. Not thread-safe.
///
/// It works on UTF-8 with one character for each byte, since that is what encodings encode.
public final class Redaction {
  public static final String MASK = "***";

  /// Shorter Base64 fragments often occur in a text by chance.
  private static final int LEAST_BASE64 = 4;

  /// Percent-encoding within percent-encoding within JSON.
  private static final int MOST_LAYERS = 3;

  private static final Pattern ESCAPE =
      Pattern.compile(
          "%\\p{XDigit}{2}|\\\\u[dD][89abAB]\\p{XDigit}{2}\\\\u\\p{XDigit}{4}|\\\\u\\p{XDigit}{4}"
              + "|\\\\[\"\\\\/nrt]");

  private final Set<String> needles = new HashSet<>();
  private final Set<String> values = new HashSet<>();

  /// Hides a value from now on.
  public void add(String value) {
    if (value.isBlank()) return;
    values.add(value.strip());
    needles.add(folded(bytesOf(value.strip())));
    byte[] bytes = value.getBytes(UTF_8);
    needles.add(folded(Base64.getEncoder().encodeToString(bytes)));
    // Within a longer text, such as user:password, it begins at any of three places of a group.
    for (int before = 0; before < 3; before++) {
      byte[] moved = new byte[before + bytes.length];
      System.arraycopy(bytes, 0, moved, before, bytes.length);
      int from = Math.ceilDiv(8 * before, 6);
      int to = 8 * moved.length / 6;
      if (to - from < LEAST_BASE64) continue;
      needles.add(folded(Base64.getEncoder().encodeToString(moved).substring(from, to)));
      needles.add(folded(Base64.getUrlEncoder().encodeToString(moved).substring(from, to)));
    }
  }

  /// The hidden values, without surrounding whitespace.
  public Set<String> values() {
    return Set.copyOf(values);
  }

  /// The text with [#MASK] in the place of each value.
  public String of(String text) {
    if (needles.isEmpty()) return text;
    String bytes = bytesOf(text);
    var hidden = new BitSet();
    mark(bytes, 0, hidden);
    if (hidden.isEmpty()) return text;
    var shown = new StringBuilder();
    int at = 0;
    for (int from = hidden.nextSetBit(0); from >= 0; from = hidden.nextSetBit(at)) {
      shown.append(bytes, at, from).append(MASK);
      at = hidden.nextClearBit(from);
    }
    return new String(
        shown.append(bytes, at, bytes.length()).toString().getBytes(ISO_8859_1), UTF_8);
  }

  /// A copy of an object without the values.
  ///
  /// @param ownLevels on how many levels the names are ours or the model's, and stay
  public ObjectNode of(ObjectNode object, int ownLevels) {
    if (needles.isEmpty()) return object;
    ObjectNode copy = Trees.object();
    for (var member : object.properties()) {
      copy.set(
          ownLevels > 0 ? member.getKey() : of(member.getKey()),
          value(member.getValue(), ownLevels - 1));
    }
    return copy;
  }

  private JsonNode value(JsonNode value, int ownLevels) {
    if (value instanceof ObjectNode object) return of(object, ownLevels);
    if (value instanceof ArrayNode items) {
      ArrayNode copy = items.arrayNode();
      items.forEach(item -> copy.add(value(item, 0)));
      return copy;
    }
    if (value.isTextual()) return TextNode.valueOf(of(value.asText()));
    return value.isNumber() && needles.contains(value.asText()) ? TextNode.valueOf(MASK) : value;
  }

  /// Sets the bits of the places where a value is, under however many layers are left.
  private void mark(String bytes, int layer, BitSet hidden) {
    String folded = folded(bytes);
    for (String needle : needles) {
      for (int at = folded.indexOf(needle); at >= 0; at = folded.indexOf(needle, at + 1))
        hidden.set(at, at + needle.length());
    }
    if (layer == MOST_LAYERS) return;
    // One kind at a time: the value itself may look like the other.
    markBelow(bytes, '%', layer, hidden);
    markBelow(bytes, '\\', layer, hidden);
  }

  private void markBelow(String bytes, char kind, int layer, BitSet hidden) {
    if (bytes.indexOf(kind) < 0) return;
    var decoded = new StringBuilder();
    // Where each decoded byte begins in the text; those of one escape begin at the same place.
    int[] begins = new int[bytes.length() + 1];
    Matcher escape = ESCAPE.matcher(bytes);
    for (int at = 0; at < bytes.length(); ) {
      boolean isEscape = bytes.charAt(at) == kind && escape.region(at, bytes.length()).lookingAt();
      int from = decoded.length();
      if (isEscape) decoded.append(unescaped(escape.group()));
      else decoded.append(bytes.charAt(at));
      for (int i = from; i < decoded.length(); i++) begins[i] = at;
      at = isEscape ? escape.end() : at + 1;
    }
    if (decoded.length() == bytes.length()) return;
    begins[decoded.length()] = bytes.length();
    var below = new BitSet();
    mark(decoded.toString(), layer + 1, below);
    for (int from = below.nextSetBit(0); from >= 0; ) {
      int to = below.nextClearBit(from);
      hidden.set(begins[from], begins[to]);
      from = below.nextSetBit(to);
    }
  }

  private static String unescaped(String escape) {
    if (escape.charAt(0) == '%') return Character.toString(HexFormat.fromHexDigits(escape, 1, 3));
    return switch (escape.charAt(1)) {
      case 'n' -> "\n";
      case 'r' -> "\r";
      case 't' -> "\t";
      case 'u' -> {
        var text = new StringBuilder();
        for (int at = 0; at < escape.length(); at += 6)
          text.append((char) HexFormat.fromHexDigits(escape, at + 2, at + 6));
        yield bytesOf(text.toString());
      }
      default -> escape.substring(1);
    };
  }

  private static String bytesOf(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  /// Hosts come back in lower case, and the blanks of forms as plus signs.
  private static String folded(String bytes) {
    char[] chars = bytes.toCharArray();
    for (int i = 0; i < chars.length; i++) {
      if (chars[i] >= 'A' && chars[i] <= 'Z') chars[i] = Character.toLowerCase(chars[i]);
      else if (chars[i] == '+') chars[i] = ' ';
    }
    return new String(chars);
  }
}
