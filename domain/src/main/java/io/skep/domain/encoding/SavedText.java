package io.skep.domain.encoding;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decodes text as editors and shells save it: UTF-8, or UTF-16 and UTF-32 with a byte order mark.
public final class SavedText {
  /// The order matters, because the byte order mark of UTF-32LE begins with that of UTF-16LE.
  private static final List<Charset> MARKED =
      List.of(UTF_32LE, UTF_32BE, UTF_8, UTF_16LE, UTF_16BE);

  private static final String MARK = "\uFEFF";

  private SavedText() {}

  /// The content has a byte that is invalid in its encoding.
  public static final class Undecodable extends Exception {
    private static final long serialVersionUID = 1L;

    private final String charset;
    private final int line;
    private final byte found;

    private Undecodable(Charset charset, int line, byte found) {
      super("Expected %s in line %d".formatted(charset, line));
      this.charset = charset.name();
      this.line = line;
      this.found = found;
    }

    /// The name of the expected encoding.
    public String charset() {
      return charset;
    }

    /// The line of the invalid byte, counted from 1.
    public int line() {
      return line;
    }

    /// The first invalid byte.
    public byte found() {
      return found;
    }
  }

  /// Returns the text without its byte order mark.
  public static String decode(byte[] content) throws Undecodable {
    Charset marked = markedCharset(content);
    return marked == null ? decode(content, UTF_8) : decode(afterMark(content, marked), marked);
  }

  /// Like [#decode(byte[])], for formats that begin with an ASCII character. A zero byte next to it
  /// identifies UTF-16 without a byte order mark.
  public static String decodeDocument(byte[] content) throws Undecodable {
    Charset charset = documentCharset(content);
    return decode(afterMark(content, charset), charset);
  }

  /// Like [#decodeDocument], but replaces invalid bytes.
  public static String lenient(byte[] content) {
    Charset charset = documentCharset(content);
    return new String(afterMark(content, charset), charset);
  }

  /// Returns JSON in UTF-8, which the JSON parser reads: the same array if it is in UTF-8 already.
  public static byte[] jsonInUtf8(byte[] content) {
    return documentCharset(content).equals(UTF_8) ? content : lenient(content).getBytes(UTF_8);
  }

  /// Converts content that has a byte order mark to UTF-8 without one. Returns other content as it
  /// is, so it may be binary.
  public static byte[] unmarked(byte[] content) {
    Charset marked = markedCharset(content);
    return marked == null
        ? content
        : new String(afterMark(content, marked), marked).getBytes(UTF_8);
  }

  private static Charset documentCharset(byte[] content) {
    Charset marked = markedCharset(content);
    if (marked != null) return marked;
    if (content.length < 2 || (content[0] == 0) == (content[1] == 0)) return UTF_8;
    return content[0] == 0 ? UTF_16BE : UTF_16LE;
  }

  private static @Nullable Charset markedCharset(byte[] content) {
    for (Charset charset : MARKED) if (markLength(content, charset) > 0) return charset;
    return null;
  }

  private static int markLength(byte[] content, Charset charset) {
    byte[] mark = MARK.getBytes(charset);
    int end = Math.min(mark.length, content.length);
    return Arrays.equals(mark, 0, mark.length, content, 0, end) ? mark.length : 0;
  }

  private static String decode(byte[] content, Charset charset) throws Undecodable {
    // Decoding replaces invalid bytes, so they differ after a round trip.
    String text = new String(content, charset);
    int invalid = Arrays.mismatch(content, text.getBytes(charset));
    if (invalid < 0) return text;
    long lineEnds =
        new String(content, 0, invalid, charset).chars().filter(each -> each == '\n').count();
    throw new Undecodable(
        charset, 1 + (int) lineEnds, content[Math.min(invalid, content.length - 1)]);
  }

  private static byte[] afterMark(byte[] content, Charset charset) {
    return Arrays.copyOfRange(content, markLength(content, charset), content.length);
  }
}
