package io.skep.cli;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/// The failure of a command, with a message for the user.
class Problem extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Problem(String message) {
    super(message);
  }

  Problem(String message, Throwable cause) {
    super(message, cause);
  }

  /// Why a file could not be read, without the name of an exception.
  static String reason(IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "there is no such file";
      case AccessDeniedException _ -> "you may not read it";
      case CharacterCodingException _ -> "it is no text in UTF-8";
      default -> "that failed: " + failure.getMessage();
    };
  }

  /// The server has answered, with a status of HTTP that says no.
  static final class Refusal extends Problem {
    private static final long serialVersionUID = 1L;

    private final int status;

    Refusal(int status, String message) {
      super(message);
      this.status = status;
    }

    boolean isNotFound() {
      return status == 404;
    }

    /// The caller lacks a role or a permission.
    boolean isForbidden() {
      return status == 403;
    }

    /// What it is about is not in a state for it.
    boolean isOtherState() {
      return status == 409;
    }

    /// Whether the same question may be answered in a moment.
    boolean isPassing() {
      return status == 503 || isTimeOut();
    }

    boolean isTimeOut() {
      return status == 504;
    }
  }

  /// The arguments make no sense, so nobody was asked.
  static final class Misuse extends Problem {
    private static final long serialVersionUID = 1L;

    Misuse(String message) {
      super(message);
    }
  }
}
