package io.skep.domain.engine.process.job.quota;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.job.IndexedJob;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.job.quota.QuotaEvent.AccountChanged;
import io.skep.domain.engine.process.job.quota.QuotaEvent.HoldingChanged;
import io.skep.domain.engine.process.job.quota.QuotaEvent.JobTagged;
import io.skep.domain.engine.process.job.quota.QuotaEvent.LedgerChanged;
import io.skep.domain.engine.process.job.quota.QuotaEvent.ShareChanged;
import io.skep.domain.engine.process.job.quota.QuotaEvent.ShareDropped;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeEvent;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.JobTypeTable;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// This partition's [Quota] for each limited job type. Only [io.skep.domain.engine.State#apply]
/// calls apply. Without limits, no method allocates anything.
public final class QuotaTable {
  private final Journal journal;
  private final JobTypeTable settings;

  /// By queue, sorted. Copied on write.
  private Map<String, Quota> byQueue = Map.of();

  private Map<Long, Quota> byEpoch = Map.of();
  private Set<String> queues = Set.of();

  /// The limited jobs that this turn has changed, for [Quotas#settle]. Not part of the state.
  final Set<Long> touchedJobs = new LinkedHashSet<>();

  final Set<LimitTag> touchedGroups = new LinkedHashSet<>();

  public QuotaTable(Journal journal, JobTypeTable settings) {
    this.journal = journal;
    this.settings = settings;
  }

  public boolean isEmpty() {
    return byQueue.isEmpty();
  }

  /// The queues of the limited types. The set is immutable, so any thread may read it.
  public Set<String> queues() {
    return queues;
  }

  @Nullable Quota get(String queue) {
    return byQueue.get(queue);
  }

  @Nullable Quota of(JobOrigin job) {
    JobTypeSetting setting = settings.of(job);
    return setting == null || setting.limit() == null ? null : get(setting.queue());
  }

  @Nullable Quota of(@Nullable LimitTag tag) {
    return tag == null ? null : byEpoch.get(tag.epoch());
  }

  Collection<Quota> all() {
    return byQueue.values();
  }

  /// When the next limit is to be reviewed, epoch milliseconds by the leader's clock;
  /// [Long#MAX_VALUE] if never.
  public long nextDueAtMs() {
    if (isEmpty()) return Long.MAX_VALUE;
    long dueAtMs = Long.MAX_VALUE;
    for (Quota quota : all()) dueAtMs = Math.min(dueAtMs, quota.dueAtMs());
    return dueAtMs;
  }

  /// The queues that are to be reviewed at a time, the earliest first.
  public List<String> dueAt(long machineMs, int most) {
    if (isEmpty()) return List.of();
    return all().stream()
        .filter(quota -> quota.dueAtMs() <= machineMs)
        .sorted(Comparator.comparingLong(Quota::dueAtMs))
        .limit(most)
        .map(quota -> quota.queue)
        .toList();
  }

  /// Clears the touched jobs and groups, which a rolled-back turn may have left.
  public void beginTurn() {
    touchedJobs.clear();
    touchedGroups.clear();
  }

  // ---- updates from the job table

  /// Called by the job table when an activation of a job starts or ends.
  ///
  /// @param change 1 or -1
  public void countActive(JobOrigin job, int change) {
    Quota quota = touch(job);
    if (quota == null) return;
    TaggedJobs jobs = quota.jobs;
    long group = requireNonNull(job.tag()).group();
    jobs.countActive(group, change);
    onUndo(() -> jobs.countActive(group, -change));
  }

  /// Called by the job table when a job becomes, or ceases to be, activatable.
  ///
  /// @param change 1 or -1
  public void countWaiting(JobOrigin job, int change) {
    Quota quota = touch(job);
    if (quota == null || !quota.limit.isKeyed()) return;
    TaggedJobs jobs = quota.jobs;
    long group = requireNonNull(job.tag()).group();
    jobs.countWaiting(job, group, change);
    onUndo(() -> jobs.countWaiting(job, group, -change));
  }

  /// @return the quota that counts the job, `null` if none does
  private @Nullable Quota touch(JobOrigin job) {
    Quota quota = isEmpty() ? null : of(job);
    if (quota == null) return null;
    touchedJobs.add(job.key());
    LimitTag tag = job.tag();
    boolean isCounted = tag != null && tag.epoch() == quota.epoch;
    touchedGroups.add(isCounted ? tag : new LimitTag(quota.epoch, Pools.TYPE));
    return isCounted ? quota : null;
  }

