package io.skep.partition;

import static io.skep.partition.SimulatedPartition.complete;
import static io.skep.partition.SimulatedPartition.create;
import static io.skep.partition.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.element.ElementEvent.ElementActivating;
import io.skep.domain.search.Entity;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.ReadingCommand.QueryHistory;
import io.skep.domain.search.Search;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.CheckpointStore.Image;
import io.skep.port.out.HistoryFeed;
import io.skep.port.out.MemoryHistory;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// From when on histories are told of a partition, and of what.
@Timeout(60)
class HistoryLineTest {
  private static final QueryHistory SEARCH =
      new QueryHistory(1, QueryForm.write(Search.one(Entity.JOB, 7L)));

  private final BrokerWorld world = new BrokerWorld(3, 1);
  private final Map<Integer, Told> told = new TreeMap<>();
  private SimulatedPartition partition;
  private boolean keepsEarly;

  /// What one broker's history was told.
  private final class Told implements HistoryFeed {
    private final List<Long> starts = new ArrayList<>();

    /// The positions of turns.
    private final List<Long> turns = new ArrayList<>();

    private Survey survey;
    private volatile boolean isOpen;

    @Override
    public boolean isOpen() {
      return isOpen;
    }

    @Override
    public boolean mayOpen() {
      return keepsEarly;
    }

    @Override
    public void want() {
      isOpen = true;
    }

    @Override
    public synchronized void accept(
        int partitionId, long position, long timeMs, List<Event> events) {
      turns.add(position);
    }

    @Override
    public void secure(int partitionId, long position) {}

    @Override
    public synchronized void startAfter(int partitionId, long position, Survey now) {
      starts.add(position);
      survey = now;
    }

    /// How many process instances run, as the last survey says.
    private long running() {
      var events = new ArrayList<Event>();
      while (survey.next(events::add)) {}
      return events.stream()
          .filter(each -> each instanceof ElementActivating it && it.place().scopeKey() == 0)
          .count();
    }
  }

  /// Brings everything to the brokers that are up.
  private final class Network implements BrokerClient {
    @Override
    public Dispatch send(
        Broker broker, int partitionId, Command command, long timeoutMs, Reply.Listener listener) {
      if (partition.isUp(broker.nodeId()))
        partition.submit(broker.nodeId(), command, null, listener);
      else listener.onReply(new Reply.Refused(Reply.Reason.UNREACHABLE, "it is down", -1));
      return Dispatch.GONE;
    }

    @Override
    public void onJobsAvailable(JobsAvailable listener) {}
  }

  @BeforeEach
  void start() {
    world.network = new Network();
    world.history = Optional.of(new MemoryHistory());
    world.feeds = nodeId -> told.computeIfAbsent(nodeId, _ -> new Told());
    partition = new SimulatedPartition(world, 1, 0, 1, 2);
    partition.elect(0);
    partition.deploy(oneTask());
    partition.run(create("order"));
  }

  private long position(int nodeId) {
    return partition.replica(nodeId).report().processedPosition();
  }

  @Test
  void shouldBeginOnAllReplicasWithTheFirstSearch() {
    // given
    partition.run(create("order"));
    partition.run(complete(partition.jobs("work").getFirst()));
    long before = position(0);
    for (Told each : told.values()) assertEquals(List.of(), each.turns);

    // when
    partition.submit(SEARCH);
    partition.run(create("order"));
    partition.submit(SEARCH);

    // then
    for (Told each : told.values()) {
      assertEquals(List.of(before), each.starts);
      assertEquals(List.of(position(0)), each.turns);
    }
    assertEquals(1, told.get(0).running(), "those that run, and not what was told");
  }

  @Test
  void shouldBeginOnABrokerThatWasDown() {
    // given
    Image image = partition.snapshot(2);
    long index = partition.log.committedIndex();
    partition.crash(2, 0);
    partition.submit(SEARCH);
    partition.run(create("order"));
    assertFalse(told.get(2).isOpen);

    // when
    partition.start(2, image, index);
    world.time.pass(1_000);
    partition.log.settle();

    // then
    assertTrue(told.get(2).isOpen);
    assertEquals(told.get(0).turns, told.get(2).turns);
  }

