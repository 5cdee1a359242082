package io.skep.domain.engine.kernel.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceContextTest {
  private static final String IDS = "-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-";
  private static final String PARENT = "00" + IDS + "01";

  private static String state(String header) {
    return TraceContext.parse(PARENT, header).state();
  }

  @Test
  void shouldReadLaterVersionsAndDropFlagsThatItDoesNotKnow() {
    assertEquals(PARENT, TraceContext.parse(" " + PARENT + "\t", null).traceparent());
    assertEquals(PARENT, TraceContext.parse("cc" + IDS + "f1-later", null).traceparent());
    assertFalse(TraceContext.parse("00" + IDS + "02", null).isSampled());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "ff" + IDS + "01",
        PARENT + "-more",
        PARENT + "," + PARENT,
        "01" + IDS + "01x",
        "00" + IDS + "0g",
        "00-0AF7651916CD43DD8448EB211C80319C-b7ad6b7169203331-01",
        "00-00000000000000000000000000000000-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-0000000000000000-01"
      })
  void shouldIgnoreAMalformedParent(String header) {
    assertNull(TraceContext.parse(header, "a=1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a=", "A=1", "a=1,a=2", "a=b=c", "a=1\r\nb=2", "a=é", "a=1,b"})
  void shouldDropAMalformedStateAndKeepTheParent(String header) {
    assertEquals("", state(header));
  }

  @Test
  void shouldTruncateTheStateByWholeMembersAndDropLongOnesFirst() {
    String some = members(20, "v".repeat(15));

    assertEquals("a=1,t@b=x y", state(" a=1 ,, t@b=x y"));
    assertEquals(some, state("long=" + "v".repeat(200) + "," + some));
    assertEquals(members(5, "v".repeat(90)), state(members(8, "v".repeat(90))));
    assertEquals("", state(members(33, "v")));
  }

  private static String members(int count, String value) {
    return IntStream.range(0, count)
        .mapToObj(i -> "k" + i + "=" + value)
        .collect(Collectors.joining(","));
  }

  @Test
  void shouldParseAnyInputToAContextThatCanBeForwarded() {
    Seeds.of(
        Integer.getInteger("seeds", 2_000),
        random -> {
          TraceContext read =
              TraceContext.parse(damaged(PARENT, random), damaged("a=1,b@c=x y,d=3", random));

          if (read == null) return;
          assertEquals(read, TraceContext.parse(read.traceparent(), read.state()));
          assertTrue(read.state().chars().allMatch(c -> c >= ' ' && c <= '~'), read.state());
        });
  }

  private static String damaged(String text, SplittableRandom random) {
    String others = "0f-,= \t\r\n\"Aé\0";
    var damaged = new StringBuilder(text);
    for (int left = random.nextInt(3); left > 0; left--) {
      int at = random.nextInt(damaged.length());
      int i = random.nextInt(others.length());
      damaged.replace(at, at + random.nextInt(2), others.substring(i, i + random.nextInt(2)));
    }
    return damaged.toString();
  }
}
