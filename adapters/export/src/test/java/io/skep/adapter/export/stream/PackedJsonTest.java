package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.json.Json;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PackedJsonTest {
  private static final List<String> WORDS = Words.all();
  private static final long[] BASES = {
    0, 1L << 31, -(1L << 31), 1L << 51, Long.MAX_VALUE, Long.MIN_VALUE
  };

  /// With both halves of a surrogate pair, which meet or stand alone.
  private static final String LETTERS = "ab \"\\\n\0\u007fö€\uD83D\uDC1D";

  private final long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private final SplittableRandom random = new SplittableRandom(seed);
  private final Packer packer = new Packer();
  private final StringBuilder expected = new StringBuilder();

  @Test
  void shouldGiveTheTextOfWhateverWasPacked() {
    for (int round = 0; round < 2_000; round++) {
      // given
      packer.clear();
      expected.setLength(0);
      object(0);

      // when
      byte[] text = PackedJson.text(packer.toBytes());

      // then
      assertArrayEquals(expected.toString().getBytes(UTF_8), text, "repeat with -Dseed=" + seed);
    }
  }

  private void object(int depth) {
    packer.beginObject();
    expected.append('{');
    for (int i = 0, count = random.nextInt(6); i < count; i++) {
      String name = random.nextBoolean() ? word() : "n".repeat(length());
      packer.name(name);
      expected.append(i == 0 ? "\"" : ",\"").append(name).append("\":");
      value(depth + 1);
    }
    packer.endObject();
    expected.append('}');
  }

  private void array(int depth) {
    packer.beginArray();
    expected.append('[');
    for (int i = 0, count = random.nextInt(6); i < count; i++) {
      if (i > 0) expected.append(',');
      value(depth + 1);
    }
    packer.endArray();
    expected.append(']');
  }

  private void value(int depth) {
    switch (random.nextInt(depth < 4 ? 9 : 7)) {
      case 0 -> {
        boolean flag = random.nextBoolean();
        packer.flag(flag);
        expected.append(flag);
      }
      case 1, 2, 3 -> {
        long number = BASES[random.nextInt(BASES.length)] + random.nextInt(-130, 130);
        packer.number(number);
        expected.append(number);
      }
      case 4 -> {
        String text = random.nextBoolean() ? word() : text();
        packer.text(text);
        Json.appendQuoted(expected, text);
      }
      case 5 -> {
        byte[] text = bytes();
        packer.text(text);
        Json.appendQuoted(expected, new String(text, UTF_8));
      }
      case 6 -> {
        byte[] json = bytes();
        packer.json(json);
        expected.append(new String(json, UTF_8));
      }
      case 7 -> array(depth);
      default -> object(depth);
    }
  }

  private String word() {
    return WORDS.get(random.nextInt(WORDS.size()));
  }

  /// Short, or about where a length no longer fits into a byte.
  private int length() {
    return random.nextInt(8) == 0 ? random.nextInt(250, 260) : random.nextInt(5);
  }

  private String text() {
    var text = new StringBuilder();
    int kinds = random.nextInt(1, LETTERS.length() + 1);
    for (int i = length(); i > 0; i--) text.append(LETTERS.charAt(random.nextInt(kinds)));
    return text.toString();
  }

  /// Now and then no UTF-8.
  private byte[] bytes() {
    byte[] bytes = text().getBytes(UTF_8);
    if (random.nextInt(4) == 0) random.nextBytes(bytes);
    return bytes;
  }

  @Test
  void shouldOmitAnyRequestedSetOfMembers() {
    // given
    List<String> members = List.of("\"0\":[1000]", "\"1\":[1001]", "\"2\":[1002]");
    packer.beginObject();
    for (int i = 0; i < members.size(); i++) {
      packer.name(Integer.toString(i));
      packer.beginArray();
      packer.number(1000 + i);
      packer.endArray();
    }
    packer.endObject();

    for (long bits = 0; bits < 8; bits++) {
      // when
      var leftOut = BitSet.valueOf(new long[] {bits});
      var text = new JsonBytes(0);
      PackedJson.write(packer.toBytes(), leftOut, text);

      // then
      var kept = members.stream().filter(member -> !leftOut.get(members.indexOf(member)));
      assertEquals("{" + String.join(",", kept.toList()) + "}", text.toString());
    }
  }

  @Test
  void shouldLeaveTextAsItIs() {
    byte[] text = "{\"a\":1}".getBytes(UTF_8);

    assertSame(text, PackedJson.text(text));
  }

  @Test
  void shouldRefuseATokenThatItDoesNotKnow() {
    var problem =
        assertThrows(IllegalArgumentException.class, () -> PackedJson.text(new byte[] {0, 31, 1}));

    assertEquals(
        "Expected a token of a record's value at byte 1, but it is 31", problem.getMessage());
  }

  /// Files hold these numbers.
  @Test
  void shouldKeepTheNumbersOfWords() {
    assertEquals(0xB4C88880, WORDS.hashCode());
    for (int number = 0; number < WORDS.size(); number++)
      assertEquals(number, Words.numberOf(WORDS.get(number)), WORDS.get(number));
  }
}
