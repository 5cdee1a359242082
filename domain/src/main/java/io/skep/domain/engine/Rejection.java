package io.skep.domain.engine;

import io.skep.domain.encoding.Numbered;

/// Why a command was refused. Nothing has changed.
///
/// @param message reads "Expected to X, but Y" and quotes the values
public record Rejection(Reason reason, String message) implements Answer {
  private static final String UPGRADE_FIRST =
      "Expected all brokers to run this version of Skep before ";

  /// Refuses something until all brokers are upgraded.
  ///
  /// @param action follows the word "before", such as "you deploy"
  public static Rejection untilUpgraded(String action) {
    return new Rejection(
        Reason.INVALID_STATE,
        UPGRADE_FIRST
            + action
            + ", but some run an older one or have not reported their version: upgrade them, then try again");
  }

  /// Whether it comes from [#untilUpgraded].
  public boolean awaitsUpgrade() {
    return reason == Reason.INVALID_STATE && message.startsWith(UPGRADE_FIRST);
  }

  /// What clients are told. The wording is the one of Zeebe: clients show it, and some look for the
  /// code in it.
  public String textFor(Command command) {
    return "Command '%s' rejected with code '%s': %s"
        .formatted(command.kind().intent(), reason, message);
  }

  /// The reasons by their names in the record stream.
  public enum Reason implements Numbered {
    INVALID_ARGUMENT(1),
    NOT_FOUND(2),
    ALREADY_EXISTS(3),
    INVALID_STATE(4),
    /// A bug: the turn was undone.
    PROCESSING_ERROR(5),
    EXCEEDED_BATCH_RECORD_SIZE(6),
    /// The sender lacks a permission.
    FORBIDDEN(7);

    private final int number;

    Reason(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }
}
