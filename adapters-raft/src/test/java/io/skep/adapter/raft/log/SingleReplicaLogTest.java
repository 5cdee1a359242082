package io.skep.adapter.raft.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.adapter.raft.RecordingReplica.Outcome;
import io.skep.disk.Disk;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.port.out.PartitionLog.Failure;
import io.skep.threads.Arrivals;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What is applied before it is on disk and by whom, and what becomes of it.
@Timeout(60)
class SingleReplicaLogTest {
  private static final int PLENTY = 1_000_000;

  @TempDir Path directory;
  private final SlowDisk disk = new SlowDisk();
  private ExecutorService loop = Executors.newSingleThreadExecutor();
  private final Pace entries = new Pace();
  private Cluster cluster;
  private Broker broker;
  private RecordingReplica replica;

  /// Stores content when it is told to, and fails when it is told to.
  private static final class SlowDisk implements Disk {
    private final Semaphore syncs = new Semaphore(PLENTY);
    private volatile boolean failsToSync;
    private volatile boolean failsToWrite;

    /// Who has synced, and how often.
    private final Set<String> threads = ConcurrentHashMap.newKeySet();

    private final AtomicInteger syncCount = new AtomicInteger();

    void hold() {
      syncs.drainPermits();
    }

    void release() {
      syncs.release(PLENTY);
    }

    @Override
    public void syncContent(FileChannel file) throws IOException {
      threads.add(Thread.currentThread().getName());
      syncCount.incrementAndGet();
      syncs.acquireUninterruptibly();
      if (failsToSync) throw new IOException("cannot sync");
      Disk.super.syncContent(file);
    }

    @Override
    public void write(FileChannel file, ByteBuffer bytes, long at) throws IOException {
      if (failsToWrite) throw new IOException("cannot write");
      Disk.super.write(file, bytes, at);
    }
  }

  @BeforeEach
  void start() {
    cluster = new Cluster(directory, 1, 1);
    cluster.opener =
        (partition, state, settings, host) ->
            SingleReplicaLog.open(partition, state, settings, host, disk, entries);
    cluster.start(0);
    broker = cluster.leader(1);
    replica = broker.replica();
  }

  @AfterEach
  void close() {
    disk.release();
    cluster.close();
    loop.shutdown();
  }

  /// Proposes what an event loop has read at once.
  private Future<List<Outcome>> proposeOnLoop(List<String> texts) {
    var outcomes = texts.stream().map(_ -> new Outcome()).toList();
    return proposeOnLoop(texts, outcomes);
  }

  private Future<List<Outcome>> proposeOnLoop(List<String> texts, List<Outcome> outcomes) {
    return loop.submit(
        () -> {
          Arrivals.begin();
          for (int i = 0; i < texts.size(); i++)
            broker.log().propose(RecordingReplica.bytes(texts.get(i)), outcomes.get(i));
          Arrivals.end();
          return outcomes;
        });
  }

  private void commitOnLoop(String... texts) throws Exception {
    for (Outcome outcome : proposeOnLoop(List.of(texts)).get()) {
      awaitEnd(outcome);
      assertEquals(1, outcome.committed.get());
    }
  }

  /// Until the event loop does it all, as it will once nothing has been in its way for a while: the
  /// machine may be busy with others.
  private void awaitQuickTimes() throws Exception {
    awaitQuickTimes("quick");
  }

  private void awaitQuickTimes(String... batch) throws Exception {
    String name = loopName();
    do {
      disk.threads.clear();
      disk.syncCount.set(0);
      commitOnLoop(batch);
    } while (!replica.applier.getName().equals(name) || !disk.threads.equals(Set.of(name)));
  }

  private String loopName() throws Exception {
    return loop.submit(() -> Thread.currentThread().getName()).get();
  }

  /// Proposes them while the disk takes its time.
  private List<Outcome> applyAhead(String... texts) throws Exception {
    return applyAhead(texts.length, List.of(texts));
  }

  /// @param most how many of them are applied then
  private List<Outcome> applyAhead(int most, List<String> texts) throws Exception {
    int before = replica.state.size();
    disk.hold();
    var outcomes = new ArrayList<Outcome>();
    outcomes.add(broker.propose(texts.getFirst()));
    RecordingReplica.await("a sync", disk.syncs::hasQueuedThreads);
    for (String text : texts.subList(1, texts.size())) {
      forgetSlowEntries();
      outcomes.addAll(proposeOnLoop(List.of(text)).get());
    }
    assertEquals(before + most, replica.state.size());
    return outcomes;
  }

