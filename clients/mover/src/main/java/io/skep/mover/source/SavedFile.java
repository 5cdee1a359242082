package io.skep.mover.source;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/// Opens text files as people save them: plain or by gzip, in UTF-8 with or without a byte order
/// mark, or in UTF-16 with one, as PowerShell writes what is redirected.
public final class SavedFile {
  private static final int BUFFER_BYTES = 1 << 16;

  private SavedFile() {}

  /// The reader fails with [CharacterCodingException] at bytes that are no such text.
  public static Reader open(Path file) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
    try {
      if (beginsWith(in, 0x1f, 0x8b))
        in = new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES), BUFFER_BYTES);
      if (beginsWith(in, 0xff, 0xfe) || beginsWith(in, 0xfe, 0xff))
        return new InputStreamReader(in, UTF_16.newDecoder());
      if (beginsWith(in, 0xef, 0xbb, 0xbf)) in.skipNBytes(3);
      return new InputStreamReader(in, UTF_8.newDecoder());
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static boolean beginsWith(InputStream in, int... bytes) throws IOException {
    in.mark(bytes.length);
    boolean isSame = true;
    for (int expected : bytes) isSame = isSame && in.read() == expected;
    in.reset();
    return isSame;
  }
}
