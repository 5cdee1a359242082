package io.skep.domain.engine.process.job.quota;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.HandOutJobs;
import io.skep.domain.engine.process.job.JobSource;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.job.quota.TaggedJobs.Level;
import io.skep.domain.engine.process.job.quota.TaggedJobs.Part;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Supplies the jobs of a limited type to one activation request, as far as this partition has free
/// slots, and requests more slots if it has none.
///
/// Within one priority, the groups of a limit with a key take turns in the order of their hashes,
/// and each supplies its oldest job. A group without a free slot is skipped.
public final class LimitedJobs implements JobSource {
  /// For how many upcoming groups slots are requested in advance, not counting denied groups.
  private static final int AHEAD = 100;

  private final Quota quota;
  private final Turn turn;
  private final Shares shares;
  private final long timeoutMs;
  private final JobSource inOrder;
  private final Predicate<Part> mayTake;
  private int wanted;
  private boolean hasAsked;
  private boolean hasMetGroup;

  /// Creates the source for one request.
  ///
  /// @param inOrder the same jobs in their order without a limit
  /// @param isTaken tests whether the request may get the jobs of a BPMN process ID
  /// @param wanted the maximum number of jobs, 1 or more
  /// @throws NullPointerException if the type has no limit
  public LimitedJobs(
      String queue,
      HandOutJobs request,
      JobSource inOrder,
      Predicate<String> isTaken,
      int wanted,
      Turn turn) {
    this.quota = requireNonNull(turn.state().quotas().get(queue));
    this.turn = turn;
    this.shares = new Shares(quota, turn);
    this.timeoutMs = request.timeoutMs();
    this.inOrder = inOrder;
    this.mayTake =
        part -> (request.withLease() || !part.isLeased()) && isTaken.test(part.processId());
    this.wanted = Math.min(wanted, AHEAD);
  }

  @Override
  public @Nullable Job peek() {
    if (quota.holding.isCounting) return null;
    Job job = quota.limit.isKeyed() ? nextInTurn() : inOrder.peek();
    if (job == null || isAdmitted()) return job;
    shares.ask(Pools.TYPE, wanted, job.priority());
    // On partition 1 the grant is immediate, and may take away the slot of the job's group.
    shares.finish();
    return isAdmitted() && shares.hasRoom(groupOf(job)) ? job : null;
  }

  private boolean isAdmitted() {
    return shares.covers(timeoutMs) && shares.hasRoom(Pools.TYPE);
  }

  private long groupOf(Job job) {
    return quota.limit.isKeyed() ? requireNonNull(job.origin().tag()).group() : Pools.TYPE;
  }

  @Override
  public void pass(Job job) {
    inOrder.pass(job);
    Job now = turn.state().jobs().get(job.key());
    // The job got an incident instead of being activated.
    if (now.state() != JobState.ACTIVATED) return;
    JobTagging.tag(now, quota, turn);
    shares.take(groupOf(job), job.priority());
    wanted = Math.max(1, wanted - 1);
  }

  @Override
  public void close() {
    shares.finish();
  }

  private @Nullable Job nextInTurn() {
    boolean isLimited = Pools.of(1, quota.limit).length > 0;
    long position = isLimited && !hasAsked ? 0 : firstWithRoom();
    if (position == 0 && isLimited) {
      hasAsked = true;
      askAhead();
      shares.finish();
      position = firstWithRoom();
      if (position == 0 && hasMetGroup) shares.forgoTurn();
    }
    return position == 0 ? null : turn.state().jobs().activatableAt(position);
  }

  /// @return a job's position, 0 if there is none
  private long firstWithRoom() {
    for (Level level : quota.jobs.levels(mayTake)) {
      long last = shares.lastGroup(level.priority());
      long group = withRoom(level, last, Pools.MOST_GROUP);
      if (group == 0) group = withRoom(level, 0, last);
      if (group != 0) return level.oldest(group);
    }
    return 0;
  }

  /// Skips from share to share, because there may be a million groups and few of them have a share.
  private long withRoom(Level level, long after, long upTo) {
    long group = level.groupAfter(after);
    while (group != 0 && group <= upTo) {
      if (shares.hasRoom(group)) return group;
      Long pool = quota.shares.higherKey(Pools.ofRate(group));
      if (pool == null) return 0;
      group = level.groupAfter(Pools.groupOf(pool) - 1);
    }
    return 0;
  }

  private void askAhead() {
    int left = AHEAD;
    for (Level level : quota.jobs.levels(mayTake)) {
      long last = shares.lastGroup(level.priority());
      left = askAhead(level, last, Pools.MOST_GROUP, left);
      left = askAhead(level, 0, last, left);
      if (left == 0) return;
    }
  }

  /// @return for how many more groups slots should be requested
  private int askAhead(Level level, long after, long upTo, int most) {
    int left = most;
    for (long group = level.groupAfter(after);
        left > 0 && group != 0 && group <= upTo;
        group = level.groupAfter(group)) {
      hasMetGroup = true;
      // Sends the job timeout with the same report.
      shares.covers(timeoutMs);
      if (shares.hasRoom(group)
          || shares.ask(group, quota.jobs.waiting(group, wanted), level.priority())) left--;
    }
    return left;
  }
}
