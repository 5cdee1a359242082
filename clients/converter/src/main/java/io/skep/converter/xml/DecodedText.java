package io.skep.converter.xml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The text of a file, in whichever encoding an editor has saved it. Editors do not update the XML
/// declaration, so the bytes count first.
///
/// @param guess the encoding that was taken against the file's word; empty if there is no doubt
public record DecodedText(String text, String guess) {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final Pattern DECLARED =
      Pattern.compile("\\s*<\\?xml[^>]*encoding\\s*=\\s*[\"']([^\"']*)");

  /// Decodes a file, without its byte order mark.
  ///
  /// @throws UnreadableException if it declares an encoding that Java lacks
  public static DecodedText of(byte[] content) throws UnreadableException {
    Charset marked = marked(content);
    if (marked != null) return decode(content, marked, marked);
    Charset declared = declared(content);
    if (declared.equals(UTF_8)) return decode(content, UTF_8, WINDOWS);
    // Text in an encoding of single bytes is hardly ever valid UTF-8 by chance.
    String asUtf8 = strictly(content, UTF_8);
    String asDeclared = new String(content, declared.equals(ISO_8859_1) ? WINDOWS : declared);
    if (asUtf8 == null) return new DecodedText(asDeclared, "");
    return new DecodedText(asUtf8, asUtf8.equals(asDeclared) ? "" : UTF_8.name());
  }

  private static DecodedText decode(byte[] content, Charset charset, Charset otherwise) {
    String exact = strictly(content, charset);
    String text = exact == null ? new String(content, otherwise) : exact;
    return new DecodedText(
        text.startsWith("\uFEFF") ? text.substring(1) : text,
        exact == null ? otherwise.name() : "");
  }

  private static @Nullable String strictly(byte[] content, Charset charset) {
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException _) {
      return null;
    }
  }

  /// By a byte order mark, or by the zero in the first character.
  private static @Nullable Charset marked(byte[] content) {
    if (content.length < 2) return null;
    int first = content[0] & 0xff;
    int second = content[1] & 0xff;
    if (first == 0xef && second == 0xbb) return UTF_8;
    if ((first == 0xff && second == 0xfe) || second == 0) return UTF_16LE;
    return (first == 0xfe && second == 0xff) || first == 0 ? UTF_16BE : null;
  }

  private static Charset declared(byte[] content) throws UnreadableException {
    Matcher found =
        DECLARED.matcher(new String(content, 0, Math.min(content.length, 200), ISO_8859_1));
    if (!found.lookingAt()) return UTF_8;
    try {
      Charset charset = Charset.forName(found.group(1));
      boolean isAscii = charset.name().equals("US-ASCII");
      return isAscii || charset.name().startsWith("UTF-") ? UTF_8 : charset;
    } catch (IllegalArgumentException _) {
      throw new UnreadableException(
          1, "Expected an encoding such as UTF-8, but found '%s'".formatted(found.group(1)));
    }
  }
}
