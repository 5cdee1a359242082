package io.skep.partition.history;

import static io.skep.domain.search.HistoryState.DISABLED;
import static io.skep.domain.search.HistoryState.FAILING;
import static io.skep.domain.search.HistoryState.INCOMPLETE;
import static io.skep.domain.search.HistoryState.READY;
import static io.skep.domain.search.HistoryState.RECOVERING;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryState;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.partition.log.Withheld;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.PartitionEnvironment;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.port.in.TransferLimit;
import io.skep.port.out.CheckpointStore.Image;
import io.skep.port.out.MemoryHistory;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The cases of a replica's history that the simulation does not reach: the limits of backlog and
/// log, and former versions.
class ReplicaHistoryTest {
  private static final QueryHistory SEARCH =
      new QueryHistory(1, QueryForm.write(Search.one(Entity.JOB, 7L)));

  private static final List<Event> EVENTS = List.of(new ElementEvent.StarterNamed(1, "ada"));

  private final BrokerWorld world = new BrokerWorld(2, 1);
  private final ScriptedFeed feed = new ScriptedFeed();
  private int replays;

  ReplicaHistoryTest() {
    world.feeds = _ -> feed;
    world.history = Optional.of(new MemoryHistory());
    world.membership.lead(1, 1);
  }

  /// A replica's history without the rest of it.
  private final class Alone {
    final PartitionEnvironment environment = world.environment(0);
    final EngineTurns turns =
        new EngineTurns(
            world.origin(1),
            environment.settings(),
            environment.reader(),
            environment.clock(),
            environment.metrics(),
            environment.records(),
            environment.heap());
    final ReplicaHistory history =
        new ReplicaHistory(
            world.origin(1),
            environment.settings().nodeId(),
            environment.clock(),
            environment.scheduler(),
            environment.membership(),
            environment.brokers(),
            environment.feed(),
            environment.log(),
            turns,
            environment.heap().maxBytes(),
            () -> {},
            () -> replays++);
    final HistoryPublisher line =
        new HistoryPublisher(
            1, environment.feed(), environment.heap(), turns, new Withheld(), history);

    /// Turns at these positions, each in an entry of so many bytes.
    void run(long first, long last, int entryBytes) {
      for (long at = first; at <= last; at++) {
        line.entry(entryBytes);
        history.accept(new HistoryBacklog.Turn(at, at, 1, EVENTS, List.of(), entryBytes));
      }
    }
  }

