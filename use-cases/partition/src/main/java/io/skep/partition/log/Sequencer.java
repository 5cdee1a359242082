package io.skep.partition.log;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clock.ClockCommand.ResetTime;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.port.out.LogCodec;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.Reply;
import io.skep.threads.Arrivals;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Puts the commands of a partition into an order and into the log.
///
/// Whatever has arrived while the last entry was on its way goes into the next one: an idle
/// partition adds no latency, a busy one shares each round of replication among many commands. More
/// than one entry is on its way only if what waits would fill another. Whoever brings a command
/// does the work, once it has brought what came with it (see [Arrivals]), unless somebody is at it
/// already.
///
/// Clients' evaluations get entries of their own, one each unless they are quick. These alternate
/// with those of the other commands. A command that waits until its timeout is refused: see
/// [OverdueCommands].
public final class Sequencer {
  /// How many entries are on their way at a time, if they are full. More would only fill queues
  /// further down, and keep a leader without quorum from noticing.
  private static final int WINDOW = 3;

  /// From here on an entry is full enough not to wait for the one before it.
  private static final int FULL_BYTES = 16 * 1024;

  /// Of what arrives together, so many commands go at once: a log with threads of its own is busy
  /// with them while the rest is read.
  static final int ENOUGH_COMMANDS = 24;

  /// Commands go together up to so much. Measured with variables of 10 KB, 1.7 times the instances
  /// of one command an entry.
  private static final int TARGET_BYTES = 128 * 1024;

  /// The most commands in an entry. Each may have to read an instance from the disk, which takes
  /// 0.06 ms there, and a replica does nothing else until it has applied all of the entry.
  static final int MAX_COMMANDS = 100;

  /// The most evaluations in an entry, and how long it may take for the next one to have more.
  static final int MAX_EVALUATIONS = 32;

  private static final long QUICK_NANOS = 20_000_000;

  private final int partitionId;
  private final LogCodec codec;
  private final PartitionClock clock;
  private final InFlight inFlight;
  private final BooleanSupplier hasRoom;
  private final BooleanSupplier hasTime;
  private final LongSupplier outcomes;
  private final ClusterLogicVersion logic;
  private final OverdueCommands overdue;
  private final int heapMegabytes;
  private final SplittableRandom seeds;
  private final Queue<Pending> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final AtomicInteger waitingCount = new AtomicInteger();
  private final Runnable drain = this::drain;
  private final Runnable checkTimeouts = this::checkTimeouts;

  /// Clients' evaluations. They are not among the waiting commands, nor in their count and bytes.
  private final Queue<Pending> evaluations = new ConcurrentLinkedQueue<>();

  private volatile int evaluationsPerEntry = 1;

  private final AtomicBoolean isCheckDue = new AtomicBoolean();

  /// Whether the last entry was an evaluation. Only for the thread that drains.
  private boolean wasEvaluation;

  /// What this broker has to do and there is no room for.
  private final Queue<Pending> parked = new ConcurrentLinkedQueue<>();

  private final AtomicInteger entriesInFlight = new AtomicInteger();
  private final AtomicInteger work = new AtomicInteger();
  private volatile PartitionLog log;
  private volatile Lead lead;
  private volatile boolean stopped;
  private volatile boolean held;

  /// A time of leading. Requests are numbered by its term and a counter, so that no number comes
  /// twice.
  private static final class Lead {
    private final long term;
    private long nextRequest;
    private long lastTimeMs;

    /// Goes into the log before anything else; `null` if nothing has to, or it has.
    private Pending first;

    Lead(long term, long lastTimeMs, Pending first) {
      this.first = first;
      this.term = term;
      this.nextRequest = term << 40;
      this.lastTimeMs = lastTimeMs;
    }
  }

  /// Commands on their way through the log, as one entry.
  public static final class Batch implements PartitionLog.Proposal {
    private final Sequencer sequencer;
    public final LogCodec.Batch stamp;
    public final List<Pending> commands;

    /// So many were run: who waits for these is told elsewhere what came of them.
    private volatile int ran;

    private Batch(Sequencer sequencer, LogCodec.Batch stamp, List<Pending> commands) {
      this.sequencer = sequencer;
      this.stamp = stamp;
      this.commands = commands;
    }

    public void ran(int commands) {
      ran = commands;
    }

    @Override
    public void failed(PartitionLog.Failure failure) {
      sequencer.failed(this, failure);
    }

    @Override
    public boolean mayTakeLong() {
      for (Pending command : commands) if (command.mayTakeLong()) return true;
      return false;
    }
  }

