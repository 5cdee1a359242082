package io.skep.domain.engine.operation.dryrun;

import io.skep.domain.encoding.Numbered;

/// One effect that a migration or a modification would have, as a [DryRun] reports it.
///
/// @param key of the affected entity; 0 if it does not exist yet
/// @param processInstanceKey of the affected entity; 0 if that instance does not exist yet
/// @param elementId of the affected element; after a migration, in the target
/// @param sourceElementId of a migrated element, else empty
/// @param name the type of an element, job or incident; the name of a message, signal or variable;
///   else empty
/// @param detail a correlation key, an incident's message or [OutdatedJob#detail]; else empty
/// @param dueAtMs of a timer, epoch milliseconds; else 0
public record Effect(
    Subject subject,
    Action action,
    long key,
    long processInstanceKey,
    String elementId,
    String sourceElementId,
    String name,
    String detail,
    long dueAtMs) {

  /// The kind of the affected entity.
  public enum Subject implements Numbered {
    ELEMENT(1),
    JOB(2),
    USER_TASK(3),
    TIMER(4),
    MESSAGE_SUBSCRIPTION(5),
    SIGNAL_SUBSCRIPTION(6),
    CONDITIONAL_SUBSCRIPTION(7),
    COMPENSATION_SUBSCRIPTION(8),
    INCIDENT(9),
    VARIABLE(10),
    SIGNAL(11);

    private final int number;

    Subject(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// What happens.
  public enum Action implements Numbered {
    MIGRATED(1),
    ACTIVATED(2),
    COMPLETED(3),
    /// The element's termination waits for a listener.
    TERMINATING(4),
    TERMINATED(5),
    CREATED(6),
    UPDATED(7),
    CANCELED(8),
    TRIGGERED(9),
    RESOLVED(10),
    BROADCAST(11);

    private final int number;

    Action(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }
}
