package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.Reshaped;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.usertask.TaskPermissions;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What workers ask of jobs.
public sealed interface JobCommand extends Command {

  /// Gives a worker jobs of one type.
  sealed interface HandOutJobs extends JobCommand {
    String type();

    String worker();

    /// How long a job stays with the worker, 1 or more.
    long timeoutMs();

    /// Names of the variables to hand out; empty for all visible ones.
    List<String> fetchVariables();

    /// How large the answer's jobs may get together, by [ActivatedJob#answerBytes].
    int maxBytes();

    /// Whose jobs to hand out; none means the default tenant's.
    List<String> tenantIds();

    /// Of which processes; `null` for all.
    OnlyProcesses processes();

    /// Whether the worker takes leases. Else jobs that have ever had one are left out.
    boolean withLease();

    /// Whether a job gets a new lease when it is handed out.
    default boolean leases(JobOrigin job) {
      return withLease();
    }

    /// Where these jobs are, see [JobOrigin#queue]. The first is a [JobOrigin#plainQueue].
    default List<String> queues() {
      List<String> plain = plainQueues();
      if (!withLease()) return plain;
      return Stream.concat(plain.stream(), plain.stream().map(Leases::queueOf)).toList();
    }

    private List<String> plainQueues() {
      List<String> tenants = tenantIds();
      if (tenants.isEmpty()) return List.of(type());
      if (tenants.size() == 1) return List.of(Tenants.qualify(type(), tenants.getFirst()));
      return tenants.stream().map(tenantId -> Tenants.qualify(type(), tenantId)).toList();
    }

    /// The same request for an answer of another size.
    HandOutJobs withMaxBytes(int maxBytes);
  }

  /// Hands out jobs by their priorities, then in the order of their keys.
  ///
  /// @param maxJobs 1 or more
  /// @param renewsOnly see [#renewing]
  record ActivateJobs(
      String type,
      String worker,
      long timeoutMs,
      int maxJobs,
      List<String> fetchVariables,
      List<String> tenantIds,
      int maxBytes,
      OnlyProcesses processes,
      boolean withLease,
      boolean renewsOnly)
      implements HandOutJobs {
    private static final CommandKind KIND =
        CommandKind.ofMembers("JOB_BATCH", "ACTIVATE").naming("maxJobs", "maxJobsToActivate");

    /// For the jobs of all processes.
    public ActivateJobs(
        String type,
        String worker,
        long timeoutMs,
        int maxJobs,
        List<String> fetchVariables,
        List<String> tenantIds,
        int maxBytes) {
      this(
          type,
          worker,
          timeoutMs,
          maxJobs,
          fetchVariables,
          tenantIds,
          maxBytes,
          null,
          false,
          false);
    }

    /// The same request for a worker that stands in for any other: it takes leased jobs too, and
    /// leaves the others without a lease.
    public ActivateJobs renewing() {
      return copy(maxJobs, maxBytes, processes, true, true);
    }

    @Override
    public boolean leases(JobOrigin job) {
      return withLease && (!renewsOnly || job.isLeased());
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }

    /// The same request for the jobs of other processes, `null` for all.
    public ActivateJobs limitedTo(OnlyProcesses others) {
      return copy(maxJobs, maxBytes, others, withLease, renewsOnly);
    }

    /// The same request for fewer jobs.
    public ActivateJobs withMaxJobs(int maxJobs) {
      return copy(maxJobs, maxBytes, processes, withLease, renewsOnly);
    }

    @Override
    public ActivateJobs withMaxBytes(int maxBytes) {
      return copy(maxJobs, maxBytes, processes, withLease, renewsOnly);
    }

    private ActivateJobs copy(
        int maxJobs, int maxBytes, OnlyProcesses processes, boolean withLease, boolean renewsOnly) {
      return new ActivateJobs(
          type,
          worker,
          timeoutMs,
          maxJobs,
          fetchVariables,
          tenantIds,
          maxBytes,
          processes,
          withLease,
          renewsOnly);
    }
  }

