package io.skep.partition.jobs;

import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.job.JobTable;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.type.JobWaits;
import io.skep.partition.jobs.StreamLane.Stream;
import io.skep.partition.jobs.StreamLane.StreamKey;
import io.skep.partition.log.Pending;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The streams that gateways hold open for jobs of one partition, on its leader.
///
/// A stream is a request or two that wait here. A job that becomes available goes to the stream
/// whose turn it is: with its key the request becomes a command like any other, whose answer is the
/// job. While all requests of a type are on their way, jobs that turn up are kept on offer for the
/// next. If none comes soon, those who asked for jobs without a stream are told of them.
///
/// Streams that may take the same jobs form a [StreamLane]. A job is offered to one lane that may
/// take it, in turn; if there is none, it is left to those who ask.
///
/// A job that has timed out is first left to other workers: see [TimedOutJobs].
///
/// Jobs that a limit or a pause holds back are not offered. When some may go, each lane sends a
/// request without keys, and the engine chooses.
///
/// Jobs that no stream took are fetched in the same way, at the pace of [MissedJobs]. So are jobs
/// from before a lane existed, but only for [CaughtUpWorkers]: a gateway's request can be late for
/// many reasons, and a client cannot know when it has arrived.
///
/// Types of tenants are told apart by [JobOrigin#queue]. Requests arrive on any thread, jobs on the
/// log's.
public final class JobStreams {
  /// How many jobs go with one request.
  private static final int MOST_AT_ONCE = 64;

  /// How long a stream without a request that waits is still taken for open: its gateway may have
  /// an answer in hand and be about to ask again.
  private static final long GRACE_NANOS = 5_000_000_000L;

  /// How long jobs may be on offer without any request coming for them.
  private static final long PATIENCE_MS = 100;

  private final LogCodec codec;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Consumer<Pending> submit;
  private final Consumer<String> leftOver;
  private final Consumer<String> skipped;
  private final Predicate<String> fitsInMemory;
  private final Map<String, List<StreamLane>> types = new HashMap<>();
  private final CaughtUpWorkers caughtUp = new CaughtUpWorkers();

  /// The types whose lanes will look for missed jobs after [MissedJobs#DELAY_MS].
  private final Set<String> fetchingLater = new HashSet<>();

  private boolean leading;
  private volatile int open;

  /// The types with a limit.
  private volatile Set<String> limited = Set.of();

  /// The types of which jobs became available in a turn.
  ///
  /// @param taken some are on offer; to be handed to [#dispatch] when the turn is over
  /// @param left some are not
  record Offers(Set<String> taken, Set<String> left) {
    static final Offers NONE = new Offers(Set.of(), Set.of());
  }

  private enum Offered {
    TO_STREAMS,
    TO_POLLS,
    TO_BOTH
  }

  /// @param submit takes requests that got jobs
  /// @param leftOver told of types of which there are jobs that no stream can take now
  /// @param skipped told of the type of each leased job that only streams without leases are there
  ///   for
  /// @param fitsInMemory whether the instances of [StreamJobs#MOST_FETCHED] jobs of a type, given
  ///   without its tenant, may be loaded at once
  public JobStreams(
      LogCodec codec,
      Clock clock,
      Scheduler scheduler,
      Consumer<Pending> submit,
      Consumer<String> leftOver,
      Consumer<String> skipped,
      Predicate<String> fitsInMemory) {
    this.codec = codec;
    this.clock = clock;
    this.scheduler = scheduler;
    this.submit = submit;
    this.leftOver = leftOver;
    this.skipped = skipped;
    this.fitsInMemory = fitsInMemory;
  }

  /// How many streams are open.
  public int open() {
    return open;
  }

