package io.skep.port.in.query;

import io.skep.port.out.Reply;
import java.util.concurrent.CompletionException;

/// A request to a partition has failed: it was refused or rejected, or got no response.
public final class ReadingException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Reply reply;

  /// @param reply the refusal or rejection
  public ReadingException(String message, Reply reply) {
    super(message);
    this.reply = reply;
  }

  /// The refusal or rejection of the partition.
  public Reply reply() {
    return reply;
  }

  /// Extracts the reply from a stage's failure. Any other exception becomes an `INTERNAL` refusal.
  public static Reply replyOf(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof ReadingException told
        ? told.reply
        : new Reply.Refused(Reply.Reason.INTERNAL, String.valueOf(cause), -1);
  }
}