  @Test
  void shouldNotTellOfWhatItHasSurveyed() {
    // given: applied, and not committed yet
    partition.member(0).keepSilent();
    partition.run(create("order"));
    long before = position(0);

    // when
    partition.submit(SEARCH);
    partition.submit(create("order"));
    partition.log.settle();

    // then
    Told first = told.get(0);
    assertEquals(List.of(), first.turns);
    partition.member(0).sayCommitted();
    assertEquals(List.of(before), first.starts);
    assertEquals(List.of(position(0)), first.turns);
  }

  @Test
  void shouldSurveyWhatACheckpointHolds() {
    // given
    partition.submit(SEARCH);
    partition.run(create("order"));
    Image image = partition.snapshot(1);
    long index = partition.log.committedIndex();
    long before = position(1);
    partition.crash(1, 0);

    // when
    partition.start(1, image, index);

    // then
    assertEquals(before, told.get(1).starts.getLast());
    assertEquals(2, told.get(1).running());
  }

  @Test
  void shouldTellEachTurnOnceWhoeverAsksMeanwhile() throws InterruptedException {
    // given: one that is told everything
    told.get(1).want();
    partition.crash(1, 0);
    partition.start(1, null, 0);
    var hasBegun = new CountDownLatch(1);
    var askers = new ArrayList<Thread>();
    for (int i = 0; i < 4; i++)
      askers.add(
          Thread.startVirtualThread(
              () -> {
                await(hasBegun);
                partition.replica(2).submit(SEARCH, null, null, _ -> {});
              }));

    // when
    for (int i = 0; i < 2_000; i++) {
      if (i == 500) hasBegun.countDown();
      partition.submit(create("order"));
      partition.log.settle();
    }
    for (Thread asker : askers) asker.join();
    partition.run(create("order"));

    // then
    Told asked = told.get(2);
    assertEquals(1, asked.starts.size());
    assertEquals(
        told.get(1).turns.stream().filter(position -> position > asked.starts.getFirst()).toList(),
        asked.turns);
  }

  /// Starts a broker anew that keeps early turns, and one that is told everything.
  private void keepEarlyOn(int nodeId, Image image, long index) {
    keepsEarly = true;
    told.get(1).want();
    partition.crash(1, 0);
    partition.start(1, image, index);
    partition.crash(nodeId, 0);
    partition.start(nodeId, image, index);
    partition.log.settle();
  }

  @Test
  void shouldTellOfWhatHappenedBeforeTheFirstSearch() {
    // given
    keepEarlyOn(2, null, 0);
    partition.run(complete(partition.jobs("work").getFirst()));
    partition.member(2).keepSilent();
    partition.run(create("order"));
    assertEquals(List.of(), told.get(2).turns);

    // when: the last turn is applied, and not committed yet
    partition.submit(SEARCH);
    partition.member(2).sayCommitted();
    partition.run(create("order"));

    // then
    assertEquals(List.of(), told.get(2).starts);
    assertEquals(told.get(1).turns, told.get(2).turns);
  }

  @Test
  void shouldTellOfEarlyTurnsBehindASurveyOfTheirCheckpoint() {
    // given
    long before = position(2);
    keepEarlyOn(2, partition.snapshot(2), partition.log.committedIndex());
    partition.run(create("order"));

    // when
    partition.submit(SEARCH);

    // then
    assertEquals(List.of(before), told.get(2).starts);
    assertEquals(List.of(position(2)), told.get(2).turns);
    assertEquals(1, told.get(2).running());
  }

  @Test
  void shouldDropEarlyTurnsThatTakeTooMuchMemory() {
    // given
    keepEarlyOn(2, null, 0);
    String large = "{\"text\":\"%s\"}".formatted("x".repeat(500_000));
    for (int i = 0; i < 20; i++) partition.run(EngineFixture.createCommand("order", large));

    // when
    partition.submit(SEARCH);

    // then
    assertEquals(List.of(position(2)), told.get(2).starts);
    assertEquals(List.of(), told.get(2).turns);
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