  /// Has a request wait for jobs.
  ///
  /// @return whether it does; not without the lead
  public boolean await(Pending request) {
    var stream = (StreamJobs) request.command();
    String type = stream.queues().getFirst();
    var key = new StreamKey(request.session(), stream.streamId());
    synchronized (this) {
      if (!leading) return false;
      StreamLane lane = find(type, stream);
      if (lane == null) {
        lane = new StreamLane(type, stream);
        lane.mayFetch = limited.contains(type);
        types.computeIfAbsent(type, _ -> new ArrayList<>(1)).add(lane);
      }
      Stream known = lane.streams.get(key);
      if (known == null) {
        known = new Stream(stream);
        lane.streams.put(key, known);
        open++;
        if (caughtUp.contains(type, known.worker)) lane.missed.wantEarlierJobs();
        caughtUp.set(type, known.worker, true);
      }
      known.waiting.add(request);
      known.lastNanos = clock.nanoTime();
    }
    dispatch(type);
    return true;
  }

  /// Notes the result of a poll.
  ///
  /// @param gotAll whether it got fewer jobs than it had room for
  void polled(ActivateJobs request, boolean gotAll) {
    for (String queue : request.queues()) caughtUp.set(queue, request.worker(), gotAll);
  }

  private List<StreamLane> lanes(String type) {
    return types.getOrDefault(type, List.of());
  }

  private StreamLane find(String type, StreamJobs request) {
    for (StreamLane lane : lanes(type)) if (lane.isFor(request)) return lane;
    return null;
  }

  private void remove(StreamLane lane) {
    List<StreamLane> lanes = types.get(lane.type);
    lanes.remove(lane);
    if (lanes.isEmpty()) types.remove(lane.type);
  }

  /// Puts jobs on offer that became available in a turn.
  Offers offer(Outcome outcome, State state) {
    JobTable jobs = state.jobs();
    Set<String> taken = Set.of();
    Set<String> left = Set.of();
    for (Event event : outcome.events()) {
      if (event instanceof JobEvent.JobPriorityUpdated(JobOrigin changed)) reorder(changed);
      List<Long> several = AvailableJobs.severalOf(event, outcome);
      for (int i = 0; i < Math.max(1, several.size()); i++) {
        long key = several.isEmpty() ? AvailableJobs.oneOf(event) : several.get(i);
        Job job = key == 0 ? null : jobs.get(key);
        if (job == null || !jobs.isActivatable(job)) continue;
        Offered offered =
            JobWaits.isControlled(job.origin(), state)
                ? Offered.TO_POLLS
                : offer(job, AvailableJobs.prefersOtherWorker(event));
        if (offered != Offered.TO_POLLS) taken = with(taken, job.queue());
        if (offered != Offered.TO_STREAMS) left = with(left, job.queue());
      }
    }
    return taken.isEmpty() ? Offers.NONE : new Offers(taken, left);
  }

  /// Notes the jobs that workers have finished or given back in a turn.
  ///
  /// @param later takes what is to be done when the turn is over
  void noteFinished(Outcome outcome, List<Runnable> later) {
    for (Event event : outcome.events()) {
      switch (event) {
        case JobEvent.JobYielded(JobOrigin job) -> {
          givenBack(job);
          later.add(() -> fetchMissedLater(job.plainQueue()));
        }
        case JobEvent.JobCompleted _,
            JobEvent.JobFailed _,
            JobEvent.JobErrorThrown _,
            JobEvent.JobTimedOut _,
            JobEvent.JobBlocked _,
            JobEvent.JobCanceled _ -> {
          JobOrigin job = ((JobEvent) event).origin();
          if (finished(job)) later.add(() -> dispatch(job.plainQueue()));
        }
        default -> {}
      }
    }
  }

  private synchronized boolean finished(JobOrigin job) {
    boolean mayFetch = false;
    for (StreamLane lane : lanes(job.plainQueue())) mayFetch |= lane.missed.finished(job.key());
    return mayFetch;
  }

  /// The job is first in its queue again, so the next fetch would take it at once.
  private synchronized void givenBack(JobOrigin job) {
    finished(job);
    for (StreamLane lane : lanes(job.plainQueue())) lane.missed.mayExist = false;
  }

  private void fetchMissedLater(String type) {
    synchronized (this) {
      if (lanes(type).isEmpty() || !fetchingLater.add(type)) return;
    }
    scheduler.schedule(MissedJobs.DELAY_MS, () -> fetchMissed(type));
  }

