package io.skep.adapter.export.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Transfers records to a replica that lacks them, as frames in pieces of bounded size. A piece may
/// end in the middle of a frame. Values are sent as text, because the replica's version may not
/// support [PackedJson].
public final class RecordTransfer {
  private static final int MOST_BYTES = 16 << 20;

  private final Frames frames = new Frames();
  private ByteBuffer taken = ByteBuffer.allocate(1 << 16);
  private long first = -1;
  private long position;

  /// How many of the received bytes form complete frames.
  private int whole;

  /// Creates the receiving side of a transfer.
  ///
  /// @param after the position after which the records start
  public RecordTransfer(long after) {
    position = after;
  }

  /// Reads a piece on the sending replica, from as many of the wanted records as it has.
  ///
  /// @param skippedBytes the bytes of the first frame that were already sent
  /// @return a piece of the frames; a mark follows the last record if the range extends further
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
        frames.append(record);
        last = record.position();
      }
    }
    int from = Math.min(skippedBytes, frames.bytes());
    int to = (int) Math.min((long) from + maxBytes, frames.bytes());
    return Arrays.copyOfRange(frames.written().array(), from, to);
  }

  /// Adds the next received piece.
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

  /// The position up to which all records have arrived.
  public long position() {
    return position;
  }

  /// How many bytes of the next frame have arrived.
  public int begunBytes() {
    return taken.position() - whole;
  }

  /// Whether enough has arrived to store it in a file.
  public boolean isFull() {
    return whole >= MOST_BYTES;
  }

  boolean isEmpty() {
    return whole == 0;
  }

  /// The position of the first frame.
  long firstPosition() {
    return first;
  }

  ByteBuffer wholeFrames() {
    return taken.duplicate().flip().limit(whole);
  }
}
