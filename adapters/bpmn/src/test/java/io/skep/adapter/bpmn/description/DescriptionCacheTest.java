package io.skep.adapter.bpmn.description;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.skep.domain.expression.ModelDescription;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DescriptionCacheTest {
  private final DescriptionCache cache =
      new DescriptionCache(2 * DescriptionCache.estimate(model("Aa")));

  private static String model(String name) {
    return "<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL'><process id='p' name='%s'/></definitions>"
        .formatted(name);
  }

  @Test
  void shouldDistinguishFilesWithTheSameHash() {
    assertEquals(model("Aa").hashCode(), model("BB").hashCode());

    assertEquals("Aa", cache.of(model("Aa")).names().get("p"));
    assertEquals("BB", cache.of(model("BB")).names().get("p"));
  }

  @Test
  void shouldEvictTheLeastRecentlyUsedBeyondItsBudget() {
    // given
    ModelDescription used = cache.of(model("Aa"));
    ModelDescription unused = cache.of(model("Bb").getBytes(UTF_8));
    cache.of(model("Aa"));

    // when
    cache.of(model("Cc"));

    // then
    assertSame(used, cache.of(model("Aa")));
    assertNotSame(unused, cache.of(model("Bb").getBytes(UTF_8)));
  }

  @Test
  void shouldEvictNothingForAFileThatExceedsTheBudget() {
    // given
    ModelDescription small = cache.of(model("Aa"));
    String name = "x".repeat(10_000);

    // when
    ModelDescription large = cache.of(model(name));

    // then
    assertEquals(name, large.names().get("p"));
    assertNotSame(large, cache.of(model(name)));
    assertSame(small, cache.of(model("Aa")));
  }

  @Test
  void shouldScanOnceForConcurrentCallers() {
    // given
    var large = new DescriptionCache(Long.MAX_VALUE);
    String xml = model("x".repeat(2_000_000));

    // when
    List<CompletableFuture<ModelDescription>> calls =
        Stream.generate(
                () ->
                    CompletableFuture.supplyAsync(() -> large.of(xml), Thread.ofPlatform()::start))
            .limit(4)
            .toList();

    // then
    for (var call : calls) assertSame(calls.getFirst().join(), call.join());
  }
}