  private void fetchMissed(String type) {
    synchronized (this) {
      fetchingLater.remove(type);
      for (StreamLane lane : lanes(type)) lane.missed.mayExist = true;
    }
    dispatch(type);
  }

  private synchronized void reorder(JobOrigin job) {
    for (StreamLane lane : lanes(job.plainQueue())) {
      lane.onOffer.reorder(job.key(), job.priority());
      lane.timedOut.reorder(job.key(), job.priority());
    }
  }

  private static Set<String> with(Set<String> types, String type) {
    Set<String> more = types.isEmpty() ? new HashSet<>() : types;
    more.add(type);
    return more;
  }

  private synchronized Offered offer(Job job, boolean prefersOtherWorker) {
    List<StreamLane> lanes = lanes(job.origin().plainQueue());
    for (int i = lanes.size() - 1; i >= 0; i--) dropForgotten(lanes.get(i));
    StreamLane lane = prefersOtherWorker ? LaneChoice.withOtherWorker(lanes, job) : null;
    if (lane == null) lane = LaneChoice.choose(lanes, job);
    if (lane == null) {
      for (StreamLane each : lanes) each.missed.mayExist |= each.isFull();
      if (job.origin().isLeased() && lanes.stream().anyMatch(each -> !each.withLease))
        skipped.accept(job.type());
      return Offered.TO_POLLS;
    }
    LaneChoice.moveToBack(lane, lanes);
    if (lane.processes != null) lane.seenProcesses.add(job.origin().processId());
    if (prefersOtherWorker && lane.hasWorker(job.worker())) {
      lane.timedOut.add(job.worker(), job.key(), job.priority(), clock.nanoTime());
      return Offered.TO_BOTH;
    }
    lane.onOffer.add(job.key(), job.priority());
    return Offered.TO_STREAMS;
  }

  private void dropForgotten(StreamLane lane) {
    long now = clock.nanoTime();
    Iterator<Stream> streams = lane.streams.values().iterator();
    while (streams.hasNext()) {
      Stream stream = streams.next();
      if (!stream.waiting.isEmpty() || stream.onTheirWay > 0) return;
      if (now - stream.lastNanos < GRACE_NANOS) continue;
      streams.remove();
      stream.ended = true;
      open--;
    }
    if (lane.streams.isEmpty()) remove(lane);
  }

  /// @param types all that have a limit now
  @SuppressWarnings("ReferenceEquality") // each turn comes here, and a volatile write costs
  void limit(Set<String> types) {
    if (limited != types) limited = types;
  }

  /// Has the streams of a type ask for the jobs that were held back.
  void fetch(String queue) {
    synchronized (this) {
      for (StreamLane lane : lanes(Leases.plainQueueOf(queue)))
        lane.mayFetch |= lane.withLease || !Leases.isLeased(queue);
    }
    dispatch(queue);
  }

  /// Sends out what is on offer with the requests that wait, as far as there are any.
  void dispatch(String queue) {
    String type = Leases.plainQueueOf(queue);
    List<Pending> ready = new ArrayList<>();
    List<Runnable> watches = new ArrayList<>(0);
    synchronized (this) {
      for (StreamLane lane : lanes(type)) {
        for (Pending next; (next = fill(lane)) != null; ) ready.add(next);
        if (!lane.timedOut.isEmpty() && !lane.timedOut.isReleaseScheduled) {
          lane.timedOut.isReleaseScheduled = true;
          watches.add(() -> scheduler.schedule(PATIENCE_MS, () -> release(lane)));
        }
        if (lane.onOffer.isEmpty() || lane.watched) continue;
        lane.watched = true;
        long filled = lane.filled;
        watches.add(() -> watch(lane, filled));
      }
    }
    ready.forEach(submit);
    watches.forEach(Runnable::run);
  }

  private void release(StreamLane lane) {
    synchronized (this) {
      lane.timedOut.isReleaseScheduled = false;
      lane.timedOut.release(clock.nanoTime(), lane.onOffer);
    }
    dispatch(lane.type);
  }

  private void watch(StreamLane lane, long filled) {
    scheduler.schedule(PATIENCE_MS, () -> look(lane, filled));
  }