  /// After an entry that a stall has made slow, the event loop would leave the next ones to the
  /// partition's thread.
  private void forgetSlowEntries() {
    while (!entries.isQuick()) entries.took(0);
  }

  private static void awaitEnd(Outcome outcome) {
    RecordingReplica.await("it to end", outcome::hasEnded);
  }

  @Test
  void shouldApplyWhatIsNotOnDiskAndSayThatItIsCommittedOnceItIs() throws Exception {
    // given
    broker.commit("before");

    // when
    var outcomes = applyAhead("first", "second");
    Outcome first = outcomes.getFirst();
    Outcome second = outcomes.getLast();

    // then
    assertFalse(first.hasEnded());
    assertFalse(second.hasEnded());
    var progress = broker.log().progress();
    assertEquals(progress.appliedIndex() - 2, progress.committedIndex());

    // and
    disk.release();
    awaitEnd(second);
    assertEquals(1, first.committed.get());
    assertEquals(1, second.committed.get());
  }

  @Test
  void shouldCommitWhatTookLongBeforeItAppliesTheNext() throws Exception {
    // given
    broker.commit("before");
    replica.applies = new Semaphore(0);
    Outcome slow = broker.propose("slow");
    RecordingReplica.await("it to be applied", replica.applies::hasQueuedThreads);
    Outcome next = broker.propose("next");
    Thread.sleep(10);

    try {
      // when
      replica.applies.release();

      // then
      awaitEnd(slow);
      assertEquals(1, slow.committed.get());
      assertFalse(next.hasEnded());
    } finally {
      replica.applies.release(PLENTY);
    }
  }

  @Test
  void shouldDoOnTheEventLoopWhatThatHasRead() throws Exception {
    // when: any sync can be slow enough to hand the next batch to the partition's thread, so
    // batches
    // are proposed until the event loop has applied and synced one
    awaitQuickTimes("first", "second", "third");

    // then
    assertEquals(1, disk.syncCount.get());
  }

  @Test
  void shouldLeaveToThePartitionsThreadWhatComesFromElsewhere() {
    // when
    broker.commit("one");

    // then
    assertEquals("partition-1", replica.applier.getName());
  }

  @Test
  void shouldLeaveToThePartitionsThreadWhatMayTakeLong() throws Exception {
    // given
    commitOnLoop("before");
    var outcome =
        new Outcome() {
          @Override
          public boolean mayTakeLong() {
            return true;
          }
        };

    // when
    proposeOnLoop(List.of("long"), List.of(outcome));
    awaitEnd(outcome);

    // then
    assertEquals("partition-1", replica.applier.getName());
  }

  /// Others' connections would have to wait each time.
  @Test
  void shouldLeaveToThePartitionsThreadWhatTookLongLately() throws Exception {
    // given
    replica.applies = new Semaphore(0);
    var slow = proposeOnLoop(List.of("slow"));
    RecordingReplica.await("an apply", replica.applies::hasQueuedThreads);
    RecordingReplica.pause(100);
    replica.applies.release(PLENTY);
    slow.get();

    // when
    commitOnLoop("next");

    // then
    assertEquals("partition-1", replica.applier.getName());

    // and
    awaitQuickTimes();
  }

  @Test
  void shouldNotWaitForTheDiskOnTheEventLoopIfThereAreOtherBrokers() throws Exception {
    // given
    cluster.close();
    cluster = new Cluster(directory.resolve("two"), 2, 1);
    cluster.disk = disk;
    broker = cluster.startListening(0);
    replica = new RecordingReplica();
    broker.logs.put(
        1, broker.open(PartitionDistribution.roundRobin(2, 1, 1).of(0).getFirst(), replica));
    RecordingReplica.await("it to lead", () -> replica.leading);
    disk.hold();

    // when
    Outcome outcome = proposeOnLoop(List.of("hangs")).get().getFirst();

    // then
    RecordingReplica.await("a wait for the disk", () -> broker.log().diskWaitMs() > 0);
    assertEquals(0, outcome.committed.get());
    disk.release();
    awaitEnd(outcome);
    assertEquals(0, broker.log().diskWaitMs());
  }