  /// @param hasRoom whether the disk has room for more; see [#roomChanged]
  /// @param hasTime whether the time is known; likewise
  /// @param outcomes see [OutcomeChecks#take]
  /// @param heapBytes what the limits of this partition follow: this broker's heap, or a share of
  ///   it
  public Sequencer(
      int partitionId,
      LogCodec codec,
      PartitionClock clock,
      InFlightLimit limit,
      BooleanSupplier hasRoom,
      BooleanSupplier hasTime,
      LongSupplier outcomes,
      ClusterLogicVersion logic,
      OverdueCommands overdue,
      long heapBytes) {
    this.partitionId = partitionId;
    this.codec = codec;
    this.clock = clock;
    this.inFlight = new InFlight(partitionId, limit);
    this.hasRoom = hasRoom;
    this.hasTime = hasTime;
    this.outcomes = outcomes;
    this.logic = logic;
    this.overdue = overdue;
    this.heapMegabytes = Math.clamp(heapBytes >> 20, 1, HeapLimits.MAX_HEAP_MEGABYTES);
    this.seeds = new SplittableRandom(clock.nanoTime() ^ clock.nowMs() << 20);
  }

  public void use(PartitionLog log) {
    this.log = log;
  }

  /// From now on this member leads.
  ///
  /// @param timeMs of the last turn: time does not go back
  /// @param first a command that has to come before all others, `null` if there is none
  public void lead(long term, long timeMs, Pending first) {
    lead = new Lead(term, timeMs, first);
    held = false;
    drain();
  }

  /// Proposes nothing more; what comes waits until [#release], or is refused by [#follow].
  public void hold() {
    held = true;
  }

  public void release() {
    held = false;
    drain();
  }

  /// The disk has filled up, or has room again. What comes while there is none waits, and is not
  /// counted as in flight; what came before goes on. So does an expiry, which frees space.
  public void roomChanged() {
    drain();
  }

  /// Whether no entry is on its way, nor about to be. While held this stays so once it is.
  public boolean isDrained() {
    return work.get() == 0 && entriesInFlight.get() == 0;
  }

  /// Refuses what waits. What is on its way is failed by the log.
  public void follow() {
    lead = null;
    drain();
  }

  public boolean isLeading() {
    return lead != null;
  }

  /// See [PartitionLog#confirmLead].
  public CompletionStage<Boolean> confirmLead() {
    return isLeading() ? log.confirmLead() : CompletableFuture.completedFuture(false);
  }

  /// Takes no more commands from outside.
  public void stop() {
    stopped = true;
  }

  /// Commands that are not answered.
  public int inFlight() {
    return inFlight.count();
  }

  public void submit(Pending pending) {
    if (lead == null || stopped) {
      refuseNotLeader(pending);
      return;
    }
    if (bytes(pending) > log.maxEntryBytes()) {
      pending.answer(tooLarge(pending));
      return;
    }
    Answer refusal = logic.refusal(pending.command());
    if (refusal != null) {
      pending.answer(refusal);
      return;
    }
    if (!mayWrite(pending)) {
      parked.add(pending);
      drain();
      return;
    }
    String tooMuch = inFlight.admit(pending, log.maxEntryBytes());
    if (tooMuch != null) {
      pending.refuse(Reply.Reason.RESOURCE_EXHAUSTED, tooMuch, -1);
      return;
    }
    enqueue(pending);
    // Told of each one, so that it knows when they are plenty.
    boolean isLeft = Arrivals.whenOver(drain);
    if (isEnough() || !isLeft) drain();
  }

  private boolean mayWrite(Pending pending) {
    return hasTime.getAsBoolean() && (hasRoom.getAsBoolean() || freesSpace(pending));
  }

  private static boolean freesSpace(Pending pending) {
    return pending.command() instanceof HistoryCommand.ExpireHistory;
  }

  /// Whether what waits should not wait for more.
  private boolean isEnough() {
    return waitingCount.get() >= ENOUGH_COMMANDS || fillsAnEntry();
  }

  private boolean fillsAnEntry() {
    return waitingBytes.get() >= FULL_BYTES;
  }

  private void enqueue(Pending pending) {
    if (pending.isEvaluation()) {
      evaluations.add(pending);
    } else {
      waitingBytes.addAndGet(bytes(pending));
      waitingCount.incrementAndGet();
      waiting.add(pending);
    }
    overdue.watch(pending, checkTimeouts);
  }

  private Pending dequeue() {
    Pending next = waiting.poll();
    if (next != null) uncount(next);
    return next;
  }

