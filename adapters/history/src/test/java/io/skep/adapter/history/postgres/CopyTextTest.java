package io.skep.adapter.history.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopyTextTest {
  @Test
  void shouldWriteARowForCopy() {
    // when
    var text = new CopyText();
    text.add("a\tb\\N\nc").add(null).add(7L).add(true).add(List.of("x\"", "\\")).add(List.of());
    text.endRow();

    // then
    assertEquals(
        "a\\tb\\\\N\\nc\t\\N\t7\ttrue\t{\"x\\\\\"\",\"\\\\\\\\\"}\t\\N\n",
        new String(text.take(), UTF_8));
    assertEquals(0, text.length());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "\0", "\1", "\0\1\2", "\1\1", "a\0\0b", "\2\1"})
  void shouldGiveTextsBackAsTheyWere(String text) {
    // when
    String written = TextForm.write(text);

    // then
    assertEquals(-1, written.indexOf(0));
    assertEquals(text, TextForm.read(written));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\0", "\1", "\2", "a\0", "a\1", "a", "\1\0", "\0\1"})
  void shouldKeepTheOrderOfTexts(String text) {
    for (String other : List.of("", "\0", "\1", "\2", "a\0b", "a\1", "a\2"))
      assertEquals(
          Integer.signum(text.compareTo(other)),
          Integer.signum(TextForm.write(text).compareTo(TextForm.write(other))));
  }
}
