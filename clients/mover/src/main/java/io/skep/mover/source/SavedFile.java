package io.skep.mover.source;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/// Opens text files as people save them: plain or by gzip, in UTF-8 with or without a byte order
/// mark, or in UTF-16 with one, as PowerShell writes what is redirected.
public final class SavedFile {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final ByteOrderMark[] MARKS = {
    ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE
  };

  private SavedFile() {}

  /// The reader fails with [CharacterCodingException] at bytes that are no such text.
  public static Reader open(Path file) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
    try {
      if (isGzip(in)) in = new GZIPInputStream(in, BUFFER_BYTES);
      var text = BOMInputStream.builder().setInputStream(in).setByteOrderMarks(MARKS).get();
      var charset = Charset.forName(Objects.requireNonNullElse(text.getBOMCharsetName(), "UTF-8"));
      return new InputStreamReader(text, charset.newDecoder());
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static boolean isGzip(InputStream in) throws IOException {
    in.mark(2);
    boolean isGzip = in.read() == 0x1f && in.read() == 0x8b;
    in.reset();
    return isGzip;
  }
}
