package io.skep.adapter.export.stream;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/// Reads a partition's records in order from its [RecordFiles], while more are being written. Each
/// exporter has its own reader. Not thread-safe.
public final class RecordReader implements AutoCloseable {
  private static final int CHUNK = 1 << 18;

  private final RecordFiles files;
  private final NameCache names = new NameCache();
  private final Frames frames = new Frames();
  private ByteBuffer buffer = ByteBuffer.allocate(CHUNK).limit(0);
  private @Nullable Segment segment;
  private @Nullable FileChannel channel;

  /// The block that is being read. It is a part of the buffer, which is filled only afterwards.
  private @Nullable BlockDecoder block;

  /// The file offset at which the buffer ends.
  private long offset;

  private long position;
  private long lost;

  /// Creates a reader.
  ///
  /// @param position the position after which reading starts
  public RecordReader(RecordFiles files, long position) {
    this.files = files;
    this.position = position;
  }

  /// Returns the next record, or `null` if none has been written yet.
  ///
  /// @throws IOException if a file cannot be read or is damaged. The next call retries the same
  ///   record
  public @Nullable StoredRecord next() throws IOException {
    try {
      return read();
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private @Nullable StoredRecord read() throws IOException {
    while (true) {
      StoredRecord record = nextInBlock();
      if (record != null) return record;
      if (segment == null && !open(files.holding(position))) return null;
      int frame = Frames.frameBytes(buffer);
      if (frame < 0 && buffer.remaining() >= Frames.HEAD_BYTES) throw damaged();
      if (frame < 0 || buffer.remaining() < frame) {
        if (fill(Math.max(frame, CHUNK))) continue;
        Segment current = requireNonNull(segment);
        // A file's length grows by whole frames.
        if (buffer.hasRemaining() && offset >= current.length) throw damaged();
        Segment next = files.after(current);
        // The current file may have grown before the next one began.
        if (next == null || offset - buffer.remaining() < current.length) return null;
        open(next);
        continue;
      }
      // Also a frame that is skipped, because its damage may be what has it skipped.
      if (!frames.isWhole(buffer, frame)) throw damaged();
      long at = Frames.position(buffer);
      boolean isMark = Frames.isMark(buffer);
      if (at <= position || isMark) {
        buffer.position(buffer.position() + frame);
        position = Math.max(position, at);
        continue;
      }
      if (Frames.isBlock(buffer)) {
        block = Frames.readBlock(buffer, frame, names);
        continue;
      }
      position = at;
      return Frames.read(buffer, frame, names);
    }
  }

  private @Nullable StoredRecord nextInBlock() {
    while (block != null && block.hasNext()) {
      StoredRecord record = block.next();
      if (record.position() <= position) continue;
      position = record.position();
      return record;
    }
    block = null;
    return null;
  }

  private IOException damaged() {
    files.noteDamage(requireNonNull(segment));
    return new IOException(
        "Expected a record after position %d in '%s', but the data there is damaged"
            .formatted(position, requireNonNull(segment).file));
  }

  /// Whether the files still contain the record after a position.
  public boolean reaches(long position) {
    Segment holding = files.holding(position);
    return holding != null && holding.firstPosition <= position + 1;
  }

  /// Continues reading after a position, which may be an earlier one.
  public void seek(long position) {
    this.position = position;
    // The next read closes the file.
    segment = null;
    block = null;
    buffer.limit(0);
  }

  /// Whether there may be something to read.
  public boolean hasNext() {
    if (segment == null) return files.holding(position) != null;
    if (block != null && block.hasNext()) return true;
    return buffer.hasRemaining() || offset < segment.length || files.after(segment) != null;
  }

  /// Returns and resets the number of positions that the backlog limit deleted before they were
  /// read.
  public long takeLost() {
    long taken = lost;
    lost = 0;
    return taken;
  }

  private boolean open(@Nullable Segment next) throws IOException {
    close();
    while (next != null) {
      try {
        channel = FileChannel.open(next.file, StandardOpenOption.READ);
        Segment repaired = files.replacementOf(next);
        if (repaired == null) break;
        close();
        next = repaired;
      } catch (NoSuchFileException e) {
        // Deleted meanwhile.
        next = files.after(next);
      }
    }
    if (next == null) return false;
    long dropped = Math.min(files.droppedUpTo(), next.firstPosition - 1);
    if (dropped > position) {
      lost += dropped - position;
      position = dropped;
    }
    segment = next;
    offset = Segment.HEADER_BYTES;
    return true;
  }

  /// @return whether there is more in the buffer than before
  private boolean fill(int size) throws IOException {
    long from = offset - buffer.remaining();
    long end = requireNonNull(segment).length;
    if (end <= offset) return false;
    int length = (int) Math.min(end - from, size);
    ByteBuffer room = buffer.capacity() >= length ? buffer.clear() : ByteBuffer.allocate(length);
    room.limit(length);
    while (room.hasRemaining()) {
      if (requireNonNull(channel).read(room, from + room.position()) >= 0) continue;
      files.noteDamage(segment);
      throw new IOException(
          "Expected %d bytes in '%s', but it is shorter".formatted(end, segment.file));
    }
    buffer = room.flip();
    offset = from + length;
    return true;
  }

  @Override
  public void close() throws IOException {
    segment = null;
    block = null;
    buffer.limit(0);
    if (channel != null) channel.close();
    channel = null;
  }
}
