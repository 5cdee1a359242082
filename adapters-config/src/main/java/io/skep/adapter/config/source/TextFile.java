package io.skep.adapter.config.source;

import io.skep.adapter.config.ConfigurationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Text as editors and shells save it: UTF-8, or UTF-16 and UTF-32 where the first bytes tell.
public final class TextFile {
  /// The longer ones first: that of UTF-32 begins like that of UTF-16.
  private static final List<Mark> MARKS =
      List.of(
          new Mark("UTF-32LE", 0xff, 0xfe, 0, 0),
          new Mark("UTF-32BE", 0, 0, 0xfe, 0xff),
          new Mark("UTF-8", 0xef, 0xbb, 0xbf),
          new Mark("UTF-16LE", 0xff, 0xfe),
          new Mark("UTF-16BE", 0xfe, 0xff));

  private TextFile() {}

  /// A byte-order mark.
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Mark(String charset, int... bytes) {
    boolean begins(byte[] content) {
      if (content.length < bytes.length) return false;
      for (int i = 0; i < bytes.length; i++) {
        if ((content[i] & 0xff) != bytes[i]) return false;
      }
      return true;
    }
  }

  /// Reads a whole file.
  ///
  /// @param shown the path as messages show it
  /// @throws ConfigurationException if it is in an encoding that nothing tells; the message names
  ///   the line
  public static String read(Path path, Path shown) throws IOException {
    byte[] content = Files.readAllBytes(path);
    for (Mark mark : MARKS) {
      if (mark.begins(content)) {
        return decode(content, mark.bytes().length, Charset.forName(mark.charset()), shown);
      }
    }
    return decode(content, 0, unmarked(content), shown);
  }

  /// YAML begins with an ASCII character, so that a zero beside it tells UTF-16.
  private static Charset unmarked(byte[] content) {
    if (content.length < 2 || content[0] == 0 == (content[1] == 0)) return StandardCharsets.UTF_8;
    return content[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
  }

  private static String decode(byte[] content, int from, Charset charset, Path shown) {
    var bytes = ByteBuffer.wrap(content, from, content.length - from);
    var text = CharBuffer.allocate(content.length);
    // A decoder reports what it cannot read unless told otherwise.
    if (charset.newDecoder().decode(bytes, text, true).isError()) {
      int line = 1;
      for (int i = from; i < bytes.position(); i++) if (content[i] == '\n') line++;
      throw new ConfigurationException(
          ("Expected %s in %s:%d, but there is the byte 0x%02X: it seems to be saved in another encoding."
                  + " Save it as UTF-8, or if it is from Windows: iconv -f WINDOWS-1252 -t UTF-8 %s > utf-8.yaml")
              .formatted(charset, shown, line, content[bytes.position()], shown));
    }
    return text.flip().toString();
  }
}