  private void uncount(Pending pending) {
    waitingBytes.addAndGet(-bytes(pending));
    waitingCount.decrementAndGet();
  }

  /// While an entry takes long, nothing else would look at the commands behind it.
  private void checkTimeouts() {
    isCheckDue.set(true);
    drain();
  }

  private void dropAllOverdue(Queue<Pending> queue) {
    for (Iterator<Pending> all = queue.iterator(); all.hasNext(); ) {
      Pending pending = all.next();
      if (overdue.isOverdue(pending)) {
        all.remove();
        drop(pending);
      } else {
        overdue.watch(pending, checkTimeouts);
      }
    }
  }

  /// Drops the overdue commands at the head of a queue, and returns the next one or `null`.
  private Pending peekInTime(Queue<Pending> queue) {
    Pending next;
    while ((next = queue.peek()) != null && overdue.isOverdue(next)) drop(queue.remove());
    return next;
  }

  private void drop(Pending pending) {
    if (!pending.isEvaluation()) uncount(pending);
    inFlight.release(pending);
    overdue.refuse(pending);
  }

  private int bytes(Pending pending) {
    return codec.entryBytes(pending.encoded());
  }

  private Answer tooLarge(Pending pending) {
    return new Rejection(
        Rejection.Reason.EXCEEDED_BATCH_RECORD_SIZE,
        "Expected %s to take at most %d bytes, but it takes %d"
            .formatted(
                pending.command().itself().getClass().getSimpleName(),
                log.maxEntryBytes(),
                pending.encoded().length));
  }

  /// Learns how long an entry of this member took. Call it before [#applied].
  public void took(Batch batch, long nanos) {
    if (!batch.commands.getFirst().isEvaluation()) return;
    evaluationsPerEntry =
        nanos > QUICK_NANOS ? 1 : Math.min(MAX_EVALUATIONS, 2 * batch.commands.size());
  }

  /// An entry of this member has been applied: the next may go, though nobody may be told what came
  /// of this one yet.
  public void applied() {
    entriesInFlight.decrementAndGet();
    drain();
  }

  /// Whoever waits for the commands of an entry has been answered, or is kept elsewhere.
  public void answered(Batch batch) {
    inFlight.ran(batch.commands, clock.nanoTime());
  }

  /// Nobody will be told what came of an entry that was applied.
  public void withdrawn(Batch batch) {
    batch.commands.forEach(inFlight::release);
  }

  /// Empties the queue as far as the window allows, or refuses what is in it if there is no lead.
  /// One thread at a time takes from the queue; whoever comes meanwhile makes it look again.
  private void drain() {
    if (work.getAndIncrement() != 0) return;
    int seen = 1;
    do {
      proposeOrRefuse();
      seen = work.addAndGet(-seen);
    } while (seen != 0);
  }

  private void proposeOrRefuse() {
    while (true) {
      Lead now = lead;
      if (now == null) {
        refuseWaiting();
        return;
      }
      if (!parked.isEmpty()) unpark();
      if (isCheckDue.get() && isCheckDue.getAndSet(false)) {
        dropAllOverdue(waiting);
        dropAllOverdue(evaluations);
      }
      if (held || !mayPropose(entriesInFlight.get())) return;
      List<Pending> commands = now.first == null ? take() : takeFirst(now);
      if (commands == null) return;
      propose(now, commands);
    }
  }

  /// A round of replication costs by entry, nearly whatever is in it.
  private boolean mayPropose(int onTheirWay) {
    return onTheirWay == 0 || onTheirWay < WINDOW && fillsAnEntry();
  }

  private void unpark() {
    if (!hasTime.getAsBoolean()) return;
    // Asked once, so that no command overtakes another when space is freed.
    boolean isRoom = hasRoom.getAsBoolean();
    for (Iterator<Pending> all = parked.iterator(); all.hasNext(); ) {
      Pending pending = all.next();
      if (!isRoom && !freesSpace(pending)) continue;
      all.remove();
      inFlight.add(pending);
      enqueue(pending);
    }
  }

  private List<Pending> takeFirst(Lead now) {
    // On a full disk, it is written only to let an expiry follow.
    if (!hasTime.getAsBoolean() || (!hasRoom.getAsBoolean() && waiting.isEmpty())) return null;
    Pending first = now.first;
    now.first = null;
    inFlight.add(first);
    return List.of(first);
  }

  private List<Pending> take() {
    List<Pending> commands = wasEvaluation ? null : takeEvaluation();
    if (commands == null) commands = takeWaiting();
    if (commands == null && entriesInFlight.get() == 0) commands = takeEvaluation();
    if (commands != null) wasEvaluation = commands.getFirst().isEvaluation();
    return commands;
  }

