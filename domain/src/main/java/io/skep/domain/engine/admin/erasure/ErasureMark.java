package io.skep.domain.engine.admin.erasure;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;

/// The last order to get rid of a partition's older files.
///
/// @param logIndex of the entry that has the order, -1 if there was none
/// @param position of the order's record
/// @param atMs the leader's time, epoch milliseconds
/// @param paddedBytes that [ErasureCommand.PadLog] has put into the log since
public record ErasureMark(long logIndex, long position, long atMs, long paddedBytes) {
  /// Of a partition that has seen no erasure.
  public static final ErasureMark NONE = new ErasureMark(-1, 0, 0, 0);

  /// Within so many milliseconds of the order the files are gone from every replica that runs.
  public static final long WITHIN_MS = 300_000;

  /// Whether this is an order, and not [#NONE].
  public boolean isOrdered() {
    return position > 0;
  }

  /// Writes it into the head of a state.
  public void write(StateWriter out) {
    out.writeLong(logIndex).writeLong(position).writeLong(atMs).writeLong(paddedBytes);
  }

  /// Reads what [#write] has written.
  public static ErasureMark read(StateReader in) {
    return new ErasureMark(in.readLong(), in.readLong(), in.readLong(), in.readLong());
  }
}
