package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.job.quota.LimitTag;
import io.skep.domain.json.JsonObject;

/// What a job is, apart from its state. An event has it as of that event.
///
/// @param key of the job
/// @param place of the element instance that waits for it
/// @param details what does not follow from the element; `null` for nearly all
public record JobOrigin(long key, String type, Place place, Details details) {

  /// @param headers what the worker is told, by name; `null` for those of its task
  /// @param priority those with a higher one are handed out before
  /// @param lease of its latest activation, see [Leases]; 0 if it was never leased
  /// @param failures how many back-offs a [RetryPolicy] has given it since its last incident
  /// @param tag `null` unless a limit has counted it
  /// @param timeouts how often it has timed out since it last ran out of retries
  /// @param position see [JobOrigin#position]; 0 if that is its key
  public record Details(
      JobKind kind,
      JsonObject headers,
      int priority,
      long lease,
      int failures,
      LimitTag tag,
      int timeouts,
      long position) {
    /// What no details stand for.
    static final Details NONE = new Details(JobKind.BPMN_ELEMENT, null);

    /// Without a tag or timeouts.
    public Details(JobKind kind, JsonObject headers, int priority, long lease, int failures) {
      this(kind, headers, priority, lease, failures, null, 0, 0);
    }

    /// Without a lease.
    public Details(JobKind kind, JsonObject headers, int priority) {
      this(kind, headers, priority, 0, 0);
    }

    Details withPriority(int priority) {
      return new Details(kind, headers, priority, lease, failures, tag, timeouts, position);
    }

    Details withLease(long lease) {
      return new Details(kind, headers, priority, lease, failures, tag, timeouts, position);
    }

    public Details(JobKind kind, JsonObject headers) {
      this(kind, headers, 0);
    }
  }

  JobOrigin withPriority(int priority) {
    return new JobOrigin(key, type, place, detailsOrNone().withPriority(priority));
  }

  JobOrigin withLease(long lease) {
    return new JobOrigin(key, type, place, detailsOrNone().withLease(lease));
  }

  /// The same with another count of [#failures].
  public JobOrigin withFailures(int failures) {
    if (failures == failures()) return this;
    var changed =
        new Details(
            kind(),
            detailsOrNone().headers(),
            priority(),
            lease(),
            failures,
            tag(),
            timeouts(),
            ownPosition());
    return new JobOrigin(key, type, place, changed);
  }

  /// How many back-offs a [RetryPolicy] has given it since its last incident.
  public int failures() {
    return details == null ? 0 : details.failures();
  }

  /// The same with another count of [#timeouts].
  public JobOrigin withTimeouts(int timeouts) {
    return timeouts == timeouts() ? this : with(timeouts, ownPosition());
  }

  /// How often it has timed out since it last ran out of retries.
  public int timeouts() {
    return details == null ? 0 : details.timeouts();
  }

  /// @param position an unused key
  JobOrigin withPosition(long position) {
    return with(timeouts(), position);
  }

  /// Orders the jobs of one priority, the lowest first. It is the job's key, or a key that was
  /// drawn at its last timeout.
  public long position() {
    return ownPosition() == 0 ? key : ownPosition();
  }

  private long ownPosition() {
    return details == null ? 0 : details.position();
  }

  private JobOrigin with(int timeouts, long position) {
    var changed =
        new Details(
            kind(),
            detailsOrNone().headers(),
            priority(),
            lease(),
            failures(),
            tag(),
            timeouts,
            position);
    return new JobOrigin(key, type, place, changed);
  }

  JobOrigin withTag(LimitTag tag) {
    var changed =
        new Details(
            kind(),
            detailsOrNone().headers(),
            priority(),
            lease(),
            failures(),
            tag,
            timeouts(),
            ownPosition());
    return new JobOrigin(key, type, place, changed);
  }

  /// By which a limit counts it, `null` if none has.
  public LimitTag tag() {
    return details == null ? null : details.tag();
  }

  private Details detailsOrNone() {
    return details == null ? Details.NONE : details;
  }

  long lease() {
    return details == null ? 0 : details.lease();
  }

  /// Whether only workers with leases get it.
  public boolean isLeased() {
    return lease() != 0;
  }

  /// The token of its latest activation, empty if it was never leased.
  public String leaseToken() {
    return Leases.tokenOf(lease());
  }

  /// By which it is found when somebody asks for jobs: [#plainQueue], or [Leases#queueOf] that.
  public String queue() {
    return isLeased() ? Leases.queueOf(plainQueue()) : plainQueue();
  }

  /// Its type, with its tenant if that is not the default one.
  public String plainQueue() {
    return Tenants.qualify(type, place.definition().tenantId());
  }

  /// The BPMN process id.
  public String processId() {
    return place.definition().bpmnProcessId();
  }

  public long elementInstanceKey() {
    return place.key();
  }

  public JobKind kind() {
    return details == null ? JobKind.BPMN_ELEMENT : details.kind();
  }

  /// Those with a higher one are handed out before; 0 for nearly all.
  public int priority() {
    return details == null ? 0 : details.priority();
  }

  /// What its worker is told, by name.
  public JsonObject headers() {
    JsonObject own = detailsOrNone().headers();
    return own == null ? ((JobTask) place.element()).headers() : own;
  }

  /// The same with other headers.
  public JobOrigin withHeaders(JsonObject headers) {
    return new JobOrigin(
        key,
        type,
        place,
        new Details(
            kind(), headers, priority(), lease(), failures(), tag(), timeouts(), ownPosition()));
  }

  /// Writes or reads the details as fields of the [Job], whose own numbers end at 6.
  ///
  /// @param storedType the type as it was just written or read
  /// @return the origin that was read; this one if it was written
  JobOrigin fields(Fields fields, String storedType) {
    JsonObject headers = fields.object(7, details == null ? null : details.headers());
    JobKind kind = fields.choice(8, kind(), JobKind.ALL);
    int priority = fields.laterInteger(9, priority());
    long lease = fields.laterNumber(10, lease());
    int failures = fields.laterInteger(11, failures());
    long epoch = fields.laterNumber(20, tag() == null ? 0 : tag().epoch());
    long group = fields.laterNumber(21, tag() == null ? 0 : tag().group());
    int timeouts = fields.laterInteger(22, timeouts());
    long position = fields.laterNumber(23, ownPosition());
    // One that is to be read has no details.
    if (details != null) return this;
    if (headers == null
        && priority == 0
        && lease == 0
        && failures == 0
        && epoch == 0
        && timeouts == 0
        && position == 0)
      return storedType.equals(type) ? this : new JobOrigin(key, storedType, place, null);
    LimitTag tag = epoch == 0 ? null : new LimitTag(epoch, group);
    return new JobOrigin(
        key,
        storedType,
        place,
        new Details(kind, headers, priority, lease, failures, tag, timeouts, position));
  }
}
