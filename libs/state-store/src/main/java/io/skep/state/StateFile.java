package io.skep.state;

import io.skep.domain.engine.kernel.store.ArchiveException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A file of records and tombstones that is open for reading.
public final class StateFile implements AutoCloseable {
  /// Most records fit into so much, and reading it costs as much as reading less.
  private static final int FIRST_READ_BYTES = 2048;

  private final Path path;
  private final FileEntry entry;
  private final FileChannel channel;
  private final Sample sample;
  private final FileCheck check;

  private StateFile(Path path, FileEntry entry, FileChannel channel, Sample sample) {
    this.path = path;
    this.entry = entry;
    this.channel = channel;
    this.sample = sample;
    this.check = newCheck();
  }

  /// Opens a file and looks at its size, its beginning with all tombstones and its end. Records are
  /// checked as they are read.
  ///
  /// @param sample has seen all records, or is going to
  /// @throws IOException if it is not what the entry says; the message names the file
  static StateFile open(Path directory, UUID group, FileEntry entry, Sample sample)
      throws IOException {
    Path path = entry.in(directory);
    var channel = FileChannel.open(path, StandardOpenOption.READ);
    var file = new StateFile(path, entry, channel, sample);
    try {
      file.checkEnds(group);
      return file;
    } catch (IOException e) {
      channel.close();
      throw new IOException("'%s' %s".formatted(path, e.getMessage()), e);
    }
  }

  /// Opens a file that may end anywhere, and that no manifest names. Its [#scan] ends with an
  /// exception.
  ///
  /// @return `null` if it ends before its first record
  public static @Nullable StateFile openUnfinished(Path path) throws IOException {
    long length = Files.size(path);
    var header = ByteBuffer.allocate(StateFormat.HEADER_BYTES);
    try (var in = Files.newInputStream(path)) {
      header.put(in.readNBytes(StateFormat.HEADER_BYTES));
    }
    int sequence = FileEntry.sequence(path);
    var entry = new FileEntry(sequence, length, -1, StateFormat.tombstonesIn(header), 0, 0, 0);
    if (entry.tombstones() < 0 || entry.recordBytes() <= 0) return null;
    return new StateFile(
        path, entry, FileChannel.open(path, StandardOpenOption.READ), new Sample(sequence));
  }

  private void checkEnds(UUID group) throws IOException {
    long size = channel.size();
    if (size != entry.length()) {
      throw new IOException(
          "has %d bytes instead of %d, so it is truncated or a different file"
              .formatted(size, entry.length()));
    }
    StateFormat.checkHead(readFully(0, headBytes()), group, entry);
    long end = size - StateFormat.TRAILER_BYTES;
    StateFormat.checkTrailer(readFully(end, StateFormat.TRAILER_BYTES), entry);
  }

  private int headBytes() {
    return StateFormat.HEADER_BYTES + (int) entry.tombstoneBytes();
  }

  private ByteBuffer readFully(long offset, int bytes) throws IOException {
    var buffer = ByteBuffer.allocate(bytes);
    fill(buffer, offset, bytes);
    return buffer.flip();
  }

  /// Reads until the buffer holds so many bytes, or more.
  private void fill(ByteBuffer buffer, long offset, int atLeast) throws IOException {
    while (buffer.position() < atLeast) {
      if (channel.read(buffer, offset + buffer.position()) < 0)
        throw new IOException("is truncated");
    }
  }

  public Path path() {
    return path;
  }

  public FileEntry entry() {
    return entry;
  }

  Sample sample() {
    return sample;
  }

  FileCheck check() {
    return check;
  }

  /// A check from the beginning, whatever earlier ones have found.
  FileCheck newCheck() {
    return new FileCheck(path, channel, entry);
  }

  /// Reading has failed. Deletes the file's index, so that the next start reads the file itself and
  /// falls back to the older snapshot or refuses to start.
  void failed(IOException failure) {
    if (failure instanceof ClosedChannelException) return;
    try {
      Files.deleteIfExists(IndexFormat.of(path));
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  /// Reads all tombstones.
  ///
  /// @throws IOException if they cannot be read; the message names the file
  public ByteBuffer tombstones() throws IOException {
    try {
      return readFully(StateFormat.HEADER_BYTES, (int) entry.tombstoneBytes());
    } catch (IOException e) {
      throw new IOException("'%s' %s".formatted(path, e.getMessage()), e);
    }
  }

  /// Reads all records.
  public RecordScan scan() throws IOException {
    return new RecordScan(path, channel, entry, check);
  }

  /// A buffer for [#read].
  static ByteBuffer scratch() {
    return ByteBuffer.allocateDirect(FIRST_READ_BYTES);
  }

  /// Reads one record.
  ///
  /// @param wayOut what to do if it is damaged, a sentence or more
  byte[] read(long offset, ByteBuffer scratch, String wayOut) {
    try {
      return read(offset, scratch);
    } catch (IOException e) {
      failed(e);
      throw new ArchiveException(
          "Expected a record at byte %d of '%s', but it %s. %s"
              .formatted(
                  offset, path, e.getMessage() == null ? "fails: " + e : e.getMessage(), wayOut),
          e);
    }
  }

  private byte[] read(long offset, ByteBuffer scratch) throws IOException {
    long left = entry.length() - StateFormat.TRAILER_BYTES - offset;
    if (offset < headBytes() || left < StateFormat.RECORD_HEADER_BYTES)
      throw new IOException("has no place there");
    scratch.clear();
    fill(scratch, offset, StateFormat.RECORD_HEADER_BYTES);
    int length = scratch.getInt(8);
    if (length < 0 || length > left - StateFormat.RECORD_HEADER_BYTES)
      throw new IOException("is damaged: its length is wrong");
    int there = scratch.position();
    var crc = new CRC32C();
    crc.update(scratch.flip().limit(12));
    int checksum = scratch.limit(there).getInt();
    var bytes = new byte[length];
    int first = Math.min(length, scratch.remaining());
    scratch.get(bytes, 0, first);
    if (first < length) {
      long rest = offset + StateFormat.RECORD_HEADER_BYTES + first;
      var tail = ByteBuffer.wrap(bytes, first, length - first).slice();
      fill(tail, rest, length - first);
    }
    crc.update(bytes);
    if ((int) crc.getValue() != checksum)
      throw new IOException("is damaged: its checksum is wrong");
    return bytes;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  @Override
  public String toString() {
    return Arrays.asList(path, entry).toString();
  }
}
