package io.skep.adapter.export.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The intact part of a segment file, whose end a crash may have torn.
///
/// @param length the bytes up to the end of the last complete frame; 0 if the header is missing
/// @param before the last position of the previous file
/// @param position the position of the last frame, or -1 if there is none
/// @param lastRecord the position of the last frame that is not a mark, or -1 if there is none
/// @param rest if the scan was to end within the next block, its records up to there as a block of
///   their own; otherwise empty
/// @param isStopped whether the scan has ended at its position, and not at damage or the file's end
record SegmentScan(
    long length, long before, long position, long lastRecord, ByteBuffer rest, boolean isStopped) {
  private static final int CHUNK = 1 << 20;

  static SegmentScan of(Path file) throws IOException {
    return of(file, Long.MAX_VALUE);
  }

  /// Scans a file up to a position.
  static SegmentScan of(Path file, long upTo) throws IOException {
    var frames = new Frames();
    long position = -1;
    long lastRecord = -1;
    boolean isStopped = false;
    try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
      ByteBuffer buffer = ByteBuffer.allocate(CHUNK).limit(0);
      var header = fill(channel, 0, ByteBuffer.allocate(Segment.HEADER_BYTES), 0);
      if (header.remaining() < Segment.HEADER_BYTES || header.getLong() != Segment.MAGIC)
        return new SegmentScan(0, -1, -1, -1, frames.written(), false);
      long before = header.getLong();
      long length = Segment.HEADER_BYTES;
      while (true) {
        int frame = Frames.frameBytes(buffer);
        if (frame < 0 && buffer.remaining() >= Frames.HEAD_BYTES) break;
        if (frame < 0 || buffer.remaining() < frame) {
          // A damaged length must not size the buffer.
          if (Math.max(frame, Frames.HEAD_BYTES) > channel.size() - length) break;
          buffer = fill(channel, length, buffer, Math.max(frame, CHUNK));
          continue;
        }
        if (!frames.isWhole(buffer, frame)) break;
        if (Frames.position(buffer) > upTo) {
          if (Frames.isBlock(buffer))
            cut(Frames.readBlock(buffer, frame, new NameCache()), upTo, frames);
          isStopped = true;
          break;
        }
        position = Frames.position(buffer);
        if (!Frames.isMark(buffer)) lastRecord = position;
        buffer.position(buffer.position() + frame);
        length += frame;
      }
      return new SegmentScan(length, before, position, lastRecord, frames.written(), isStopped);
    }
  }

  private static void cut(BlockDecoder block, long upTo, Frames to) {
    while (block.hasNext()) {
      StoredRecord record = block.next();
      if (record.position() > upTo) return;
      to.appendToBlock(record);
    }
  }

  /// Reads from an offset, into a larger buffer if necessary.
  private static ByteBuffer fill(FileChannel channel, long offset, ByteBuffer buffer, int atLeast)
      throws IOException {
    ByteBuffer room = buffer.capacity() >= atLeast ? buffer.clear() : ByteBuffer.allocate(atLeast);
    while (room.hasRemaining()) {
      if (channel.read(room, offset + room.position()) < 0) break;
    }
    return room.flip();
  }
}
