package io.skep.state;

import io.skep.domain.encoding.StateReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the entries of an index file sequentially, for a restore or to copy them to a new index.
final class IndexScan implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(IndexScan.class);
  private static final int BUFFER_BYTES = 1 << 17;

  private final Path path;
  private final FileChannel channel;
  private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private long read;
  private long left;
  private long nextOffset;
  private long key;
  private long offset;
  private int recordLength;
  private int entryLength;

  private IndexScan(Path path, FileChannel channel, FileEntry stateFile) {
    this.path = path;
    this.channel = channel;
    left = stateFile.records();
    nextOffset = StateFormat.HEADER_BYTES + stateFile.tombstoneBytes();
  }

  /// Opens the index of a state file, and checks all of it before any entry is used.
  ///
  /// @param version of the entries that the caller understands
  /// @return `null` if it is missing, damaged, of another version or of another state file
  static @Nullable IndexScan open(StateFile file, int version) throws IOException {
    Path path = IndexFormat.of(file.path());
    IndexScan scan = null;
    try {
      scan = new IndexScan(path, FileChannel.open(path, StandardOpenOption.READ), file.entry());
      if (scan.isUsable(IndexFormat.identity(version, file.entry()))) return scan;
    } catch (NoSuchFileException _) {
      // Earlier releases, backups and received snapshots have none.
    } catch (IOException e) {
      LOG.warn("Could not read the index '{}': {}. It is not used", path, e.getMessage());
    }
    if (scan != null) scan.close();
    return null;
  }

  private boolean isUsable(ByteBuffer identity) throws IOException {
    long size = channel.size();
    if (size < IndexFormat.TRAILER_BYTES) throw new IOException("it is truncated");
    seek(size - IndexFormat.TRAILER_BYTES);
    need(IndexFormat.TRAILER_BYTES);
    if (!buffer.slice(0, identity.limit()).equals(identity)) return false;
    int expected = buffer.getInt(identity.limit());

    var crc = new CRC32C();
    seek(0);
    for (long rest = size - IndexFormat.CHECKSUM_BYTES; rest > 0; ) {
      int bytes = (int) Math.min(rest, BUFFER_BYTES);
      need(bytes);
      crc.update(buffer.array(), buffer.position(), bytes);
      buffer.position(buffer.position() + bytes);
      rest -= bytes;
    }
    if ((int) crc.getValue() != expected) throw new IOException("its checksum is wrong");
    seek(0);
    return true;
  }

  private void seek(long position) {
    read = position;
    buffer.limit(0);
  }

  /// Fills the buffer until it has at least this many unread bytes.
  private void need(int bytes) throws IOException {
    if (buffer.remaining() >= bytes) return;
    buffer = bytes <= buffer.capacity() ? buffer.compact() : ByteBuffer.allocate(bytes).put(buffer);
    while (buffer.position() < bytes) {
      int count = channel.read(buffer, read);
      if (count < 0) throw new IOException("'%s' is truncated".formatted(path));
      read += count;
    }
    buffer.flip();
  }

  /// Advances to the entry of the next record.
  ///
  /// @return whether there is one
  boolean next() throws IOException {
    if (left == 0) return false;
    left--;
    buffer.position(buffer.position() + entryLength);
    need(IndexFormat.ENTRY_HEADER_BYTES);
    key = buffer.getLong();
    recordLength = buffer.getInt();
    entryLength = buffer.getInt();
    need(entryLength);
    offset = nextOffset;
    nextOffset += StateFormat.RECORD_HEADER_BYTES + recordLength;
    return true;
  }

  long key() {
    return key;
  }

  /// The offset of the record in the state file.
  long offset() {
    return offset;
  }

  int recordLength() {
    return recordLength;
  }

  /// `false` if the record was obsolete when the index was rebuilt from the state file.
  boolean hasEntry() {
    return entryLength > 0;
  }

  /// Returns a reader for the current entry, which is valid until [#next].
  StateReader entry() {
    return new StateReader(buffer.array(), buffer.position(), buffer.position() + entryLength);
  }

  /// Appends the current entry to another index.
  void copyTo(IndexFileWriter writer) {
    writer.append(key, recordLength, buffer.array(), buffer.position(), entryLength);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
