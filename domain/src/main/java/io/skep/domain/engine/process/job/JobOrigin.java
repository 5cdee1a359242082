package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.quota.LimitTag;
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
  public record Details(
      JobKind kind, JsonObject headers, int priority, long lease, int failures, LimitTag tag) {
    /// What no details stand for.
    static final Details NONE = new Details(JobKind.BPMN_ELEMENT, null);

    /// Without a tag.
    public Details(JobKind kind, JsonObject headers, int priority, long lease, int failures) {
      this(kind, headers, priority, lease, failures, null);
    }

    /// Without a lease.
    public Details(JobKind kind, JsonObject headers, int priority) {
      this(kind, headers, priority, 0, 0);
    }

    Details withPriority(int priority) {
      return new Details(kind, headers, priority, lease, failures, tag);
    }

    Details withLease(long lease) {
      return new Details(kind, headers, priority, lease, failures, tag);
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
        new Details(kind(), detailsOrNone().headers(), priority(), lease(), failures, tag());
    return new JobOrigin(key, type, place, changed);
  }

  /// How many back-offs a [RetryPolicy] has given it since its last incident.
  public int failures() {
    return details == null ? 0 : details.failures();
  }

  JobOrigin withTag(LimitTag tag) {
    var changed =
        new Details(kind(), detailsOrNone().headers(), priority(), lease(), failures(), tag);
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
        key, type, place, new Details(kind(), headers, priority(), lease(), failures(), tag()));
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
    // One that is to be read has no details.
    if (details != null) return this;
    if (headers == null && priority == 0 && lease == 0 && failures == 0 && epoch == 0)
      return storedType.equals(type) ? this : new JobOrigin(key, storedType, place, null);
    LimitTag tag = epoch == 0 ? null : new LimitTag(epoch, group);
    return new JobOrigin(
        key, storedType, place, new Details(kind, headers, priority, lease, failures, tag));
  }
}
