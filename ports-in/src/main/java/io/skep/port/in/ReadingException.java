package io.skep.port.in;

import io.skep.port.out.Reply;

/// A partition could not be asked.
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
}
