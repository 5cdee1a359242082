package io.skep.domain.engine.kernel.outbox;

import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceivePiece;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/// The sender's side of a message that is too large for a log entry. [PartialMessages] is the
/// receiver's side.
@NullMarked
public final class SplitMessage {
  private final int fromPartition;
  private final long number;
  private final byte[] bytes;

  /// Encodes the first message of a delivery.
  public SplitMessage(ReceiveMessages delivery) {
    fromPartition = delivery.fromPartition();
    number = delivery.firstNumber();
    var out = new StateWriter();
    Command.FORM.write(delivery.messages().getFirst(), out);
    bytes = out.toBytes();
  }

  /// The size of the whole message, in bytes.
  public int size() {
    return bytes.length;
  }

  /// Returns the next piece.
  ///
  /// @param offset how many bytes the receiver has; less than [#size]
  /// @param maxBytes of the piece; 1 or more
  public ReceivePiece piece(int offset, int maxBytes) {
    int end = offset + Math.min(maxBytes, bytes.length - offset);
    return new ReceivePiece(
        fromPartition, number, offset, bytes.length, Arrays.copyOfRange(bytes, offset, end));
  }
}
