package io.skep.domain.engine.kernel.trace;

import io.skep.domain.encoding.Numbered;
import org.jspecify.annotations.Nullable;

/// An event that happened to an element instance while its span was open. It never contains a
/// message text or a variable value.
///
/// @param atMs epoch milliseconds by the leader's clock
/// @param key of the job, incident or message; 0 for the other kinds
/// @param type of the job or incident, at most 128 characters; otherwise empty
/// @param worker the worker that activated the job, at most 128 characters; otherwise empty
/// @param retries the remaining retries of a failed job; otherwise 0
/// @param link the span that published the message, if known
public record SpanNote(
    Kind kind,
    long atMs,
    long key,
    String type,
    String worker,
    int retries,
    @Nullable TraceContext link) {

  /// What happened.
  public enum Kind implements Numbered {
    JOB_ACTIVATED(1),
    LISTENER_ACTIVATED(2),
    JOB_FAILED(3),
    JOB_TIMED_OUT(4),
    INCIDENT_CREATED(5),
    INCIDENT_RESOLVED(6),
    MESSAGE_CORRELATED(7),
    INSTANCE_MIGRATED(8),
    INSTANCE_MODIFIED(9),
    INSTANCE_SUSPENDED(10),
    INSTANCE_RESUMED(11);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }
}
