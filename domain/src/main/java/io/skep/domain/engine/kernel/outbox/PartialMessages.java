package io.skep.domain.engine.kernel.outbox;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceivePiece;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The pieces that a partition has received of [SplitMessage]s, of at most one message for each
/// sender.
///
/// @param pieces those of one sender are in order, without gaps
@NullMarked
public record PartialMessages(List<ReceivePiece> pieces) {
  private static final RecordForm<PartialMessages> FORM = RecordForm.of(PartialMessages.class);

  /// Stored like a cluster setting, but each partition has its own value.
  public static final ClusterSetting<PartialMessages> SETTING =
      ClusterSetting.of(
          "partial-messages", new PartialMessages(List.of()), FORM::write, FORM::read);

  /// The pieces that a partition has now.
  public static PartialMessages of(State state) {
    return state.settings().get(SETTING);
  }

  /// Stores a piece if it is the first or the next one of its message.
  ///
  /// @return how many bytes of the message have arrived
  static int add(ReceivePiece piece, Turn turn) {
    // A sender that starts again may be another leader, with another encoding.
    if (piece.offset() == 0) drop(piece.fromPartition(), turn);
    PartialMessages before = of(turn.state());
    int received = before.bytesOf(piece);
    if (piece.offset() != received) return received;
    var pieces = new ArrayList<>(before.pieces);
    pieces.add(piece);
    store(pieces, turn);
    return received + piece.bytes().length;
  }

  /// Forgets the pieces of a sender.
  static void drop(int fromPartition, Turn turn) {
    List<ReceivePiece> pieces = of(turn.state()).pieces;
    if (pieces.isEmpty()) return;
    var rest = pieces.stream().filter(each -> each.fromPartition() != fromPartition).toList();
    if (rest.size() < pieces.size()) store(rest, turn);
  }

  private static void store(List<ReceivePiece> pieces, Turn turn) {
    turn.append(new SettingChanged<>(-1, SETTING, new PartialMessages(List.copyOf(pieces))));
  }

  /// Whether all bytes of a piece's message have arrived.
  public boolean hasAllOf(ReceivePiece piece) {
    return bytesOf(piece) == piece.totalBytes();
  }

  /// Joins the pieces of a piece's message.
  ///
  /// @throws io.skep.domain.encoding.CorruptStateException if they are not a command
  public Command join(ReceivePiece piece) {
    var whole = new byte[bytesOf(piece)];
    for (ReceivePiece each : pieces)
      if (isSame(each, piece))
        System.arraycopy(each.bytes(), 0, whole, each.offset(), each.bytes().length);
    return Command.FORM.read(StateReader.ofPeer(whole));
  }

  private int bytesOf(ReceivePiece piece) {
    int bytes = 0;
    for (ReceivePiece each : pieces) if (isSame(each, piece)) bytes += each.bytes().length;
    return bytes;
  }

  private static boolean isSame(ReceivePiece one, ReceivePiece other) {
    return one.fromPartition() == other.fromPartition()
        && one.number() == other.number()
        && one.totalBytes() == other.totalBytes();
  }
}
