package io.skep.adapter.config.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NoProxyTest {
  private static final List<String> LABELS = List.of("a", "ba", "a-b", "my_db", "x1", "com");
  private static final List<String> PIECES =
      List.of(
          "a", "1", "10", "255", "999", "fd00", ".", ":", "::", "/", "*", "[", "]", "@", "%", "%25",
          "http://", ",", " ", "ü");

  private static long[] seeds() {
    long first = Long.getLong("firstSeed", 1);
    return LongStream.range(first, first + 2_000).toArray();
  }

  private static String pick(SplittableRandom random, List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<String> labels(SplittableRandom random) {
    return random.ints(1 + random.nextInt(3), 0, LABELS.size()).mapToObj(LABELS::get).toList();
  }

  private static String dotted(int bits) {
    return "%d.%d.%d.%d".formatted(bits >>> 24, bits >>> 16 & 255, bits >>> 8 & 255, bits & 255);
  }

  @ParameterizedTest
  @CsvSource({
    "'', localhost, true",
    "'', 127.0.0.6, true",
    "'', [::1], true",
    "'', 169.254.0.1, true",
    "'', example.com, false",
    "*, example.com, true",
    "*:80, example.com, false",
    "fd00::/8, [fd12::1], true",
    "fd00::/8, fc00::1, false",
    "[fd00::1]:443, fd00::1, true",
    "fd00::1, [fd00:0::1], true",
    "0.0.0.0/0, example.com, false",
    "0.0.0.0/0, fd00::1, false"
  })
  void shouldMatch(String list, String host, boolean isDirect) {
    assertEquals(isDirect, NoProxy.parse(list).has(host, 443));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"10.*", "10.0.0.0/33", "256.1.1.1", "a:0", "a:65536", "http://a", "a..b", "10.1"})
  void shouldRefuse(String entry) {
    var refusal = assertThrows(IllegalArgumentException.class, () -> NoProxy.parse("a," + entry));
    assertEquals(entry, refusal.getMessage());
  }

  @Test
  void shouldMatchNamesByWholeLabels() {
    for (long seed : seeds()) {
      var random = new SplittableRandom(seed);
      List<String> entry = labels(random);
      List<String> host = labels(random);
      int port = random.nextInt(3);
      String list =
          "other.test"
              + pick(random, List.of(",", " , ", "\n", ",,"))
              + pick(random, List.of("", ".", "*."))
              + String.join(".", entry).toUpperCase(Locale.ROOT)
              + (port == 0 ? "" : ":" + port);
      boolean isBelow =
          host.size() >= entry.size()
              && host.subList(host.size() - entry.size(), host.size()).equals(entry);

      assertEquals(
          isBelow && port != 2,
          NoProxy.parse(list).has(String.join(".", host) + pick(random, List.of("", ".")), 1),
          "seed " + seed);
    }
  }

  @Test
  void shouldMatchAddressesByTheirPrefix() {
    for (long seed : seeds()) {
      var random = new SplittableRandom(seed);
      int network = 10 << 24 | random.nextInt(1 << 24);
      int prefix = random.nextInt(33);
      int changedBit = random.nextInt(32);
      NoProxy list = NoProxy.parse(dotted(network) + "/" + prefix);

      assertTrue(list.has(dotted(network), 80), "seed " + seed);
      assertEquals(
          changedBit >= prefix,
          list.has(dotted(network ^ (1 << (31 - changedBit))), 80),
          "seed " + seed);
    }
  }

  @Test
  void shouldReadAnyTextAgainOrRefuseIt() {
    for (long seed : seeds()) {
      var random = new SplittableRandom(seed);
      var pieces = new StringBuilder();
      for (int i = random.nextInt(8); i >= 0; i--) pieces.append(pick(random, PIECES));
      String text = pieces.toString();
      try {
        String shown = NoProxy.parse(text).toString();
        assertEquals(shown, NoProxy.parse(shown).toString(), "seed " + seed);
      } catch (IllegalArgumentException e) {
        assertTrue(text.contains(e.getMessage()), "seed " + seed);
      }
      try {
        var server = ProxyUrl.parse(text);
        assertEquals(
            server.toString(), ProxyUrl.parse(server.toString()).toString(), "seed " + seed);
      } catch (IllegalArgumentException e) {
        assertTrue(e.getMessage().startsWith("it"), "seed " + seed);
      }
      assertFalse(
          ProxyUrl.masked("http://ann:s3cret" + text + "@proxy").contains("s3cret"),
          "seed " + seed);
    }
  }
}