  @Test
  void shouldLeaveASlowDiskToThePartitionsThread() throws Exception {
    // given
    commitOnLoop("before");
    disk.hold();
    var slow = proposeOnLoop(List.of("slow"));
    RecordingReplica.await("a sync", disk.syncs::hasQueuedThreads);
    RecordingReplica.pause(100);
    disk.release();
    slow.get();
    disk.threads.clear();

    // when
    commitOnLoop("next");

    // then
    assertEquals(Set.of("partition-1"), disk.threads);
  }

  @Test
  void shouldLeaveTheDiskToThePartitionsThreadIfSeveralEventLoopsBringEntries() throws Exception {
    // given
    awaitQuickTimes();
    loop.shutdown();
    loop = Executors.newSingleThreadExecutor();
    disk.threads.clear();

    // when
    commitOnLoop("other");

    // then
    assertEquals(Set.of("partition-1"), disk.threads);

    // and
    awaitQuickTimes();
  }

  /// What a power cut may tear, and the next start must tell from damage.
  @Test
  void shouldHaveNoMoreUnsyncedThanTheNextStartCountsOn() throws Exception {
    // given
    var texts =
        IntStream.range(0, LogTail.UNSYNCED_ENTRIES + 50).mapToObj(i -> "entry-" + i).toList();

    // when
    var outcomes = applyAhead(LogTail.UNSYNCED_ENTRIES, texts);

    // then
    outcomes.forEach(outcome -> assertFalse(outcome.hasEnded()));

    // and
    disk.release();
    RecordingReplica.await("all to end", () -> outcomes.stream().allMatch(Outcome::hasEnded));
    outcomes.forEach(outcome -> assertEquals(1, outcome.committed.get()));
  }

  @Test
  void shouldTakeNoCheckpointOfWhatIsNotCommitted() throws Exception {
    // given
    applyAhead("first", "second", "third", "fourth", "fifth");

    // when
    replica.wantsCheckpoint = true;
    // It is looked for ten times a second.
    RecordingReplica.pause(500);

    // then
    assertFalse(replica.atGate);

    // and
    disk.release();
    RecordingReplica.await("a checkpoint", () -> replica.atGate);
  }

  @Test
  void shouldWithdrawWhatCouldNotBeSyncedAndStop() throws Exception {
    // given
    broker.commit("before");
    var outcomes = applyAhead("first", "second");
    Outcome first = outcomes.getFirst();
    Outcome second = outcomes.getLast();

    // when
    disk.failsToSync = true;
    disk.release();

    // then
    awaitEnd(first);
    awaitEnd(second);
    assertEquals(Failure.LEAD_LOST, first.failure);
    assertEquals(Failure.LEAD_LOST, second.failure);
    assertEquals("cannot sync", replica.failure.getMessage());
    assertFalse(broker.log().progress().healthy());
    RecordingReplica.await("a refusal", () -> broker.propose("later").failure == Failure.REFUSED);
    assertEquals(replica.indices.getFirst(), replica.lastCommitted);

    // and
    broker.log().close();
    disk.failsToSync = false;
    broker.open();
    assertEquals("before", cluster.leader(1).replica().state.getFirst());
  }

  @Test
  void shouldCommitNothingThatCouldNotBeWritten() throws Exception {
    // given: one is being synced, the next waits to be written
    Outcome first = applyAhead("first").getFirst();
    Outcome second = proposeOnLoop(List.of("second")).get().getFirst();

    // when
    disk.failsToWrite = true;
    disk.release();

    // then
    awaitEnd(first);
    awaitEnd(second);
    assertEquals(1, first.committed.get());
    assertEquals(Failure.LEAD_LOST, second.failure);
    assertEquals("cannot write", replica.failure.getMessage());
    disk.failsToWrite = false;

    // and
    broker.log().close();
    broker.open();
    assertEquals(List.of("first"), cluster.leader(1).replica().state);
  }

  @Test
  void shouldCommitWhatWasAppliedWhenClosed() throws Exception {
    // given
    var outcomes = applyAhead("first", "second");
    Outcome first = outcomes.getFirst();
    Outcome second = outcomes.getLast();

    // when
    Thread closing = Thread.ofPlatform().start(broker.log()::close);
    RecordingReplica.pause(20);
    assertFalse(first.hasEnded());
    disk.release();
    closing.join();

    // then
    assertEquals(1, first.committed.get());
    assertEquals(1, second.committed.get());
  }
}
