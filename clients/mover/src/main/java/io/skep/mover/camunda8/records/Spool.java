package io.skep.mover.camunda8.records;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.skep.api.ClientException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;

/// A temporary file of entries. One thread writes it; then any may read. It holds variables, so
/// only its owner can open it, and it is gone when the process ends.
final class Spool implements AutoCloseable {
  private static final int HEAD_BYTES = 24;
  private static final int WRITE_BUFFER_BYTES = 1 << 16;
  private static final int READ_BUFFER_BYTES = 1 << 14;

  /// @param owner the key of what the record is about
  /// @param content an [Event] as bytes
  @SuppressWarnings("ArrayRecordComponent") // Never compared by equals.
  record Entry(long owner, int partition, long position, byte[] content) {}

  /// Entries that follow each other, by offsets in the file.
  record Span(long from, long to) {}

  private final Path directory;
  private final FileChannel file;
  private final DataOutputStream out;
  private long size;

  Spool(Path directory) {
    this.directory = directory;
    try {
      Path path = Files.createTempFile(directory, "skep-records", ".tmp");
      file = FileChannel.open(path, READ, WRITE, DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw failure(directory, e);
    }
    out =
        new DataOutputStream(
            new BufferedOutputStream(Channels.newOutputStream(file), WRITE_BUFFER_BYTES));
  }

  /// In bytes; the offset of the next entry.
  long size() {
    return size;
  }

  void append(Entry entry) {
    try {
      out.writeLong(entry.owner());
      out.writeInt(entry.partition());
      out.writeLong(entry.position());
      out.writeInt(entry.content().length);
      out.write(entry.content());
    } catch (IOException e) {
      throw failure(directory, e);
    }
    size += HEAD_BYTES + entry.content().length;
  }

  /// Makes what was appended readable.
  void flush() {
    try {
      out.flush();
    } catch (IOException e) {
      throw failure(directory, e);
    }
  }

  Iterator<Entry> read(Span span) {
    int buffer = Math.clamp(span.to() - span.from(), 1, READ_BUFFER_BYTES);
    var in = new DataInputStream(new BufferedInputStream(from(span.from()), buffer));
    return new Iterator<>() {
      private long at = span.from();

      @Override
      public boolean hasNext() {
        return at < span.to();
      }

      @Override
      public Entry next() {
        try {
          var entry =
              new Entry(in.readLong(), in.readInt(), in.readLong(), in.readNBytes(in.readInt()));
          at += HEAD_BYTES + entry.content().length;
          return entry;
        } catch (IOException e) {
          throw failure(directory, e);
        }
      }
    };
  }

  /// Leaves the channel's own position alone, so that readers do not disturb each other.
  private InputStream from(long offset) {
    return new InputStream() {
      private long at = offset;

      @Override
      public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 1 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int start, int length) throws IOException {
        int count = file.read(ByteBuffer.wrap(into, start, length), at);
        if (count > 0) at += count;
        return count;
      }
    };
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw failure(directory, e);
    }
  }

  private static ClientException failure(Path directory, IOException cause) {
    return new ClientException.Unavailable(
        "Expected to sort the records in %s, but %s. Choose another directory with --temp-directory"
            .formatted(directory, ClientException.reason(cause)),
        cause);
  }
}
