package io.skep.adapter.export.host;

import io.camunda.zeebe.exporter.api.Exporter;
import io.camunda.zeebe.exporter.api.context.Context;
import io.camunda.zeebe.exporter.api.context.Controller;
import io.camunda.zeebe.protocol.record.Record;
import io.skep.adapter.export.stream.JsonBytes;
import io.skep.adapter.export.typed.TypedRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Appends every record to a file, one JSON object a line. All partitions of a broker share the
/// file.
public final class JsonLinesExporter implements Exporter {
  /// How metrics and logs name it.
  private static final String ID = "recordLog";

  private static final String FILE = "file";

  private static final Map<Path, Object> LOCKS = new ConcurrentHashMap<>();

  /// So much is written at once, in bytes.
  private static final int PLENTY = 1 << 16;

  /// What is not plenty waits for more, but not for long.
  private static final Duration SOON = Duration.ofMillis(5);

  private static final Duration AGAIN = Duration.ofSeconds(1);

  /// What is not written yet.
  private final JsonBytes lines = new JsonBytes(2 * PLENTY);

  /// The position of the last record in it.
  private long last;

  private boolean isScheduled;
  private Path file;
  private Object lock;
  private Controller controller;
  private SeekableByteChannel channel;

  /// Whether the file ends within a line that could not be written as a whole.
  private boolean torn;

  /// What brings records into this file.
  public static ExporterSettings to(Path file) {
    return new ExporterSettings(
        ID, JsonLinesExporter.class.getName(), null, Map.of(FILE, file.toString()));
  }

  @Override
  public void configure(Context context) {
    file = Path.of(context.getConfiguration().getArguments().get(FILE).toString());
    lock = LOCKS.computeIfAbsent(file.toAbsolutePath().normalize(), _ -> new Object());
    try {
      Path parent = file.toAbsolutePath().getParent();
      if (parent != null) Files.createDirectories(parent);
      append(file).close();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Expected to append to '%s', which skep.broker.recordLog.file names, but: %s"
              .formatted(file, e),
          e);
    }
  }

  /// Nobody but the user of this process can read a new file: it holds the variables of all
  /// instances.
  private static SeekableByteChannel append(Path file) throws IOException {
    var options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix"))
      return Files.newByteChannel(file, options);
    var ownerOnly = PosixFilePermissions.fromString("rw-------");
    return Files.newByteChannel(file, options, PosixFilePermissions.asFileAttribute(ownerOnly));
  }

  @Override
  public void open(Controller controller) {
    this.controller = controller;
    try {
      channel = append(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void export(Record<?> record) {
    if (lines.size() >= PLENTY) write();
    if (record instanceof TypedRecord typed) typed.writeWhole(lines);
    else lines.raw(record.toJson());
    lines.ascii('\n');
    last = record.getPosition();
    if (isScheduled) return;
    isScheduled = true;
    controller.scheduleCancellableTask(SOON, this::writeSoon);
  }

  private void writeSoon() {
    isScheduled = false;
    try {
      write();
    } catch (UncheckedIOException e) {
      isScheduled = true;
      controller.scheduleCancellableTask(AGAIN, this::writeSoon);
      throw e;
    }
  }

  /// Writes lines as a whole: others write to the same file. After a failure all of them come
  /// again.
  private void write() {
    if (lines.size() == 0) return;
    synchronized (lock) {
      try {
        if (torn) writeAll(ByteBuffer.wrap(new byte[] {'\n'}));
        torn = false;
        writeAll(lines.view());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    lines.cutTo(0);
    controller.updateLastExportedRecordPosition(last);
  }

  private void writeAll(ByteBuffer bytes) throws IOException {
    try {
      while (bytes.hasRemaining()) channel.write(bytes);
    } finally {
      torn |= bytes.hasRemaining() && bytes.position() > 0;
    }
  }

  @Override
  public void close() {
    if (channel == null) return;
    try (var _ = channel) {
      write();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
