package io.skep.api;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/// A failure of a client program, with a message for the user, who is shown no stack trace.
///
/// While the mover reads one instance, it leaves that instance behind and continues with the
/// others. Thrown anywhere else, or as [Unavailable], it ends the run.
public class ClientException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ClientException(String message) {
    super(message);
  }

  public ClientException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /// Why a file could not be used, as the end of a message "Expected …, but".
  public static String reason(IOException failure) {
    if (failure instanceof NoSuchFileException) return "there is no such file or directory";
    if (failure instanceof AccessDeniedException) return "permission is denied";
    if (failure instanceof CharacterCodingException) return "it is not UTF-8 text";
    return "that failed: " + failure.getMessage();
  }

  /// The arguments are invalid. The exit code is 2.
  public static final class Misuse extends ClientException {
    private static final long serialVersionUID = 1L;

    public Misuse(String message) {
      super(message);
    }
  }

  /// A server, its credentials or a file cannot be used at all, so further calls would fail too.
  public static final class Unavailable extends ClientException {
    private static final long serialVersionUID = 1L;

    public Unavailable(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }
}
