package io.skep.adapter.export.host;

import static java.util.Objects.requireNonNull;

import io.camunda.zeebe.exporter.api.Exporter;
import io.camunda.zeebe.exporter.api.context.Context;
import io.camunda.zeebe.exporter.api.context.Controller;
import io.camunda.zeebe.protocol.record.Record;
import io.skep.adapter.export.stream.JsonBytes;
import io.skep.adapter.export.typed.TypedRecord;
import io.skep.disk.Disk;
import io.skep.disk.OwnerOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Appends every record to a file, one JSON object a line. All partitions of a broker share the
/// file. A line is acknowledged once it is synced.
public final class JsonLinesExporter implements Exporter {
  private static final Logger LOG = LoggerFactory.getLogger(JsonLinesExporter.class);

  /// The exporter's ID in metrics and logs.
  static final String ID = "recordLog";

  static final String FILE = "file";

  private static final Map<Path, Object> LOCKS = new ConcurrentHashMap<>();

  /// The number of buffered bytes that triggers a write.
  private static final int PLENTY = 1 << 16;

  /// How long fewer bytes stay buffered before they are written.
  private static final Duration SOON = Duration.ofMillis(5);

  private static final Duration AGAIN = Duration.ofSeconds(1);

  /// The delay before written lines are synced, unless they reach [#MOST_UNSYNCED] bytes.
  private static final Duration SYNC_AFTER = Duration.ofMillis(100);

  private static final int MOST_UNSYNCED = 3 << 20;

  /// The lines that are not synced yet. After a failed sync, the operating system may have dropped
  /// them and the next sync would still succeed, so they are kept to be written again.
  private final JsonBytes lines = new JsonBytes(2 * PLENTY);

  private final Sync sync;

  /// How many bytes of the lines are written.
  private int written;

  /// The position of the last record in the lines.
  private long last;

  /// Pipes and terminals cannot be synced.
  private boolean isRegularFile;

  private boolean isSyncScheduled;
  private boolean isScheduled;
  private Path file;
  private Object lock;
  private Controller controller;
  private @Nullable FileChannel channel;

  /// Whether the file ends with a partially written line.
  private boolean torn;

  @FunctionalInterface
  interface Sync {
    void force(FileChannel channel) throws IOException;
  }

  public JsonLinesExporter() {
    this(channel -> channel.force(false));
  }

  @SuppressWarnings("NullAway.Init") // `configure` and `open` set the rest.
  JsonLinesExporter(Sync sync) {
    this.sync = sync;
  }

  @Override
  public void configure(Context context) {
    file = Path.of(requireNonNull(context.getConfiguration().getArguments().get(FILE)).toString());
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

  /// Creates a new file with owner-only permissions, because it holds the variables of all
  /// instances.
  private static FileChannel append(Path file) throws IOException {
    var options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    return FileChannel.open(file, options, OwnerOnly.file());
  }

  @Override
  public void open(Controller controller) {
    this.controller = controller;
    try {
      channel = append(file);
      isRegularFile = Files.isRegularFile(file);
      if (!isRegularFile) return;
      endTornLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    syncName();
  }

  /// Ends a partial line that a crash may have left, which would corrupt the next line.
  @SuppressWarnings("SynchronizeOnNonFinalField") // Set once, before the exporter is opened.
  private void endTornLine() throws IOException {
    synchronized (lock) {
      if (!Files.isReadable(file)) return;
      var lastByte = ByteBuffer.allocate(1);
      try (var reading = FileChannel.open(file)) {
        if (reading.size() == 0 || reading.read(lastByte, reading.size() - 1) < 1) return;
      }
      if (lastByte.get(0) != '\n') writeAll(ByteBuffer.wrap(new byte[] {'\n'}));
    }
  }

  private void syncName() {
    try {
      Disk.REAL.syncDirectory(requireNonNull(file.toRealPath().getParent()));
    } catch (IOException e) {
      // The broker may lack the permission to read the directory. The lines are synced anyway.
      LOG.debug("Expected to sync the directory of '{}', but: {}", file, e.toString());
    }
  }

  @Override
  public void export(Record<?> record) {
    if (lines.size() >= MOST_UNSYNCED) sync();
    else if (lines.size() - written >= PLENTY) write();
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
    if (isSyncScheduled) return;
    isSyncScheduled = true;
    controller.scheduleCancellableTask(SYNC_AFTER, this::syncSoon);
  }

  private void syncSoon() {
    isSyncScheduled = false;
    try {
      sync();
    } catch (UncheckedIOException e) {
      isSyncScheduled = true;
      controller.scheduleCancellableTask(AGAIN, this::syncSoon);
      throw e;
    }
  }

  /// Writes, syncs and acknowledges all lines.
  private void sync() {
    if (lines.size() == 0) return;
    write();
    try {
      if (isRegularFile) sync.force(requireNonNull(channel));
    } catch (IOException e) {
      written = 0;
      throw new UncheckedIOException(e);
    }
    lines.cutTo(0);
    written = 0;
    controller.updateLastExportedRecordPosition(last);
  }

  /// Writes whole lines under the lock, because other partitions share the file. After a failure,
  /// all of these lines are written again.
  @SuppressWarnings("SynchronizeOnNonFinalField") // Set once, before the exporter is opened.
  private void write() {
    if (lines.size() == written) return;
    synchronized (lock) {
      try {
        if (torn) writeAll(ByteBuffer.wrap(new byte[] {'\n'}));
        torn = false;
        writeAll(lines.view().position(written).slice());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    written = lines.size();
  }

  private void writeAll(ByteBuffer bytes) throws IOException {
    try {
      while (bytes.hasRemaining()) requireNonNull(channel).write(bytes);
    } finally {
      torn |= bytes.hasRemaining() && bytes.position() > 0;
    }
  }

  @Override
  public void close() {
    if (channel == null) return;
    try (var _ = channel) {
      sync();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