  /// Waits for jobs that a worker wants pushed. A gateway sends it without keys; the partition's
  /// leader keeps it until there are jobs, puts in their keys, and only then has it run. A gateway
  /// can also name the keys itself; the request then runs at once.
  ///
  /// @param streamId by which the gateway tells its streams apart, or [#NO_STREAM]
  /// @param tenantIds one; whoever wants the jobs of several opens a stream for each
  /// @param jobKeys which jobs; those that cannot be handed out any more are left out. None stands
  ///   for whichever are next, up to [#MOST_FETCHED]: those that a limit or a pause has held back
  record StreamJobs(
      long streamId,
      String type,
      String worker,
      long timeoutMs,
      List<String> fetchVariables,
      List<String> tenantIds,
      int maxBytes,
      List<Long> jobKeys,
      OnlyProcesses processes,
      boolean withLease)
      implements HandOutJobs {
    /// The stream ID of a worker's poll for the jobs that a filter has found.
    public static final long NO_STREAM = 0;

    /// How many jobs a request without keys gets at most.
    public static final int MOST_FETCHED = 32;

    private static final CommandKind KIND = CommandKind.ofMembers("JOB_BATCH", "ACTIVATE");

    @Override
    public CommandKind kind() {
      return KIND;
    }

    /// The same request for the jobs of other processes, `null` for all.
    public StreamJobs limitedTo(OnlyProcesses others) {
      return copy(maxBytes, jobKeys, others);
    }

    @Override
    public StreamJobs withMaxBytes(int maxBytes) {
      return copy(maxBytes, jobKeys, processes);
    }

    /// The same request with jobs to hand out.
    public StreamJobs withJobs(List<Long> keys) {
      return copy(maxBytes, keys, processes);
    }

    private StreamJobs copy(int maxBytes, List<Long> jobKeys, OnlyProcesses processes) {
      return new StreamJobs(
          streamId,
          type,
          worker,
          timeoutMs,
          fetchVariables,
          tenantIds,
          maxBytes,
          jobKeys,
          processes,
          withLease);
    }
  }

  /// Nobody waits for a stream's jobs any more. The leader does as it says without the log.
  ///
  /// @param type the stream's queue, see [JobOrigin#queue]
  record EndJobStream(long streamId, String type) implements JobCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Reports how a worker's attempt at a job has ended.
  sealed interface JobOutcome extends JobCommand {
    long jobKey();

    JsonObject variables();
  }

