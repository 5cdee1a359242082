package io.skep.e2e.faults;

import static java.util.stream.Collectors.joining;

import java.util.List;

/// A guarantee that does not hold, with the calls and the stored data that show it.
record Violation(Kind kind, List<?> evidence) {
  enum Kind {
    /// No order of a register's writes explains its reads: a read is stale, or a write was lost or
    /// ran twice.
    NOT_LINEARIZABLE,
    /// An effect has no request that can have caused it.
    UNCAUSED_EFFECT,
    LOST,
    DUPLICATED,
    MESSAGE_OVERTAKEN,
    JOB_WITH_TWO_WORKERS,
    JOB_AFTER_COMPLETION,
    /// An instance has not completed, although its messages were acknowledged and workers ran.
    STUCK,
    UNEXPECTED_ERROR
  }

  static Violation of(Kind kind, Object... evidence) {
    return new Violation(kind, List.of(evidence));
  }

  @Override
  public String toString() {
    return kind + evidence.stream().map(each -> "\n    " + each).collect(joining());
  }
}