  private void look(StreamLane lane, long filledBefore) {
    long filled;
    synchronized (this) {
      if (!leading) return;
      filled = lane.filled;
      lane.watched = !lane.onOffer.isEmpty() && filled != filledBefore;
      if (lane.onOffer.isEmpty()) return;
    }
    if (filled == filledBefore) leave(lane);
    else watch(lane, filled);
  }

  /// Leaves the jobs that a lane was offered to those who ask, and later to other streams.
  private void leave(StreamLane lane) {
    leftOver.accept(lane.type);
    if (lane.withLease) leftOver.accept(Leases.queueOf(lane.type));
    fetchMissedLater(lane.type);
  }

  private Pending fill(StreamLane lane) {
    if (lane.onOffer.isEmpty() && !lane.mayFetch)
      // A fetch could return a timed-out job to its last worker.
      return lane.timedOut.isEmpty() ? fillWithMissed(lane) : fillWithTimedOut(lane);
    int waiting = 0;
    StreamKey first = null;
    for (var each : lane.streams.entrySet()) {
      if (each.getValue().waiting.isEmpty()) continue;
      if (first == null) first = each.getKey();
      waiting++;
    }
    if (first == null) return null;
    Stream stream = lane.streams.get(first);
    // A request without keys may get nothing. It costs the stream its turn only if it gets jobs.
    if (!lane.onOffer.isEmpty()) lane.moveToBack(first);
    int share = Math.clamp((lane.onOffer.size() + waiting - 1) / waiting, 1, MOST_AT_ONCE);
    stream.onTheirWay++;
    if (lane.onOffer.isEmpty()) lane.mayFetch = false;
    lane.filled++;
    return withJobs(lane, stream, stream.waiting.poll(), lane.onOffer.take(share), false);
  }

  /// Under a limit, [LimitTurns] decides when streams fetch.
  private Pending fillWithMissed(StreamLane lane) {
    if (!lane.missed.mayExist || limited.contains(lane.type)) return null;
    long now = clock.nanoTime();
    for (Stream stream : lane.streams.values()) {
      if (stream.waiting.isEmpty() || !lane.missed.hasRoom(stream, now)) continue;
      if (!fitsInMemory.test(((StreamJobs) stream.waiting.peek().command()).type())) return null;
      lane.missed.mayExist = false;
      stream.onTheirWay++;
      return withJobs(lane, stream, stream.waiting.poll(), OfferedJobs.Taken.NONE, true);
    }
    return null;
  }

  private Pending fillWithTimedOut(StreamLane lane) {
    for (var each : lane.streams.entrySet()) {
      Stream stream = each.getValue();
      if (stream.waiting.isEmpty() || !lane.timedOut.hasJobsFor(stream.worker)) continue;
      lane.moveToBack(each.getKey());
      stream.onTheirWay++;
      var taken = lane.timedOut.takeFor(stream.worker, MOST_AT_ONCE);
      return withJobs(lane, stream, stream.waiting.poll(), taken, false);
    }
    return null;
  }

  private Pending withJobs(
      StreamLane lane,
      Stream stream,
      Pending request,
      OfferedJobs.Taken taken,
      boolean isForMissed) {
    StreamJobs command = ((StreamJobs) request.command()).withJobs(taken.keys());
    if (lane.processes != null && lane.processes.areMany() && !taken.keys().isEmpty())
      command = command.limitedTo(OnlyProcesses.of(lane.seenProcesses));
    return new Pending(
        command,
        codec.encode(command),
        request.session(),
        reply -> replied(lane, stream, request, taken, isForMissed, reply),
        false,
        clock.nanoTime());
  }

