package io.skep.adapter.export.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Records on their way to a replica that lacks them, as frames in pieces of a bounded size: the
/// end of a piece may be in the middle of a frame. Values travel as text, since the replica may be
/// of a version that knows no [PackedJson].
public final class RecordTransfer {
  private static final int MOST_BYTES = 16 << 20;

  private final Frames frames = new Frames();
  private ByteBuffer taken = ByteBuffer.allocate(1 << 16);
  private long first = -1;
  private long position;

  /// How much of what was taken is whole frames, in bytes.
  private int whole;

  /// @param after position behind which it begins
  public RecordTransfer(long after) {
    position = after;
  }

  /// What a replica gives that has these records, or as many of them as it has.
  ///
  /// @param skippedBytes that were given before
  /// @return a piece of frames behind a position; at the end there is a mark
  public static byte[] read(RecordFiles files, Gap wanted, int skippedBytes, int maxBytes)
      throws IOException {
    var frames = new Frames();
    long last = wanted.after();
    try (var reader = new RecordReader(files, wanted.after())) {
      while (frames.bytes() < (long) skippedBytes + maxBytes) {
        StoredRecord record = reader.next();
        if (record == null || record.position() > wanted.upTo()) {
          if (last < wanted.upTo()) frames.appendMark(wanted.upTo());
          break;
        }
        frames.append(record.unpacked());
        last = record.position();
      }
    }
    int from = Math.min(skippedBytes, frames.bytes());
    int to = (int) Math.min((long) from + maxBytes, frames.bytes());
    return Arrays.copyOfRange(frames.written().array(), from, to);
  }

  /// Takes the next piece.
  ///
  /// @throws IOException if it is damaged
  public void add(ByteBuffer piece) throws IOException {
    if (taken.remaining() < piece.remaining()) {
      int size = Math.max(2 * taken.capacity(), taken.position() + piece.remaining());
      taken = ByteBuffer.allocate(size).put(taken.flip());
    }
    taken.put(piece);
    ByteBuffer rest = taken.duplicate().flip().position(whole);
    while (true) {
      int frame = Frames.frameBytes(rest);
      if (frame < 0 && rest.remaining() >= Frames.HEAD_BYTES)
        throw new IOException("Expected records, but the received data is damaged");
      if (frame < 0 || rest.remaining() < frame) return;
      long at = Frames.position(rest);
      if (at <= position || !frames.isWhole(rest, frame))
        throw new IOException(
            "Expected records after position %d, but they are out of order or damaged"
                .formatted(position));
      if (first < 0) first = at;
      position = at;
      rest.position(rest.position() + frame);
      whole = rest.position();
    }
  }

  /// The position up to which everything has come.
  public long position() {
    return position;
  }

  /// How much of the next frame has come, in bytes.
  public int begunBytes() {
    return taken.position() - whole;
  }

  /// Whether it is time to put it into a file.
  public boolean isFull() {
    return whole >= MOST_BYTES;
  }

  boolean isEmpty() {
    return whole == 0;
  }

  /// Of the first frame.
  long firstPosition() {
    return first;
  }

  ByteBuffer wholeFrames() {
    return taken.duplicate().flip().limit(whole);
  }
}
