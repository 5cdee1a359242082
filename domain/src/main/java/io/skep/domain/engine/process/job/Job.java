package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.Place;

/// Work that an element instance waits for.
public final class Job extends Part {
  private transient JobOrigin origin;
  JobState state = JobState.ACTIVATABLE;
  int retries;
  String worker = "";

  /// The end of the worker's time or of the back-off, epoch milliseconds; 0 if there is none.
  long dueAtMs;

  long incidentKey;

  /// Whether workers get it only after the causes that wait in its instance.
  boolean isWithheld;

  Job(JobOrigin origin, int retries) {
    this.origin = origin;
    this.retries = retries;
  }

  /// One that is to be read.
  Job(long key, Place holder) {
    this(new JobOrigin(key, "", holder, null), 0);
  }

  @Override
  protected long weighContent() {
    return Weight.of(type())
        + Weight.of(worker)
        + Weight.of(origin.details() == null ? null : origin.details().headers());
  }

  @Override
  public void fields(Fields fields) {
    // Numbers from 7 on continue in JobOrigin.
    String type = fields.text(1, origin.type());
    state = fields.choice(2, state, JobState.ALL);
    retries = fields.integer(3, retries);
    worker = fields.text(4, worker);
    dueAtMs = fields.number(5, dueAtMs);
    incidentKey = fields.number(6, incidentKey);
    origin = origin.fields(fields, type);
    isWithheld = fields.laterInteger(40, isWithheld ? 1 : 0) == 1;
  }

  @Override
  protected void move(Place place) {
    origin = new JobOrigin(key(), type(), place, origin.details());
  }

  /// Takes another priority, lease, assignee, tag, position, or count of failures or timeouts.
  void follow(JobOrigin changed) {
    origin = changed;
  }

  @Override
  public Place place() {
    return origin.place();
  }

  @Override
  public long key() {
    return origin.key();
  }

  public JobOrigin origin() {
    return origin;
  }

  public String type() {
    return origin.type();
  }

  /// See [JobOrigin#queue].
  public String queue() {
    return origin.queue();
  }

  /// See [JobOrigin#priority].
  public int priority() {
    return origin.priority();
  }

  /// See [JobOrigin#position].
  public long position() {
    return origin.position();
  }

  public JobState state() {
    return state;
  }

  public boolean isWithheld() {
    return isWithheld;
  }

  public int retries() {
    return retries;
  }

  public String worker() {
    return worker;
  }

  public long dueAtMs() {
    return dueAtMs;
  }

  /// The incident that keeps it from being handed out, 0 if there is none.
  public long incidentKey() {
    return incidentKey;
  }
}
