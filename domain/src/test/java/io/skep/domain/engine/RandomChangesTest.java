package io.skep.domain.engine;

import io.skep.domain.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random processes whose instances are modified and migrated at any time. `-Dseed=` repeats a run
/// that failed, `-Dseeds=` tries more of them.
///
/// What is checked after every step is in [EngineFixture].
@Tag("slow")
class RandomChangesTest {
  private static final int SEEDS = Integer.getInteger("seeds", 60);
  private static final int STEPS = 60;

  @Test
  void shouldKeepItsInvariantsUnderRandomChanges() {
    Seeds.of(SEEDS, RandomChangesTest::run);
  }

  private static void run(SplittableRandom random) {
    // given
    var partitions = new Partitions(1);
    if (random.nextBoolean()) partitions.get(1).limitFollowUps(1 + random.nextInt(20));
    var ids = List.of("one", OpenProfile.CALLED);
    for (String id : ids) {
      long model = random.nextLong();
      // Two versions that are the same.
      partitions.deploy(ModelGenerator.open(id, new SplittableRandom(model)));
      partitions.deploy(ModelGenerator.open(id, new SplittableRandom(model)));
    }
    var client = new RandomClient(random, partitions, 1, ids);
    client.changesInstances();

    // when
    for (int step = 0; step < STEPS; step++) client.step();
    partitions.get(1).pass(Duration.ofHours(2));
    client.cancelAll();
    partitions.settle();
    client.cancelAll();
    partitions.settle();

    // then
    partitions.assertNothingLeft();
  }
}
