package io.skep.domain.search;

import io.skep.domain.encoding.Numbered;

/// The state of one replica's history.
public enum HistoryState implements Numbered {
  /// The broker keeps no history.
  DISABLED(1),
  /// Its file is being opened. Searches wait.
  OPENING(2),
  /// The history follows the log and is complete, except for its recorded gaps.
  READY(3),
  /// The history is missing a part, and asks the other replicas for it.
  INCOMPLETE(4),
  /// The history is missing a part, and receives a copy, replays the log, or waits for its busy
  /// writer.
  RECOVERING(5),
  /// No replica has the missing part, so running instances are read from the state. Searches wait.
  REBUILDING(6),
  /// The history file cannot be written. The write is retried.
  FAILING(7);

  private final int number;

  HistoryState(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  /// Whether searches are refused in this state.
  public boolean isUnavailable() {
    return this == INCOMPLETE || this == RECOVERING || this == FAILING;
  }
}