  private List<Pending> takeEvaluation() {
    if (peekInTime(evaluations) == null) return null;
    var commands = new ArrayList<Pending>();
    int most = Math.min(TARGET_BYTES, log.maxEntryBytes());
    int bytes = 0;
    for (Pending next;
        commands.size() < evaluationsPerEntry && (next = peekInTime(evaluations)) != null; ) {
      bytes += bytes(next);
      if (bytes > most && !commands.isEmpty()) break;
      commands.add(evaluations.remove());
    }
    return commands;
  }

  private List<Pending> takeWaiting() {
    if (peekInTime(waiting) == null) return null;
    Pending next = dequeue();
    var commands = new ArrayList<Pending>();
    int most = Math.min(TARGET_BYTES, log.maxEntryBytes());
    int bytes = 0;
    while (true) {
      commands.add(next);
      bytes += bytes(next);
      if (commands.size() == MAX_COMMANDS) return commands;
      next = peekInTime(waiting);
      // A single large command goes alone: together they might be too large for the log.
      if (next == null || bytes + bytes(next) > most) return commands;
      dequeue();
    }
  }

  private void propose(Lead now, List<Pending> commands) {
    if (resetsTime(commands)) {
      clock.restartFrom(0);
      now.lastTimeMs = 0;
    }
    now.lastTimeMs = Math.max(now.lastTimeMs, clock.nowMs());
    var stamp =
        new LogCodec.Batch(
            logic.version(),
            now.lastTimeMs,
            seeds.nextLong(),
            now.nextRequest,
            outcomes.getAsLong(),
            heapMegabytes);
    now.nextRequest += commands.size();
    var encoded = new ArrayList<byte[]>(commands.size());
    for (Pending command : commands) encoded.add(command.encoded());
    entriesInFlight.incrementAndGet();
    try {
      log.propose(codec.encodeEntry(stamp, encoded), new Batch(this, stamp, commands));
    } catch (RuntimeException bug) {
      // Whoever waits is told, and the queue goes on with the next.
      entriesInFlight.decrementAndGet();
      commands.forEach(inFlight::release);
      String message =
          "Expected the log of partition %d to accept an entry, but: %s"
              .formatted(partitionId, bug);
      for (Pending command : commands) command.refuse(Reply.Reason.INTERNAL, message, -1);
    }
  }

  private static boolean resetsTime(List<Pending> commands) {
    for (int i = 0; i < commands.size(); i++)
      if (commands.get(i).command().itself() instanceof ResetTime) return true;
    return false;
  }

  private void failed(Batch batch, PartitionLog.Failure failure) {
    entriesInFlight.decrementAndGet();
    batch.commands.forEach(inFlight::release);
    for (Pending pending : batch.commands.subList(batch.ran, batch.commands.size())) {
      switch (failure) {
        case REFUSED -> refuseNotLeader(pending);
        case LEAD_LOST -> refuseInterrupted(pending);
        case OVERLOADED ->
            pending.refuse(
                Reply.Reason.RESOURCE_EXHAUSTED,
                "Expected the log of partition %d to have room, but it is full: try again later"
                    .formatted(partitionId),
                -1);
      }
    }
    drain();
  }

  private void refuseWaiting() {
    for (Pending pending;
        (pending = dequeue()) != null || (pending = evaluations.poll()) != null; ) {
      inFlight.release(pending);
      refuseNotLeader(pending);
    }
    for (Pending pending; (pending = parked.poll()) != null; ) refuseNotLeader(pending);
  }

  public void refuseNotLeader(Pending pending) {
    pending.listener().onReply(notLeader());
  }

  /// The lead was lost while a command was on its way.
  public void refuseInterrupted(Pending pending) {
    pending.refuse(
        Reply.Reason.INTERRUPTED,
        "Expected partition %d to keep its leader until the command was committed, but it did not: it may or may not have been run"
            .formatted(partitionId),
        leader());
  }

  public Reply.Refused notLeader() {
    return new Reply.Refused(
        Reply.Reason.NOT_LEADER,
        "Expected this broker to be the leader of partition %d, but it is not"
            .formatted(partitionId),
        leader());
  }

  /// How large a command may be, and so what is answered.
  public int maxMessageBytes() {
    return log.maxEntryBytes();
  }

  /// The member that leads as far as is known here, -1 if none is.
  public int leader() {
    return log == null ? -1 : log.leader();
  }
}
