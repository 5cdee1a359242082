package io.skep.adapter.bpmn;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.encoding.SavedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.regex.Pattern;
import org.apache.commons.io.input.XmlStreamReader;
import org.apache.commons.io.input.XmlStreamReaderException;

/// Decodes an XML file as its parser does: by its declaration, or else by its byte order mark.
final class XmlText {
  private static final Pattern DECLARED =
      Pattern.compile("\\A(<\\?xml\\s[^>]*?encoding\\s*=\\s*[\"'])[^\"']*");

  /// A check decodes in pieces, because the heap already holds the file and its parsed model.
  private static final int PIECE_CHARS = 8_192;

  private XmlText() {}

  /// Returns the file's text without a byte order mark. The text is served as UTF-8, so any other
  /// encoding declaration is changed to UTF-8. A client can then save and redeploy the file.
  static String of(byte[] file) {
    try (var xml = XmlStreamReader.builder().setByteArray(file).get()) {
      String text = xml.readAllAsString();
      return Charset.forName(xml.getEncoding()).equals(UTF_8) ? text : declaringUtf8(text);
    } catch (IOException _) {
      // The parser knows a few names of encodings that Java does not.
      return SavedText.lenient(file);
    }
  }

  /// Says how the bytes contradict the declared encoding; empty if they do not.
  static String contradiction(byte[] file) {
    try (var xml = XmlStreamReader.builder().setByteArray(file).setLenient(false).get()) {
      Charset declared = Charset.forName(xml.getEncoding());
      CharsetDecoder decoder = declared.newDecoder();
      var bytes = ByteBuffer.wrap(file);
      var piece = CharBuffer.allocate(PIECE_CHARS);
      long line = 1;
      boolean isMarkup = false;
      for (var result = CoderResult.OVERFLOW; result.isOverflow(); ) {
        result = decoder.decode(bytes, piece.clear(), true);
        line += piece.flip().chars().filter(c -> c == '\n').count();
        if (result.isError()) return message(line, declared.name());
        isMarkup = isMarkup || piece.chars().anyMatch(c -> c == '<');
      }
      // Almost any bytes are valid UTF-16, but they do not give markup.
      return !isMarkup && SavedText.lenient(file).startsWith("<?xml")
          ? message(1, declared.name())
          : "";
    } catch (XmlStreamReaderException e) {
      // The byte order mark names another encoding, which matters only if it gives another text.
      boolean isSame = declaringUtf8(of(file)).equals(declaringUtf8(SavedText.lenient(file)));
      return isSame ? "" : message(1, e.getXmlEncoding());
    } catch (IOException _) {
      // The parser reports an unknown encoding, or an incomplete declaration.
      return "";
    }
  }

  private static String message(long line, String declared) {
    return "Error: Line=%d: Expected a file in its declared encoding, %s, but it is saved in another one. Save it as %2$s, or correct the XML declaration"
        .formatted(line, declared);
  }

  private static String declaringUtf8(String text) {
    return DECLARED.matcher(text).replaceFirst("$1UTF-8");
  }
}
