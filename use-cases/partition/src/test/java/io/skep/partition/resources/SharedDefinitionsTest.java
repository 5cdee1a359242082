package io.skep.partition.resources;

import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SharedDefinitionsTest {
  private static final int MAX_BYTES = 100_000;

  private final FakeResources resources = new FakeResources();
  private final List<String> parsed = new ArrayList<>();
  private final SharedDefinitions definitions = new SharedDefinitions(MAX_BYTES);
  private final ProcessReader first = definitions.caching(this::parse);
  private final ProcessReader second = definitions.caching(this::parse);

  private Reading parse(String name, byte[] content) {
    parsed.add(name);
    return resources.read(name, content);
  }

  @Test
  void shouldParseAndKeepAFileOnceForAllPartitions() {
    Resource file = file("a", 1_000);

    assertSame(read(first, file), read(second, file));
    assertSame(first.share(copyOf(file)), second.share(copyOf(file)));
    assertEquals(List.of("a"), parsed);
  }

  @Test
  void shouldDistinguishFilesByNameAndContent() {
    Resource file = file("a", 1_000);

    read(first, file);
    read(first, file("a", 1_000));
    read(first, new Resource("b", file.content()));

    assertEquals(List.of("a", "a", "b"), parsed);
  }

  @Test
  void shouldStartANewGenerationWhenItIsFull() {
    // given
    Resource oldest = file("oldest", 10_000);
    read(first, oldest);

    // when
    for (int i = 0; i < 6; i++) read(first, file("other", 10_000));

    // then
    assertEquals(1, definitions.generation());
    parsed.clear();
    read(second, oldest);
    assertEquals(List.of("oldest"), parsed);
  }

  @Test
  void shouldCountFilesThatAreNotParsed() {
    Resource oldest = first.share(file("oldest", 30_000));

    for (int i = 0; i < 4; i++) first.share(file("form", 30_000));

    assertNotSame(oldest, first.share(copyOf(oldest)));
  }

  @Test
  void shouldKeepOneFileThatExceedsTheLimitBesideSmallOnes() {
    Resource large = file("large", 2 * MAX_BYTES);
    Resource small = file("small", 1_000);

    for (int i = 0; i < 3; i++) {
      read(first, large);
      read(first, small);
    }

    assertEquals(List.of("large", "small"), parsed);
  }

  @Test
  void shouldShareSummariesOnlyWhilePartitionsAreRestored() {
    // given
    Resource file = file("a", 1_000);

    // when
    assertEquals(Set.of("order"), first.summarize(file).keySet());
    second.summarize(copyOf(file));

    // then
    assertEquals(List.of("a"), parsed);

    // when
    for (int i = 0; i < SharedSummaries.IDLE_TICKS; i++) definitions.tick();
    first.summarize(file);

    // then
    assertEquals(List.of("a", "a"), parsed);
  }

  private Resource file(String name, int bytes) {
    return resources.largeFile(name, bytes, oneTask().build());
  }

  private static Resource copyOf(Resource file) {
    return new Resource(file.name(), file.content().clone());
  }

  private static Reading read(ProcessReader reader, Resource file) {
    return reader.read(file.name(), file.content().clone());
  }
}
