package io.skep.domain.encoding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void shouldDecodeWhatAByteOrderMarkAnnounces(String charset) throws Exception {
    byte[] content = "\uFEFFJörg".getBytes(Charset.forName(charset));

    assertEquals("Jörg", SavedText.decode(content));
    assertArrayEquals("Jörg".getBytes(UTF_8), SavedText.unmarked(content));
  }

  @Test
  void shouldNameTheLineThatHasAnotherEncoding() {
    byte[] latin = "ada\nJörg".getBytes(ISO_8859_1);

    assertEquals(
        2, assertThrows(SavedText.Undecodable.class, () -> SavedText.decode(latin)).line());
    assertArrayEquals(latin, SavedText.unmarked(latin));
  }
}
