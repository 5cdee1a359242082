package io.skep.domain.engine;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// A partition with drawn processes under a random client that also modifies and migrates, for
/// tests of what watches an engine.
public final class RandomTraffic {
  private final Partitions partitions = new Partitions(1);
  private final RandomClient client;

  /// Gives the partition to a watcher before anything happens in it.
  public RandomTraffic(SplittableRandom random, Consumer<EngineFixture> watch) {
    watch.accept(partition());
    var ids = List.of("one", OpenProfile.CALLED);
    for (String id : ids) {
      long model = random.nextLong();
      partitions.deploy(ModelGenerator.open(id, new SplittableRandom(model)));
      partitions.deploy(ModelGenerator.open(id, new SplittableRandom(model)));
    }
    client = new RandomClient(random, partitions, 1, ids);
    client.changesInstances();
  }

  public EngineFixture partition() {
    return partitions.get(1);
  }

  /// Does one thing, and all that follows from it.
  public void step() {
    client.step();
    partitions.settle();
  }
}
