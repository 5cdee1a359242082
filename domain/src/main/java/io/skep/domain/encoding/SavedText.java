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
    if (markedCharset(content) != null
        || content.length < 2
        || (content[0] == 0) == (content[1] == 0)) return decode(content);
    return decode(content, content[0] == 0 ? UTF_16BE : UTF_16LE);
  }

  /// Converts content that has a byte order mark to UTF-8 without one. Returns other content as it
  /// is, so it may be binary.
  public static byte[] unmarked(byte[] content) {
    Charset marked = markedCharset(content);
    return marked == null
        ? content
        : new String(afterMark(content, marked), marked).getBytes(UTF_8);
  }

  private static @Nullable Charset markedCharset(byte[] content) {
    for (Charset charset : MARKED) {
      byte[] mark = MARK.getBytes(charset);
      if (Arrays.equals(mark, Arrays.copyOf(content, mark.length)) && content.length >= mark.length)
        return charset;
    }
    return null;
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
    return Arrays.copyOfRange(content, MARK.getBytes(charset).length, content.length);
  }
}
