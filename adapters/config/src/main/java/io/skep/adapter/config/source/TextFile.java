package io.skep.adapter.config.source;

import io.skep.adapter.config.ConfigurationException;
import io.skep.domain.encoding.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Text as editors and shells save it: UTF-8, or UTF-16 and UTF-32 where the first bytes tell.
public final class TextFile {
  private TextFile() {}

  /// Reads a whole file.
  ///
  /// @param shown the path as messages show it
  /// @throws ConfigurationException if its encoding cannot be detected; the message names the line
  public static String read(Path path, Path shown) throws IOException {
    try {
      return SavedText.decodeDocument(Files.readAllBytes(path));
    } catch (SavedText.Undecodable e) {
      throw new ConfigurationException(
          ("Invalid %s in %s:%d, at the byte 0x%02X: it seems to be saved in another encoding."
                  + " Save it as UTF-8, or if it is from Windows: iconv -f WINDOWS-1252 -t UTF-8 %s > utf-8.yaml")
              .formatted(e.charset(), shown, e.line(), e.found(), shown));
    }
  }
}