  /// Counts a restored job. Call [#indexed] after the last one.
  public void index(IndexedJob job, boolean isActive, boolean isWaiting) {
    LimitTag tag = job.tag();
    Quota quota = of(tag);
    if (tag == null || quota == null) return;
    if (isActive) quota.jobs.countActive(tag.group(), 1);
    if (isWaiting && quota.limit.isKeyed()) quota.jobs.index(job, tag.group());
  }

  /// Completes the index after all restored jobs have been counted.
  ///
  /// @param definitions looks up by key any definition that has instances
  public void indexed(LongFunction<DeployedProcess> definitions) {
    for (Quota quota : all()) quota.jobs.indexed(definitions);
  }

  // ---- events

  public void apply(JobTypeEvent event) {
    if (event instanceof JobTypeEvent.JobTypeChanged changed) follow(changed.setting());
  }

  private void follow(JobTypeSetting setting) {
    Quota known = get(setting.queue());
    JobLimit limit = setting.limit();
    if (known == null && limit == null) return;
    Map<String, Quota> before = byQueue;
    onUndo(() -> use(before));
    var next = new TreeMap<>(before);
    if (limit == null) next.remove(setting.queue());
    else if (known == null)
      next.put(
          setting.queue(), new Quota(setting.queue(), limit, setting.revision(), setting.epoch()));
    else change(known, limit, setting);
    use(next);
  }

  private void change(Quota quota, JobLimit limit, JobTypeSetting setting) {
    JobLimit limitBefore = quota.limit;
    long revision = quota.revision;
    long epoch = quota.epoch;
    TaggedJobs jobs = quota.jobs;
    onUndo(
        () -> {
          quota.limit = limitBefore;
          quota.revision = revision;
          quota.epoch = epoch;
          quota.jobs = jobs;
        });
    if (setting.epoch() != epoch) quota.jobs = new TaggedJobs();
    quota.limit = limit;
    quota.revision = setting.revision();
    quota.epoch = setting.epoch();
  }

  private void use(Map<String, Quota> quotas) {
    byQueue = quotas;
    byEpoch =
        quotas.values().stream().collect(Collectors.toMap(quota -> quota.epoch, quota -> quota));
    queues = Collections.unmodifiableSet(quotas.keySet());
  }

  public void apply(QuotaEvent event) {
    switch (event) {
      // The job table applies this event, and updates the counts here.
      case JobTagged _ -> {}
      case ShareChanged(String queue, Share share) -> put(known(queue), share.pool, share);
      case ShareDropped(String queue, long pool) -> put(known(queue), pool, null);
      case HoldingChanged(String queue, ShareLease holding) -> {
        Quota quota = known(queue);
        ShareLease before = quota.holding;
        quota.holding = holding;
        onUndo(() -> quota.holding = before);
      }
      case AccountChanged(String queue, Account account) -> {
        Quota quota = known(queue);
        Account before = quota.account(account.pool());
        quota.put(account);
        onUndo(() -> quota.put(before));
      }
      case LedgerChanged(String queue, Ledger ledger) -> {
        Quota quota = known(queue);
        Ledger before = quota.ledger;
        quota.ledger = ledger;
        onUndo(() -> quota.ledger = before);
      }
    }
  }

  private void put(Quota quota, long pool, @Nullable Share share) {
    Share before = quota.put(pool, share);
    onUndo(() -> quota.put(pool, before));
  }

  private Quota known(String queue) {
    return requireNonNull(get(queue), "Expected a type with a limit, but it has none");
  }

  private void onUndo(Runnable undo) {
    journal.note((_, _) -> undo.run(), 0, null);
  }

  /// Serializes all quotas for the head of the stored state.
  public byte[] stored() {
    var out = new StateWriter();
    for (Quota quota : all()) quota.write(out);
    return out.toBytes();
  }

  /// Reads what [#stored] gave, after the settings.
  public void read(byte[] stored) {
    var in = new StateReader(stored);
    var read = new TreeMap<String, Quota>();
    for (JobTypeSetting setting : settings.all()) {
      JobLimit limit = setting.limit();
      if (limit == null) continue;
      var quota = new Quota(setting.queue(), limit, setting.revision(), setting.epoch());
      quota.read(in);
      read.put(quota.queue, quota);
    }
    use(read);
  }
}
