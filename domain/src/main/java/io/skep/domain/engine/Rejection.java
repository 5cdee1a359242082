package io.skep.domain.engine;

import io.skep.domain.encoding.NotStored;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.problem.FrozenTexts;
import io.skep.domain.problem.ProblemCode;
import org.jspecify.annotations.Nullable;

/// Why a command was refused. Nothing has changed.
///
/// @param message reads "Expected to X, but Y" and quotes the values
/// @param code for a case that programs handle on its own, otherwise `null`
public record Rejection(Reason reason, String message, @NotStored @Nullable ProblemCode code)
    implements Answer {

  /// Creates a rejection whose source names no code, such as a stored one. It gets the code that
  /// belongs to its message, so the engine treats it the same before and after it is stored.
  public Rejection(Reason reason, String message) {
    this(
        reason,
        message,
        reason == Reason.INVALID_STATE ? FrozenTexts.codeOfRejection(message) : null);
  }

  /// Refuses something until all brokers are upgraded.
  ///
  /// @param action follows the word "before", such as "you deploy"
  public static Rejection untilUpgraded(String action) {
    return new Rejection(
        Reason.INVALID_STATE,
        "Expected all brokers to run this version of Skep before "
            + action
            + ", but some run an older one or have not reported their version: upgrade them, then try again",
        ProblemCode.UPGRADE_PENDING);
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
