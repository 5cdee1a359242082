package io.skep.adapter.export.stream;

/// The kind of a record. Stored by [#number].
public enum RecordKind {
  EVENT(0),
  COMMAND(1),
  COMMAND_REJECTION(2);

  private final int number;

  RecordKind(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  static RecordKind of(int number) {
    return switch (number) {
      case 0 -> EVENT;
      case 1 -> COMMAND;
      case 2 -> COMMAND_REJECTION;
      default ->
          throw new IllegalArgumentException(
              "Expected a kind of record from 0 to 2, but it is %d".formatted(number));
    };
  }
}
