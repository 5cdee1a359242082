package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.kernel.store.Weight;

/// The size of one process on a partition, and its work in the current log entry. [ProcessLoads]
/// keeps it up to date.
public final class ProcessLoad {
  private final ProcessName name;
  final Weight weight = new Weight();
  long instances;
  long elements;
  long waits;
  long elementsBeforeBudget;
  long bytesBeforeBudget;
  long stepsBeforeBudget;
  long records;
  long expressionSteps;
  long variableBytes;
  boolean hasBackgroundWork;
  boolean isOutOfSteps;
  boolean isExhausted;
  boolean isTouched;

  ProcessLoad(ProcessName name) {
    this.name = name;
  }

  public ProcessName name() {
    return name;
  }

  /// The number of running instances, including called ones.
  public long instances() {
    return instances;
  }

  /// The number of active element instances within those instances.
  public long elements() {
    return elements;
  }

  /// The [Weight] of those instances and of their large values, including what is evicted.
  public long weightBytes() {
    return weight.bytes();
  }

  /// The number of jobs, user tasks, subscriptions, incidents and calls that those elements have.
  public long waits() {
    return waits;
  }

  /// The number of commands and events of its steps in this entry.
  public long records() {
    return records;
  }

  /// The steps that its expressions have taken in this entry.
  public long expressionSteps() {
    return expressionSteps;
  }

  /// The bytes of the variables that it has written in this entry.
  public long variableBytes() {
    return variableBytes;
  }

  /// Whether it has run in this entry without a client's command, from its queue or by a timer.
  public boolean hasBackgroundWork() {
    return hasBackgroundWork;
  }

  /// Whether earlier turns of this entry have used up its budget of expression steps, new elements
  /// or new bytes.
  public boolean isExhausted() {
    return isExhausted;
  }
}