  private void replied(
      StreamLane from,
      Stream stream,
      Pending request,
      OfferedJobs.Taken taken,
      boolean isForMissed,
      Reply reply) {
    String type = from.type;
    boolean toBeSent = true;
    synchronized (this) {
      stream.onTheirWay--;
      stream.lastNanos = clock.nanoTime();
      StreamLane lane = find(type, (StreamJobs) request.command());
      if (lane != null && taken.keys().isEmpty() && !isForMissed)
        lane.mayFetch |= !hasFetchedAll(reply);
      if (lane != null && reply instanceof Answered(JobsActivated(var jobs, boolean truncated))) {
        if (isForMissed) {
          lane.missed.mayExist |= !hasFetchedAll(reply);
          lane.missed.fetched(stream, jobs, stream.lastNanos);
        }
        if (truncated) {
          var handedOut = new HashSet<Long>();
          jobs.forEach(job -> handedOut.add(job.key()));
          lane.onOffer.putBack(taken, handedOut);
        }
        if (taken.keys().isEmpty() && !jobs.isEmpty()) {
          long streamId = ((StreamJobs) request.command()).streamId();
          lane.moveToBack(new StreamKey(request.session(), streamId));
          LaneChoice.moveToBack(lane, lanes(type));
        }
        // Somebody else was quicker. That is no news for the worker.
        if (jobs.isEmpty() && !stream.ended && leading) {
          stream.waiting.add(request);
          toBeSent = false;
        }
      }
    }
    if (toBeSent) request.listener().onReply(reply);
    if (!toBeSent || (taken.keys().isEmpty() && reply instanceof Answered(JobsActivated _)))
      dispatch(type);
    // The jobs are there still, and who has asked for them was told of none.
    if (!(reply instanceof Answered(JobsActivated _))) leave(from);
  }

  private static boolean hasFetchedAll(Reply reply) {
    return reply instanceof Answered(JobsActivated(var jobs, boolean truncated))
        && !truncated
        && jobs.size() < StreamJobs.MOST_FETCHED;
  }

  /// A gateway closed a stream. Its requests end without jobs.
  public void end(String type, JobsAvailable session, long streamId) {
    List<Pending> ended = new ArrayList<>();
    synchronized (this) {
      var key = new StreamKey(session, streamId);
      for (StreamLane lane : lanes(type)) {
        Stream stream = lane.streams.get(key);
        if (stream != null) caughtUp.set(type, stream.worker, false);
        ended.addAll(end(lane, key));
      }
    }
    ended.forEach(request -> request.answer(new JobsActivated(List.of(), false)));
    closeIfUnused(type);
  }

  private List<Pending> end(StreamLane lane, StreamKey key) {
    Stream stream = lane.streams.remove(key);
    if (stream == null) return List.of();
    open--;
    stream.ended = true;
    var waiting = List.copyOf(stream.waiting);
    stream.waiting.clear();
    return waiting;
  }

  private void closeIfUnused(String type) {
    var withJobs = new ArrayList<StreamLane>(0);
    synchronized (this) {
      for (StreamLane lane : List.copyOf(lanes(type))) {
        if (!lane.streams.isEmpty()) continue;
        remove(lane);
        if (!lane.onOffer.isEmpty() || !lane.timedOut.isEmpty()) withJobs.add(lane);
        lane.onOffer.clear();
      }
    }
    withJobs.forEach(this::leave);
  }

  /// A gateway has gone, and all its streams with it.
  public void forget(JobsAvailable session) {
    List<String> affected = new ArrayList<>();
    synchronized (this) {
      for (StreamLane lane : allLanes()) {
        var gone = lane.streams.keySet().stream().filter(key -> key.session() == session).toList();
        gone.forEach(key -> end(lane, key));
        if (!gone.isEmpty()) affected.add(lane.type);
      }
    }
    affected.forEach(this::closeIfUnused);
  }

  private List<StreamLane> allLanes() {
    return types.values().stream().flatMap(List::stream).toList();
  }

  public synchronized void lead() {
    leading = true;
  }

  /// The lead was lost, or the broker stops.
  ///
  /// @param refusal told to all requests that wait
  public void refuseAll(Consumer<Pending> refusal) {
    List<Pending> refused = new ArrayList<>();
    synchronized (this) {
      leading = false;
      for (StreamLane lane : allLanes()) {
        for (Stream stream : lane.streams.values()) {
          stream.ended = true;
          refused.addAll(stream.waiting);
        }
      }
      types.clear();
      open = 0;
    }
    refused.forEach(refusal);
  }
}
