package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.due.DueIndex.Kind;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.element.ElementEvent.CatchUpEnded;
import io.skep.domain.engine.process.element.ElementEvent.ElementMigrated;
import io.skep.domain.engine.process.element.ElementEvent.JobWithheld;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartIndex;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.SuspendedInstances;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.job.JobEvent.*;
import io.skep.domain.engine.process.job.quota.QuotaEvent.JobTagged;
import io.skep.domain.engine.process.job.quota.QuotaTable;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/// All jobs of the partition by key. Only [io.skep.domain.engine.State#apply] calls apply.
public final class JobTable implements PartIndex<Job> {
  private final PartTable<Job> rows;
  private final ActivatableJobs activatable;
  private final DueIndex due;
  private final QuotaTable quotas;
  private final SuspendedInstances suspended;
  private final ElementInstanceTable elements;

  public JobTable(Journal journal, ElementInstanceTable elements, DueIndex due, QuotaTable quotas) {
    rows = new PartTable<>(PartKind.JOB, elements, Job::new, this);
    activatable = new ActivatableJobs(journal);
    this.due = due;
    this.quotas = quotas;
    this.elements = elements;
    suspended = elements.suspended();
  }

  /// The job, or `null` if there is none.
  public Job get(long key) {
    return rows.get(key);
  }

  public int size() {
    return rows.size();
  }

  /// Whether a job can be handed out.
  public boolean isActivatable(Job job) {
    return job.state == JobState.ACTIVATABLE && !isSuspended(job);
  }

  private boolean isSuspended(Job job) {
    return job.isWithheld
        || suspended.has(job.place().processInstanceKey())
        || elements.isHeldByCatchUp(job);
  }

  /// @param queue see [JobOrigin#queue]; likewise below
  public boolean hasActivatable(String queue) {
    return !activatable.isEmpty(queue);
  }

  public long countActivatable(String queue) {
    return activatable.count(queue);
  }

  /// The job of these queues that is to be handed out first, or `null` if there is none.
  public Job nextActivatable(List<String> queues) {
    return nextActivatable(queues, null, Integer.MAX_VALUE, 0);
  }

  /// The one that is to be handed out after a given one, or `null` if there is none.
  ///
  /// @param only `null` for all processes
  /// @param priority of the given one
  /// @param position of the given one, see [JobOrigin#position]
  public Job nextActivatable(List<String> queues, OnlyProcesses only, int priority, long position) {
    long next = activatable.after(queues, only, priority, position);
    return next == 0 ? null : activatableAt(next);
  }

  /// The waiting job that has a [JobOrigin#position].
  public Job activatableAt(long position) {
    return rows.get(activatable.keyAt(position));
  }

  /// The ids of the processes of which these queues have jobs to hand out, sorted.
  public List<String> processesWithActivatable(List<String> queues) {
    return activatable.processesOf(queues);
  }

  /// The queues in which there are jobs that can be handed out.
  public Set<String> activatableQueues() {
    return activatable.queues();
  }

  public void apply(JobEvent event) {
    switch (event) {
      case JobCreated(JobOrigin origin, int retries) -> {
        var job = new Job(origin, retries);
        rows.begin(job);
        if (!isSuspended(job)) offer(job.origin());
      }
      case JobActivated(JobOrigin origin, String worker, long deadlineMs) -> {
        Job job = become(origin.key(), JobState.ACTIVATED, deadlineMs);
        job.worker = worker;
        if (origin.isLeased()) job.follow(origin);
      }
      case JobCompleted(JobOrigin origin, _) -> remove(origin.key());
      case JobCanceled(JobOrigin origin) -> remove(origin.key());
      case JobFailed(JobOrigin origin, int retries, long againAtMs, _) -> {
        boolean atOnce = retries > 0 && againAtMs == 0;
        Job job =
            become(
                origin.key(),
                atOnce ? JobState.ACTIVATABLE : JobState.FAILED,
                retries > 0 ? againAtMs : 0);
        job.retries = retries;
        if (origin.failures() != job.origin().failures()
            || origin.timeouts() != job.origin().timeouts()) job.follow(origin);
      }
      case JobTimedOut(JobOrigin origin) -> {
        rows.edit(origin.key()).follow(origin);
        become(origin.key(), JobState.ACTIVATABLE, 0);
      }
      case JobRecurred(JobOrigin origin) -> become(origin.key(), JobState.ACTIVATABLE, 0);
      case JobYielded(JobOrigin origin) -> become(origin.key(), JobState.ACTIVATABLE, 0);
      case JobEvent.JobAssigned(JobOrigin origin) -> rows.edit(origin.key()).follow(origin);
      case JobBlocked(JobOrigin origin) -> become(origin.key(), JobState.FAILED, 0);
      case JobSuspended(JobOrigin origin) -> {
        Job job = rows.get(origin.key());
        if (!job.isWithheld && !elements.isHeldByCatchUp(job)) withdraw(job.origin());
      }
      case JobResumed(JobOrigin origin) -> offerIfActivatable(origin.key());
      case JobErrorThrown(JobOrigin origin, _, _) -> become(origin.key(), JobState.ERROR_THROWN, 0);
      case JobRetriesUpdated(JobOrigin origin, int retries) ->
          rows.edit(origin.key()).retries = retries;
      case JobTimeoutUpdated(JobOrigin origin, long deadlineMs) ->
          become(origin.key(), JobState.ACTIVATED, deadlineMs);
      case JobPriorityUpdated(JobOrigin origin) -> reorder(origin);
    }
  }

