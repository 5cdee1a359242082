package io.skep.partition.replica;

import static io.skep.partition.replica.SimulatedPartition.activate;
import static io.skep.partition.replica.SimulatedPartition.complete;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.trace.EndedSpan;
import io.skep.port.out.SpanSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Three brokers, of which each is configured in another way.
class SpansOnceTest {
  private static final Sampling ALL = Sampling.of(true, 1);

  private final BrokerWorld world = new BrokerWorld(3, 1);
  private final List<EndedSpan> sent = new ArrayList<>();

  private record Sink(Sampling sampling, List<EndedSpan> sent) implements SpanSink {
    @Override
    public void accept(List<EndedSpan> spans) {
      sent.addAll(spans);
    }
  }

  private SimulatedPartition start() {
    world.spans.put(0, new Sink(ALL, sent));
    world.spans.put(1, new Sink(Sampling.of(false, 0.5), sent));
    var partition = new SimulatedPartition(world, 1, 0, 1, 2);
    partition.elect(0);
    partition.deploy(oneTask());
    return partition;
  }

  private List<String> names() {
    return sent.stream().map(span -> span.place().element().id()).toList();
  }

  @Test
  void shouldSendEachSpanOnceThroughAReplayAndAChangeOfLeader() {
    // given
    SimulatedPartition partition = start();
    partition.run(SimulatedPartition.create("order"));
    ActivatedJob job = partition.jobs("work").getFirst();

    // when
    partition.crash(0, 0);
    partition.elect(1);
    partition.start(0, null, 0);
    partition.run(complete(job));
    partition.elect(0);
    partition.assertReplicasAgree();

    // then
    assertEquals(List.of("start", "work", "end", "order"), names());
    assertTrue(job.customHeaders().toString().contains(sent.get(1).context().traceparent()));
    assertEquals(1, sent.get(1).notes().size(), "the activation under the first leader");
  }

  @Test
  void shouldSendNothingBeforeTheCommit() {
    // given
    SimulatedPartition partition = start();

    // when
    partition.submit(SimulatedPartition.create("order"));
    partition.elect(1, 0);
    partition.log.settle();

    // then
    assertEquals(List.of(), names());
  }

  @Test
  void shouldFollowTheLeadersConfiguration() {
    // given
    SimulatedPartition partition = start();
    assertEquals(ALL, partition.state(2).sampling());

    // when
    partition.elect(2);
    partition.run(SimulatedPartition.create("order"));

    // then
    assertNull(partition.state(0).sampling());
    assertEquals("{}", partition.jobs("work").getFirst().customHeaders().toString());
  }

  @Test
  @Tag("slow")
  void shouldNeverSendASpanTwiceDespiteLeaderChangesAndCrashes() {
    Seeds.of(Integer.getInteger("seeds", 20), random -> new SpansOnceTest().run(random));
  }

  private void run(SplittableRandom random) {
    SimulatedPartition partition = start();
    partition.run(SimulatedPartition.create("order"));
    for (int step = 0; step < 100; step++) {
      int nodeId = random.nextInt(3);
      switch (random.nextInt(8)) {
        case 0, 1, 2 -> partition.submit(SimulatedPartition.create("order"));
        case 3 -> partition.jobs("work").forEach(job -> partition.submit(complete(job)));
        case 4 -> partition.log.commit();
        case 5 -> partition.submit(activate("work"));
        case 6 -> partition.elect(nodeId, random.nextInt(3));
        default -> {
          partition.crash(nodeId, random.nextInt(3));
          partition.start(nodeId, null, 0);
          partition.elect(random.nextInt(3));
        }
      }
    }

    partition.assertReplicasAgree();
    var seen = new HashSet<TraceContext>();
    for (EndedSpan span : sent) assertTrue(seen.add(span.context()), span::toString);
    assertEquals(List.of(), world.errors);
  }
}
