package io.skep.adapter.export.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class JsonBytesTest {
  @Test
  void shouldWriteNumbersOfEveryLength() {
    LongStream.concat(
            LongStream.iterate(1, power -> 10 * power)
                .limit(19)
                .flatMap(power -> LongStream.of(power - 1, power, power + 1, -power)),
            LongStream.of(Long.MIN_VALUE, Long.MAX_VALUE, 2251799813685252L))
        .forEach(
            number ->
                assertEquals("[" + number, new JsonBytes(1).ascii('[').number(number).toString()));
  }

  @Test
  void shouldWriteEveryFourDigitsInEveryPlace() {
    for (long digits = 0; digits < 10_000; digits++) {
      long number = digits * 1_0001_0001_0001L;
      assertEquals(Long.toString(number), new JsonBytes(0).number(number).toString());
    }
  }

  @Test
  void shouldQuoteWhateverATextHolds() {
    var json = new JsonBytes(0).quoted("").quoted("plain").quoted("Löwe €").quoted("\"\\\n\1");

    assertEquals("\"\"\"plain\"\"Löwe €\"\"\\\"\\\\\\n\\u0001\"", json.toString());
  }
}
