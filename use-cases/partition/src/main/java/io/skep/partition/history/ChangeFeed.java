package io.skep.partition.history;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.admin.purge.PurgeEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.protocol.PartitionQuery.AwaitChanges;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.search.Changed;
import io.skep.domain.search.Changes;
import io.skep.domain.search.Changes.Change;
import io.skep.domain.view.Entity;
import io.skep.partition.leader.LeaderDuty;
import io.skep.partition.log.Withheld;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Answers gateways that long-poll the leader for the process instances that have changed after a
/// position. Changes are tracked in memory, and only while a gateway is polling.
public final class ChangeFeed implements LeaderDuty {
  /// Changes within this time are reported in one response.
  static final long GATHER_MS = 100;

  /// A waiting request is answered after this time even if nothing has changed.
  static final long TIMEOUT_MS = 10_000;

  /// Tracking stops after this time without a request.
  private static final long INTEREST_NANOS = 30_000_000_000L;

  /// The most changed instances that are tracked. Beyond that, a response reports unknown changes.
  private static final int MOST_INSTANCES = 1_000;

  private static final int MOST_WAITING = 1_000;

  private final int partitionId;
  private final Clock clock;
  private final Scheduler scheduler;
  private final EngineTurns turns;
  private final Withheld withheld;
  private final Supplier<Reply> notLeader;

  /// Ordered by the last change, the most recent last.
  private final Map<Subject, Known> known = new LinkedHashMap<>();

  private final List<Waiting> waiting = new ArrayList<>();

  /// Whether changes are being tracked.
  private volatile boolean wanted;

  private long askedAtNanos;
  private long last;

  /// The position up to which individual changes are no longer known.
  private long forgotten;

  private boolean scheduled;

  /// What has changed: a process instance, or a tenant's data outside of instances.
  ///
  /// @param instanceKey 0 for a tenant's other data
  /// @param tenantId empty for an instance, which its key identifies
  private record Subject(long instanceKey, String tenantId) {
    @SuppressWarnings("NullAway") // turn has given each change its tenant
    static Subject of(Changed changed) {
      long key = changed.processInstanceKey();
      return new Subject(key, key == 0 ? changed.tenantId() : "");
    }
  }

  /// @param position the position of the last turn that changed the subject
  private record Known(long position, String tenantId, Set<Entity> entities) {}

  /// @param after the position after which changes are requested
  private record Waiting(long after, long untilNanos, Reply.Listener listener) {}

  public ChangeFeed(
      int partitionId,
      Clock clock,
      Scheduler scheduler,
      EngineTurns turns,
      Withheld withheld,
      Supplier<Reply> notLeader) {
    this.notLeader = notLeader;
    this.partitionId = partitionId;
    this.clock = clock;
    this.scheduler = scheduler;
    this.turns = turns;
    this.withheld = withheld;
  }

  /// Collects the changes of a command. Requires the engine's lock.
  public void turn(Outcome outcome) {
    if (!wanted) return;
    var changes = new ArrayList<Changed>();
    boolean isPurge = false;
    for (Event event : outcome.events()) {
      isPurge |= event instanceof PurgeEvent;
      Changed changed = Changed.by(event);
      if (changed != null) changes.add(changed.tenantId() == null ? withTenant(changed) : changed);
    }
    if (changes.isEmpty() && !isPurge) return;
    long position = turns.engine().position();
    boolean isEverything = isPurge;
    withheld.add(() -> take(position, changes, isEverything));
  }

  private Changed withTenant(Changed changed) {
    ElementInstance instance =
        changed.processInstanceKey() == 0
            ? null
            : turns.engine().state().elements().get(changed.processInstanceKey());
    // If the instance has ended, another event has reported its tenant.
    String tenantId = instance == null ? "" : instance.definition().tenantId();
    return new Changed(changed.entity(), changed.processInstanceKey(), tenantId);
  }

  @SuppressWarnings("NullAway") // turn has given each change its tenant
  private synchronized void take(long position, List<Changed> changes, boolean isEverything) {
    if (!wanted) return;
    last = position;
    for (Changed changed : changes) {
      Subject subject = Subject.of(changed);
      Known before = known.remove(subject);
      Set<Entity> entities = before == null ? EnumSet.noneOf(Entity.class) : before.entities;
      entities.add(changed.entity());
      String tenantId =
          changed.tenantId().isEmpty() && before != null ? before.tenantId : changed.tenantId();
      known.put(subject, new Known(position, tenantId, entities));
    }
    if (isEverything) forget(position);
    while (known.size() > MOST_INSTANCES) {
      Subject eldest = known.keySet().iterator().next();
      forgotten = requireNonNull(known.remove(eldest)).position;
    }
    if (!waiting.isEmpty()) tellSoon(GATHER_MS);
  }

  private void forget(long position) {
    known.clear();
    forgotten = position;
  }

  private void tellSoon(long delayMs) {
    if (scheduled) return;
    scheduled = true;
    scheduler.schedule(delayMs, this::tell);
  }

  /// Answers as soon as there are changes after the requested position, or at the timeout.
  public void answer(AwaitChanges command, Reply.Listener listener) {
    if (!wanted) turns.inTurn(this::begin);
    synchronized (this) {
      long now = clock.nanoTime();
      askedAtNanos = now;
      if (waiting.size() < MOST_WAITING) {
        waiting.add(new Waiting(command.after(), now + TIMEOUT_MS * 1_000_000, listener));
        if (command.after() < last) tellSoon(GATHER_MS);
        scheduler.schedule(TIMEOUT_MS, this::tell);
        return;
      }
    }
    listener.onReply(
        new Reply.Refused(
            Reply.Reason.RESOURCE_EXHAUSTED,
            "Expected fewer than %d requests to wait for changes on partition %d, but the limit is reached"
                .formatted(MOST_WAITING, partitionId),
            -1));
  }

  private synchronized void begin() {
    if (wanted) return;
    forget(turns.engine().position());
    last = forgotten;
    wanted = true;
  }

  private void tell() {
    Map<Waiting, Changes> answers = new LinkedHashMap<>();
    synchronized (this) {
      scheduled = false;
      long now = clock.nanoTime();
      for (Waiting one : waiting)
        if (one.after < last || now - one.untilNanos >= 0) answers.put(one, since(one.after));
      waiting.removeAll(answers.keySet());
      if (waiting.isEmpty() && now - askedAtNanos > INTEREST_NANOS) stopKeeping();
    }
    answers.forEach(
        (one, changes) ->
            one.listener.onReply(
                new Reply.Answered(new QueryResult.HistoryRead(changes.toBytes()))));
  }

  private Changes since(long after) {
    if (after < forgotten) return new Changes(last, false, List.of());
    var changes = new ArrayList<Change>();
    known.forEach(
        (subject, what) -> {
          if (what.position <= after) return;
          List<String> entities = what.entities.stream().map(Entity::path).toList();
          changes.add(new Change(subject.instanceKey, what.tenantId, entities));
        });
    return new Changes(last, true, changes);
  }

  private void stopKeeping() {
    wanted = false;
    known.clear();
  }

  @Override
  public void stop() {
    List<Waiting> left;
    synchronized (this) {
      stopKeeping();
      left = List.copyOf(waiting);
      waiting.clear();
    }
    for (Waiting one : left) one.listener.onReply(notLeader.get());
  }
}
