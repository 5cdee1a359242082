package io.skep.domain.engine.admin.erasure;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;

/// Marks the last request to scrub a partition: replicas must delete their files from before it.
///
/// @param logIndex the index of the request's log entry, -1 if there was no request
/// @param position the position of the request's record
/// @param atMs the leader's time, epoch milliseconds
/// @param paddedBytes the bytes that [ErasureCommand.PadLog] has added to the log since then
public record ErasureMark(long logIndex, long position, long atMs, long paddedBytes) {
  /// The mark of a partition that has had no erasure.
  public static final ErasureMark NONE = new ErasureMark(-1, 0, 0, 0);

  /// Every running replica has deleted the files within this many milliseconds of the request.
  public static final long WITHIN_MS = 300_000;

  /// Whether a scrub was requested, so that this is not [#NONE].
  public boolean isOrdered() {
    return position > 0;
  }

  /// Writes the mark into the head of a snapshot.
  public void write(StateWriter out) {
    out.writeLong(logIndex).writeLong(position).writeLong(atMs).writeLong(paddedBytes);
  }

  /// Reads what [#write] has written.
  public static ErasureMark read(StateReader in) {
    return new ErasureMark(in.readLong(), in.readLong(), in.readLong(), in.readLong());
  }
}
