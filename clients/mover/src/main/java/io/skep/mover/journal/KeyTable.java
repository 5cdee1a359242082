package io.skep.mover.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.skep.api.ClientException;
import io.skep.mover.source.Fingerprints;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The table from ids at the source to keys here, as CSV (RFC 4180). A file that is there is
/// continued, and gets no row twice. Any thread may call.
public final class KeyTable implements AutoCloseable {
  private static final String HEADER = "type,sourceId,key";

  /// One id with its key.
  ///
  /// @param type `PROCESS_INSTANCE`, `JOB` and so on
  public record Row(String type, String sourceId, String key) {}

  private final Path file;
  private final FileChannel channel;
  private final Fingerprints earlier = new Fingerprints();

  private KeyTable(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /// Opens the file, or makes it.
  ///
  /// @throws ClientException if it cannot be written, or has something else
  public static KeyTable at(Path file) {
    KeyTable table = null;
    try {
      Path directory = file.toAbsolutePath().getParent();
      if (directory != null && !Files.isDirectory(directory)) Files.createDirectories(directory);
      table = new KeyTable(file, FileChannel.open(file, CREATE, READ, WRITE));
      table.load();
      return table;
    } catch (IOException e) {
      if (table != null) table.close();
      throw unusable(file, ClientException.reason(e), e);
    }
  }

  public synchronized void add(List<Row> rows) {
    var text = new StringBuilder();
    for (Row row : rows) {
      String line = row.type + "," + cell(row.sourceId) + "," + row.key;
      if (!earlier.has(line)) text.append(line).append('\n');
    }
    try {
      write(text.toString());
    } catch (IOException e) {
      throw unusable(file, ClientException.reason(e), e);
    }
  }

  @Override
  public synchronized void close() {
    try (channel) {
      channel.force(false);
    } catch (IOException e) {
      throw unusable(file, ClientException.reason(e), e);
    }
  }

  /// A last row without its end is cut off: the run that follows has it again.
  private void load() throws IOException {
    var lines = new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), UTF_8));
    long size = channel.size();
    long whole = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (whole == 0 && !line.equals(HEADER))
        throw new IOException("it has something other than " + HEADER + " in its first line");
      long end = whole + line.getBytes(UTF_8).length + 1;
      if (end > size) break;
      earlier.add(line, 1);
      whole = end;
    }
    if (!endsWithLineFeed(size)) channel.truncate(whole);
    channel.position(channel.size());
    if (channel.size() == 0) write(HEADER + "\n");
  }

  private boolean endsWithLineFeed(long size) throws IOException {
    var last = ByteBuffer.allocate(1);
    return size > 0 && channel.read(last, size - 1) == 1 && last.get(0) == '\n';
  }

  private void write(String text) throws IOException {
    ByteBuffer bytes = UTF_8.encode(text);
    while (bytes.hasRemaining()) channel.write(bytes);
  }

  private static String cell(String text) {
    boolean isPlain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\r' || c == '\n');
    return isPlain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }

  private static ClientException unusable(Path file, String reason, @Nullable IOException cause) {
    return new ClientException.Unavailable(
        "Expected to write the table of keys to '%s', but %s. Choose another file with --table"
            .formatted(file, reason),
        cause);
  }
}
