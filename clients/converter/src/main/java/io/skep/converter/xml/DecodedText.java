package io.skep.converter.xml;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import org.apache.commons.io.input.XmlStreamReader;
import org.apache.commons.io.input.XmlStreamReaderException;

/// Decodes a model or a form by its byte order mark and its XML declaration.
public final class DecodedText {
  private DecodedText() {}

  /// Returns the text without its byte order mark.
  ///
  /// @throws UnreadableException if the encoding is unknown, or the bytes contradict it
  public static String of(byte[] content) throws UnreadableException {
    try (var xml = XmlStreamReader.builder().setByteArray(content).setLenient(false).get()) {
      var declared = Charset.forName(xml.getEncoding());
      var valid = CharBuffer.allocate(content.length);
      if (declared.newDecoder().decode(ByteBuffer.wrap(content), valid, true).isError())
        throw contradiction(
            1 + (int) valid.flip().chars().filter(c -> c == '\n').count(), declared.name());
      String text = xml.readAllAsString();
      // Almost any bytes are valid UTF-16, but they do not give markup.
      if (declared.name().equals("UTF-16") && !text.contains("<")) throw contradiction(1, "UTF-16");
      return text;
    } catch (XmlStreamReaderException e) {
      throw contradiction(1, e.getXmlEncoding());
    } catch (IOException e) {
      throw new UnreadableException(
          1, "Expected a declaration with an encoding such as UTF-8: " + e.getMessage());
    }
  }

  private static UnreadableException contradiction(int line, String declared) {
    return new UnreadableException(
        line,
        "Expected a file in its declared encoding, %s, but it is saved in another one. Save it as %1$s, or correct the XML declaration"
            .formatted(declared));
  }
}