  /// @param result what the worker has decided beside its variables, `null` if nothing
  /// @param leaseToken of the worker's activation, or [Leases#ANY]; empty for none
  /// @param businessId to be given to the process instance; empty for none
  record CompleteJob(
      long jobKey, JsonObject variables, JobResult result, String leaseToken, String businessId)
      implements JobOutcome, Reshaped {
    private static final CommandKind KIND =
        CommandKind.toKey("JOB", "COMPLETE", CompleteJob::jobKey)
            .permission(
                List.of(CommandPermits.UPDATE_INSTANCE),
                (gate, c) -> TaskPermissions.checkJobCompletion(gate, c.jobKey()))
            .auditedFromState(
                (c, state) -> taskCompletion(state.jobs().get(c.jobKey())),
                c -> Act.on(Subject.JOB, Verb.COMPLETE, c.jobKey()))
            .refusedWhileSuspended(PartKind.JOB)
            .variables(
                (c, f) ->
                    new CompleteJob(
                        c.jobKey,
                        f.filter(c.variables),
                        c.result == null ? null : c.result.filtered(f),
                        c.leaseToken,
                        c.businessId))
            .size(
                c -> Footprint.of(c.variables()) + Footprint.ofResult(c.result()),
                InstanceSizeLimit::refusesCompletion)
            .endingWork();

    /// Without a lease token and a business id.
    public CompleteJob(long jobKey, JsonObject variables, JobResult result) {
      this(jobKey, variables, result, "", "");
    }

    /// Without a result.
    public CompleteJob(long jobKey, JsonObject variables) {
      this(jobKey, variables, null);
    }

    /// Whether it has a component that its short stored forms lack.
    public boolean hasLeaseOrBusinessId() {
      return !leaseToken.isEmpty() || !businessId.isEmpty();
    }

    /// The audit entry of a completed job; `null` unless the job implements a user task.
    private static @Nullable Act taskCompletion(@Nullable Job job) {
      return job != null && job.type().equals(UserJobTask.JOB_TYPE)
          ? Act.on(Subject.USER_TASK, Verb.COMPLETE, job.key())
          : null;
    }

    @Override
    public Object storedShape() {
      return result == null || hasLeaseOrBusinessId()
          ? this
          : new CompleteJobWithResult(jobKey, variables, result);
    }

    /// The stored shape with a result.
    record CompleteJobWithResult(long jobKey, JsonObject variables, JobResult result)
        implements Shape {
      @Override
      public Reshaped current() {
        return new CompleteJob(jobKey, variables, result);
      }
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// @param retries attempts left after this failure; 0 and less raises an incident
  /// @param backoffMs milliseconds until the job may be activated again, 0 or more
  /// @param leaseToken as in [CompleteJob]
  record FailJob(
      long jobKey,
      int retries,
      long backoffMs,
      String errorMessage,
      JsonObject variables,
      String leaseToken)
      implements JobOutcome {
    private static final CommandKind KIND =
        CommandKind.toKey("JOB", "FAIL", FailJob::jobKey)
            .permissionOnPart(CommandPermits.UPDATE_INSTANCE, PartKind.JOB)
            .auditedIfForbidden(c -> Act.on(Subject.JOB, Verb.UPDATE, c.jobKey()))
            .refusedWhileSuspended(PartKind.JOB)
            .variables(
                (c, f) ->
                    new FailJob(
                        c.jobKey,
                        c.retries,
                        c.backoffMs,
                        c.errorMessage,
                        f.filter(c.variables),
                        c.leaseToken))
            .size(
                c -> Footprint.of(c.variables()) + Footprint.of(c.errorMessage()),
                (c, turn) -> InstanceSizeLimit.refusesJob(c.jobKey(), c.variables(), true, turn))
            .endingWork();

    /// Without a lease token.
    public FailJob(
        long jobKey, int retries, long backoffMs, String errorMessage, JsonObject variables) {
      this(jobKey, retries, backoffMs, errorMessage, variables, "");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A worker met an error that the process should handle.
  ///
  /// @param leaseToken as in [CompleteJob]
  record ThrowError(
      long jobKey, String errorCode, String errorMessage, JsonObject variables, String leaseToken)
      implements JobOutcome {
    private static final CommandKind KIND =
        CommandKind.toKey("JOB", "THROW_ERROR", ThrowError::jobKey)
            .permissionOnPart(CommandPermits.UPDATE_INSTANCE, PartKind.JOB)
            .auditedIfForbidden(c -> Act.on(Subject.JOB, Verb.UPDATE, c.jobKey()))
            .refusedWhileSuspended(PartKind.JOB)
            .variables(
                (c, f) ->
                    new ThrowError(
                        c.jobKey, c.errorCode, c.errorMessage, f.filter(c.variables), c.leaseToken))
            .size(
                c -> Footprint.of(c.variables()) + Footprint.of(c.errorMessage()),
                (c, turn) -> InstanceSizeLimit.refusesJob(c.jobKey(), c.variables(), false, turn));

    /// Without a lease token.
    public ThrowError(long jobKey, String errorCode, String errorMessage, JsonObject variables) {
      this(jobKey, errorCode, errorMessage, variables, "");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Gives back jobs that did not reach their worker, with their retries as they were. Comes too
  /// late for an activation that is over: another worker may have the job by then.
  record YieldJobs(List<Activation> activations) implements JobCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("JOB", "YIELD", YieldJobs::firstKey)
            .roleOnly()
            .notAudited()
            .runsWhileSuspended()
            .sizeNotCounted()
            .endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }

    /// All jobs of one activation are of one partition.
    private long firstKey() {
      if (activations.isEmpty())
        throw new IllegalArgumentException("Expected jobs to give back, but there are none");
      return activations.getFirst().jobKey();
    }

    /// Gives back jobs as they were handed out.
    public static YieldJobs of(List<ActivatedJob> jobs) {
      return new YieldJobs(
          jobs.stream().map(job -> new Activation(job.key(), job.deadlineMs())).toList());
    }
  }

  /// One time that a job was handed out.
  ///
  /// @param deadlineMs as in [ActivatedJob#deadlineMs], which tells it from others of the same job;
  ///   [#ANY] if whoever gives it back does not say
  record Activation(long jobKey, long deadlineMs) {
    /// Whichever the job is in. Members of schema version 1 mean that.
    public static final long ANY = 0;
  }

  /// @param retries 1 or more
  record UpdateJobRetries(long jobKey, int retries) implements JobCommand {
    private static final CommandKind KIND =
        ofUpdate("UPDATE_RETRIES", UpdateJobRetries::jobKey, "");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// @param timeoutMs counts from now
  record UpdateJobTimeout(long jobKey, long timeoutMs) implements JobCommand {
    private static final CommandKind KIND =
        ofUpdate("UPDATE_TIMEOUT", UpdateJobTimeout::jobKey, "");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A worker's time or a back-off is over. Never comes from outside.
  record ReleaseJob(long jobKey) implements JobCommand {
    private static final CommandKind KIND = CommandKind.step("JOB", "TIME_OUT");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The kind of a command by which an operator changes a job.
  ///
  /// @param description for the audit log; empty for none
  static <C extends Command> CommandKind ofUpdate(
      String intent, ToLongFunction<C> jobKey, String description) {
    return CommandKind.toKey("JOB", intent, jobKey)
        .permissionOnPart(CommandPermits.UPDATE_INSTANCE, PartKind.JOB)
        .audited(
            c -> Act.on(Subject.JOB, Verb.UPDATE, jobKey.applyAsLong(c)).described(description))
        .refusedWhileSuspended(PartKind.JOB)
        .sizeNotCounted()
        .byPeople();
  }
}
