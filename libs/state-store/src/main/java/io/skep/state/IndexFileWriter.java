package io.skep.state;

import io.skep.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/// Writes an index file sequentially. The end is not synced: a file that a power failure has torn
/// fails its checksum, and is rebuilt.
final class IndexFileWriter implements AutoCloseable {
  private static final int BLOCK_BYTES = 1 << 16;

  /// Limits unsynced data as for state files, because a sync of the log may have to wait for it.
  private static final int SYNC_BYTES = 4 << 20;

  private final Disk disk;
  private final FileChannel channel;
  private final int version;
  private final CRC32C crc = new CRC32C();
  private ByteBuffer buffer = ByteBuffer.allocate(2 * BLOCK_BYTES);
  private long unsynced;

  /// @param version of the entries
  IndexFileWriter(Disk disk, Path file, int version) throws IOException {
    this.disk = disk;
    this.version = version;
    this.channel = disk.create(file);
  }

  /// Buffers a copy of the next record's entry. Writes nothing yet.
  void append(long key, int recordLength, byte[] bytes, int offset, int length) {
    makeRoom(IndexFormat.ENTRY_HEADER_BYTES + length);
    buffer.putLong(key).putInt(recordLength).putInt(length).put(bytes, offset, length);
  }

  private void makeRoom(int bytes) {
    if (buffer.remaining() >= bytes) return;
    int capacity = Math.max(buffer.position() + bytes, 2 * buffer.capacity());
    buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
  }

  /// Writes the buffer if it holds at least one block.
  void drain() throws IOException {
    if (buffer.position() < BLOCK_BYTES) return;
    crc.update(buffer.array(), 0, buffer.position());
    unsynced += buffer.position();
    disk.write(channel, buffer.flip());
    buffer.clear();
    if (unsynced < SYNC_BYTES) return;
    disk.sync(channel);
    unsynced = 0;
  }

  /// Writes the remaining entries and the trailer.
  void finish(FileEntry stateFile) throws IOException {
    makeRoom(IndexFormat.TRAILER_BYTES);
    buffer.put(IndexFormat.identity(version, stateFile));
    crc.update(buffer.array(), 0, buffer.position());
    disk.write(channel, buffer.putInt((int) crc.getValue()).flip());
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