  private void offer(JobOrigin job) {
    activatable.add(job);
    quotas.countWaiting(job, 1);
  }

  private void withdraw(JobOrigin job) {
    activatable.remove(job);
    quotas.countWaiting(job, -1);
  }

  public void apply(CatchUpEnded event) {
    event.jobKeys().forEach(this::offerIfActivatable);
  }

  public void apply(JobWithheld event) {
    Job job = rows.edit(event.key());
    if (isActivatable(job)) withdraw(job.origin());
    job.isWithheld = event.isWithheld();
    offerIfActivatable(event.key());
  }

  private void offerIfActivatable(long key) {
    Job job = rows.get(key);
    if (isActivatable(job)) offer(job.origin());
  }

  public void apply(JobTagged event) {
    Job job = rows.edit(event.jobKey());
    // A limit counts it for the first time: the tag before is of one that is gone.
    job.follow(job.origin().withTag(event.tag()));
    if (job.state == JobState.ACTIVATED) quotas.countActive(job.origin(), 1);
    if (isActivatable(job)) quotas.countWaiting(job.origin(), 1);
  }

  private void reorder(JobOrigin changed) {
    Job job = rows.edit(changed.key());
    if (isActivatable(job)) {
      withdraw(job.origin());
      offer(changed);
    }
    job.follow(changed);
  }

  /// Jobs that wait for a worker are found by their process, which may be another one now.
  public void apply(ElementMigrated event) {
    for (long key : event.jobKeys()) {
      Job job = rows.get(key);
      if (job == null || !isActivatable(job)) continue;
      withdraw(new JobOrigin(key, job.type(), event.before(), job.origin().details()));
      offer(job.origin());
    }
  }

  public void apply(IncidentEvent event) {
    if (event.jobKey() == 0 || rows.get(event.jobKey()) == null) return;
    switch (event) {
      case IncidentEvent.IncidentCreated created ->
          rows.edit(created.jobKey()).incidentKey = created.key();
      case IncidentEvent.IncidentMigrated _ -> {}
      case IncidentEvent.IncidentResolved resolved ->
          become(resolved.jobKey(), JobState.ACTIVATABLE, 0).incidentKey = 0;
    }
  }

  private Job become(long key, JobState state, long dueAtMs) {
    Job job = rows.edit(key);
    if (job.state != state && !isSuspended(job)) {
      if (job.state == JobState.ACTIVATABLE) withdraw(job.origin());
      if (state == JobState.ACTIVATABLE) offer(job.origin());
    }
    if (job.dueAtMs != dueAtMs) {
      if (job.dueAtMs != 0) due.remove(job.dueAtMs, Kind.JOB, key);
      if (dueAtMs != 0) due.add(dueAtMs, Kind.JOB, key);
    }
    if (job.state == JobState.ACTIVATED) quotas.countActive(job.origin(), -1);
    if (state == JobState.ACTIVATED) quotas.countActive(job.origin(), 1);
    job.state = state;
    job.dueAtMs = dueAtMs;
    return job;
  }

  private void remove(long key) {
    Job job = rows.end(key);
    if (job.state == JobState.ACTIVATED) quotas.countActive(job.origin(), -1);
    if (isActivatable(job)) withdraw(job.origin());
    if (job.dueAtMs != 0) due.remove(job.dueAtMs, Kind.JOB, key);
  }

  @Override
  public void writeIndexEntry(Job job, StateWriter out) {
    IndexedJob.write(job.origin(), out);
    elements.large().noteJob(job.place().processInstanceKey(), job.type());
    out.writeBoolean(
        job.state == JobState.ACTIVATABLE && !job.isWithheld && !elements.isHeldByCatchUp(job));
    out.writeBoolean(job.state == JobState.ACTIVATED).writeLong(job.dueAtMs);
  }

  /// To be followed by [#indexed].
  @Override
  public void restoreIndexEntry(
      long key, long processInstanceKey, long definitionKey, StateReader in) {
    IndexedJob job = IndexedJob.read(key, definitionKey, activatable.lastIndexedType(), in);
    elements.large().noteJob(processInstanceKey, job.type());
    boolean isActivatable = in.readBoolean() && !suspended.has(processInstanceKey);
    if (isActivatable) activatable.index(job);
    quotas.index(job, in.readBoolean(), isActivatable);
    long dueAtMs = in.readLong();
    if (dueAtMs != 0) due.add(dueAtMs, Kind.JOB, key);
  }

  /// All that were loaded are indexed.
  ///
  /// @param definitions by key, of all that have instances
  public void indexed(LongFunction<DeployedProcess> definitions) {
    activatable.indexed(definitions);
    quotas.indexed(definitions);
  }

  /// Reads what format 5 wrote.
  ///
  /// @return its key
  public long loadFormat5(Place holder, Aggregate owner, StateReader in) {
    long key = in.readLong();
    String type = in.readText();
    JobState state = JobState.ALL[in.readByte()];
    var job = new Job(new JobOrigin(key, type, holder, null), in.readInt());
    job.state = state;
    job.worker = in.readText();
    job.dueAtMs = in.readLong();
    rows.load(owner, job);
    return key;
  }

  /// The incident of a job that format 5 wrote.
  public void loadIncidentFormat5(long key, long incidentKey) {
    rows.get(key).incidentKey = incidentKey;
  }
}