  private static List<Long> positions(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  @Test
  void shouldAskTheStoreToWriteOnceAMegabyteOfEntriesIsBuffered() {
    // given
    var replica = new Alone();

    // when
    replica.run(1, 100, 10);
    replica.run(101, 110, 300_000);

    // then
    assertEquals(List.of(104L, 108L), feed.pressed);
  }

  @Test
  void shouldReleaseAWrittenBacklogWithoutAFurtherTurn() {
    // given: a store that has not written the burst yet
    var replica = new Alone();
    feed.isFull = true;
    replica.run(1, HistoryFeeder.TRIMMED_TURNS, 10);
    world.time.pass(1_000);
    assertEquals(HistoryFeeder.TRIMMED_TURNS, replica.history.backlogSize());

    // when
    feed.position = HistoryFeeder.TRIMMED_TURNS;
    world.time.pass(1_000);

    // then
    assertEquals(0, replica.history.backlogSize());
  }

  /// The state that the listener sees is gossiped, and decides whether this replica gets to lead.
  @Test
  void shouldHaveItsNewStateWhenTheListenerRuns() {
    // given: the scheduler's thread is quicker than the one that schedules
    var histories = new ArrayList<ReplicaHistory>();
    var seenUnavailable = new ArrayList<Boolean>();
    Runnable listener =
        () -> histories.forEach(each -> seenUnavailable.add(each.state().isUnavailable()));
    PartitionEnvironment environment =
        world.environment(
            0,
            new Scheduler() {
              @Override
              public Cancellable schedule(long delayMs, Runnable task) {
                if (!task.equals(listener)) return world.time.schedule(delayMs, task);
                task.run();
                return () -> {};
              }

              @Override
              public void runBlocking(String name, Runnable task) {
                task.run();
              }
            });
    var turns =
        new EngineTurns(
            world.origin(1),
            environment.settings(),
            environment.reader(),
            environment.clock(),
            environment.metrics(),
            environment.records(),
            environment.heap());
    var history =
        new ReplicaHistory(
            world.origin(1),
            environment.settings().nodeId(),
            environment.clock(),
            environment.scheduler(),
            environment.membership(),
            environment.brokers(),
            environment.feed(),
            environment.log(),
            turns,
            environment.heap().maxBytes(),
            listener,
            () -> {});
    history.accept(new HistoryBacklog.Turn(1, 1, 1, EVENTS, List.of(), 10));
    histories.add(history);

    // when
    feed.fill();
    history.accept(new HistoryBacklog.Turn(2, 2, 1, EVENTS, List.of(), 10));
    feed.isFull = false;
    world.time.pass(60_000);

    // then
    assertEquals(READY, history.state());
    assertEquals(List.of(true, false), seenUnavailable);
  }

  @Test
  void shouldNotReportABusyWriterAsFailing() {
    // given
    var alone = new Alone();
    alone.run(1, 3, 10);

    // when
    feed.overload();
    alone.run(4, 9, 10);
    world.time.pass(120_000);

    // then
    assertEquals(RECOVERING, alone.history.state());
    assertEquals("its writer is busy", alone.history.status().problem());
    assertEquals(1, world.errors.size());
    assertTrue(world.errors.toString().contains("its history is behind"), world.errors::toString);
    assertTrue(alone.line.holdsLog());

    // when
    feed.isBusy = false;
    world.time.pass(5_000);

    // then
    assertEquals(READY, alone.history.state());
    assertEquals(positions(1, 9), feed.written);
  }

  @Test
  void shouldWriteEachTurnOnceWhenDiskSpaceIsAvailableAgain() {
    // given
    var alone = new Alone();
    alone.run(1, 3, 10);
    feed.fill();
    alone.run(4, 9, 10);
    world.time.pass(60_000);
    assertEquals(FAILING, alone.history.state());
    assertEquals("the disk is full", alone.history.status().problem());
    assertEquals(1, world.errors.size(), "it is told once");
    assertTrue(alone.line.holdsLog());
    assertThrows(HistoryException.class, () -> alone.line.secure(9));
    assertThrows(IOException.class, () -> alone.line.copy().writeTo(Path.of("unused")));

    // when
    feed.isFull = false;
    world.time.pass(5_000);
    alone.run(10, 11, 10);

    // then
    assertEquals(READY, alone.history.state());
    assertEquals(positions(1, 11), feed.written);
    assertFalse(alone.line.holdsLog());
    assertEquals(0, replays);
  }

  @Test
  void shouldReplayTurnsThatDidNotFitInMemoryOnceDiskSpaceIsAvailable() {
    // given
    var alone = new Alone();
    alone.run(1, 3, 10);
    feed.fill();
    alone.run(4, 40, 1 << 20);
    world.time.pass(60_000);
    assertEquals(0, replays);

    // when
    feed.isFull = false;
    world.time.pass(60_000);

    // then
    assertEquals(1, replays);
    assertEquals(RECOVERING, alone.history.state());
    assertEquals(positions(1, feed.position), feed.written);
    assertTrue(feed.position < 40);
    assertThrows(HistoryException.class, () -> alone.line.secure(40));
  }

  @Test
  void shouldHoldLessInMemoryOnASmallHeap() {
    // given
    world.environment(0);
    world.heaps.get(0).maxMb = 68;
    var alone = new Alone();
    alone.run(1, 3, 10);
    feed.fill();
    alone.run(4, 12, 1 << 20);

    // when
    feed.isFull = false;
    world.time.pass(60_000);

    // then
    assertEquals(1, replays);
  }

  @Test
  void shouldReleaseTheLogBeyondItsLimitAndThenCopyFromAnotherReplica() {
    // given
    var alone = new Alone();
    alone.history.follow(List.of(0, 1));
    alone.run(1, 3, 10);
    feed.fill();
    long last = 3 + TransferLimit.RETAINED_LOG_BYTES / (1 << 20);
    alone.run(4, last - 1, 1 << 20);
    assertTrue(alone.line.holdsLog());

    // when
    alone.run(last, last, 1 << 20);
    assertFalse(alone.line.holdsLog());
    alone.line.secure(last);
    feed.isFull = false;
    world.time.pass(5_000);

    // then
    assertTrue(
        world.errors.getLast().contains("no longer retains its log"), world.errors::toString);
    world.sent.last().answer(status(READY, last));
    copy(last);
    assertEquals(READY, alone.history.state());
    assertEquals(List.of(), feed.gaps);
  }

  @Test
  void shouldNotRepeatTurnsAfterABaseInAStoreThatHasLostItsRunningItems() {
    // given: a partition that was added again, and has no checkpoint yet
    var origin = new PartitionOrigin(1, 1, 100, 0, null);
    PartitionEnvironment environment = world.environment(0);
    var turns =
        new EngineTurns(
            origin,
            environment.settings(),
            environment.reader(),
            environment.clock(),
            environment.metrics(),
            environment.records(),
            environment.heap());
    var history =
        new ReplicaHistory(
            origin,
            environment.settings().nodeId(),
            environment.clock(),
            environment.scheduler(),
            environment.membership(),
            environment.brokers(),
            environment.feed(),
            environment.log(),
            turns,
            environment.heap().maxBytes(),
            () -> {},
            null);
    turns.engine().process(new CancelProcessInstance(1), Engine.LOGIC_VERSION, 1, 0, 0);
    long applied = turns.engine().position();
    feed.gaps.add(new HistoryGap(0, applied, 0, 1));

    // when
    history.accept(new HistoryBacklog.Turn(applied, 1, 1, EVENTS, List.of(), 10));
    world.time.pass(60_000);

    // then
    assertEquals(READY, history.state());
    assertEquals(List.of(), feed.written);
    assertEquals(applied, feed.position);
  }

  /// A partition of one replica applies entries before they are on its disk.
  @Test
  void shouldNotReadUncommittedState() {
    // given: the engine is ahead of what is committed
    PartitionEnvironment environment = world.environment(0);
    var turns =
        new EngineTurns(
            world.origin(1),
            environment.settings(),
            environment.reader(),
            environment.clock(),
            environment.metrics(),
            environment.records(),
            environment.heap());
    var history =
        new ReplicaHistory(
            world.origin(1),
            environment.settings().nodeId(),
            environment.clock(),
            environment.scheduler(),
            environment.membership(),
            environment.brokers(),
            environment.feed(),
            environment.log(),
            turns,
            environment.heap().maxBytes(),
            () -> {},
            null);
    for (int i = 0; i < 5; i++)
      turns.engine().process(new CancelProcessInstance(1), Engine.LOGIC_VERSION, 1, i, i);
    long applied = turns.engine().position();
    history.accept(new HistoryBacklog.Turn(1, 1, 1, EVENTS, List.of(), 10));

    // when the file is lost
    feed.position = 0;
    feed.fill();
    feed.isFull = false;
    world.time.pass(60_000);

    // then
    assertEquals(HistoryState.REBUILDING, history.state());
    assertEquals(0, feed.position);

    // and when all is committed
    history.accept(new HistoryBacklog.Turn(applied, 1, 1, EVENTS, List.of(), 10));
    world.time.pass(1_000);

    // then
    assertEquals(READY, history.state());
    assertEquals(List.of(applied), feed.gaps.stream().map(HistoryGap::upTo).toList());
  }

  @Test
  void shouldDelayPiecesOfCopiesByTheBandwidthLimit() {
    // given: a copy has eight bytes
    world.transferBytesPerSecond = 8;
    var partition = SimulatedPartition.alone(world);
    partition.deploy(oneTask());
    assertInstanceOf(HistoryRead.class, partition.submit(new CopyHistory(1, 1, 0)).response());
    var replies = new ArrayList<Reply>();

    // when
    partition.submit(0, new CopyHistory(1, 2, 0), null, replies::add);
    world.time.pass(999);

    // then
    assertEquals(List.of(), replies);
    world.time.pass(1);
    assertInstanceOf(Reply.Answered.class, replies.getFirst());
  }

  private static HistoryStatus status(HistoryState state, long position) {
    return new HistoryStatus(1, state, position, position, List.of(), "");
  }

  private void copy(long position) {
    assertInstanceOf(CopyHistory.class, world.sent.last().command());
    world.sent.last().answer(new HistoryRead(ScriptedFeed.copyAt(position)));
    world.sent.last().answer(new HistoryRead(new byte[0]));
  }

  /// Broker 0 leads, from a checkpoint of which its history has so much.
  private SimulatedPartition restartedWith(long storedPosition, String... lostSegments) {
    var partition = SimulatedPartition.alone(world);
    partition.deploy(oneTask());
    partition.run(SimulatedPartition.create("order"));
    Image snapshot = partition.snapshot(0);
    long index = partition.log.committedIndex();
    partition.crash(0, 0);
    feed.position = storedPosition;
    feed.lostSegments.addAll(List.of(lostSegments));
    partition.holders = List.of(0, 1);
    partition.start(0, snapshot, index);
    partition.elect(0);
    return partition;
  }

  @Test
  void shouldRunCommandsButAnswerNoSearchWhileAnotherReplicaIsUnreachable() {
    // given
    var partition = restartedWith(0);

    // when
    for (int i = 0; i < 600; i++) {
      world.sent.last().refuse(Reason.UNREACHABLE);
      world.time.pass(1_000);
    }

    // then
    assertInstanceOf(
        Answer.InstanceCreated.class, partition.run(SimulatedPartition.create("order")));
    assertEquals(Reason.UNREACHABLE, partition.submit(SEARCH).refusal());
    HistoryStatus status = partition.replica(0).report().history();
    assertEquals(INCOMPLETE, status.state());
    assertTrue(status.problem().contains("broker 1, which is unreachable"), status::problem);
    assertFalse(partition.replica(0).isFitToLead(0));
    assertTrue(partition.replica(0).postponesCheckpoint());

    // and when it is back
    world.sent.last().answer(status(READY, status.needed()));
    copy(status.needed());

    // then
    assertInstanceOf(HistoryRead.class, partition.submit(SEARCH).response());
    assertEquals(partition.replica(0).report().processedPosition(), feed.position);
    assertTrue(partition.replica(0).isFitToLead(0));
  }

  @Test
  void shouldReportItselfUnhealthyOnlyAsFollowerWhileItCannotAnswer() {
    var partition = restartedWith(0);
    world.sent.last().refuse(Reason.UNREACHABLE);
    world.time.pass(0);
    assertTrue(world.membership.published.getLast().healthy(), "a leader runs commands");

    partition.stepDown();

    assertFalse(world.membership.published.getLast().healthy());
  }

  @Test
  void shouldFetchALostSegmentFromAReplicaThatWasUnreachable() {
    // given
    var partition = restartedWith(1_000, "1-2");
    world.sent.last().refuse(Reason.UNREACHABLE);
    assertEquals(INCOMPLETE, partition.replica(0).history().state());

    // when
    world.time.pass(100);
    world.sent.last().answer(status(READY, 1_000));

    // then
    assertEquals(List.of("1-2"), ((CopyHistory) world.sent.last().command()).lostSegments());
    copy(1_000);
    assertEquals(READY, partition.replica(0).history().state());
    assertEquals(List.of(), feed.gaps);
  }

  @Test
  void shouldGiveUpALostSegmentRatherThanWaitForAReplicaThatWaitsItself() {
    var partition = restartedWith(1_000, "1-2");

    world.sent.last().answer(status(INCOMPLETE, 1_000));

    assertEquals(READY, partition.replica(0).history().state());
    assertEquals(1, feed.gaps.size());
  }

  @Test
  void shouldFillAGapOnceAnotherBrokerTurnsOutToHaveIt() {
    // given
    var partition = restartedWith(0);
    world.sent.last().answer(status(DISABLED, 0));
    assertEquals(1, gapsTold(partition).size());
    long position = feed.position;

    // when
    world.time.pass(15_000);
    world.sent.last().answer(status(READY, position));
    copy(position);

    // then
    assertEquals(READY, partition.replica(0).history().state());
    assertEquals(List.of(), gapsTold(partition));
  }

  @Test
  void shouldReportAGapUntilItLeavesTheRetentionPeriod() {
    var partition = restartedWith(0);
    world.sent.last().answer(status(HistoryState.DISABLED, 0));
    assertEquals(1, gapsTold(partition).size());

    world.time.pass(feed.keepMs() + 1);

    assertEquals(List.of(), gapsTold(partition));
  }

  @Test
  void shouldReportAGapOfTheArchiveToOperatorsButNotToPeers() {
    var partition = restartedWith(0);
    world.sent.last().answer(status(HistoryState.DISABLED, 0));
    HistoryGap own = gapsTold(partition).getFirst();

    feed.archiveGaps = List.of(new HistoryGap(0, 0, 0, own.toMs() - 1));

    assertEquals(List.of(feed.archiveGaps.getFirst(), own), gapsTold(partition));
    var toPeer = (HistoryStatus) partition.submit(new ReadHistoryStatus(1, true)).response();
    assertEquals(List.of(own), toPeer.gaps());
  }

  private static List<HistoryGap> gapsTold(SimulatedPartition partition) {
    return ((HistoryStatus) partition.submit(new ReadHistoryStatus(1, false)).response()).gaps();
  }
}
