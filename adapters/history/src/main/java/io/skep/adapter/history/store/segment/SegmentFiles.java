package io.skep.adapter.history.store.segment;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.run.Run;
import io.skep.disk.Disk;
import io.skep.disk.HardLinks;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory with the files of a partition's segments and runs. A file's name contains its
/// checksum, so files with the same name are equal. Readers take a [#hold] so that files are not
/// deleted while they use them. Thread-safe.
public final class SegmentFiles {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentFiles.class);
  private static final Pattern NAME = Pattern.compile("\\d{1,19}-\\d{1,19}\\.crc-[0-9a-f]{8}");

  private final Path directory;
  private final Path aside;
  private final SegmentViews views;
  private final Map<String, SegmentRanges> ranges = new ConcurrentHashMap<>();

  private final Map<String, Run> runs = new ConcurrentHashMap<>();

  /// The runs in which a reader has found damage. A mapped file cannot be moved on all systems.
  private final Set<String> damagedRuns = ConcurrentHashMap.newKeySet();

  /// Incremented whenever a file is found to be unused.
  private long epoch;

  /// How many holds of each epoch are open.
  private final TreeMap<Long, Integer> holds = new TreeMap<>();

  /// The epoch since which each file is unused.
  private final Map<String, Long> unused = new HashMap<>();

  private volatile @Nullable Path lost;

  /// Keeps files from being deleted. It may be closed more than once.
  public interface Hold extends AutoCloseable {
    @Override
    void close();
  }

  /// Creates a handle for the segments of a live file.
  ///
  /// @param live the partition's live file
  public SegmentFiles(Path live, SegmentViews views) {
    String name = live.getFileName().toString().replaceFirst("\\.db$", "");
    directory = live.resolveSibling(name + ".segments");
    aside = live.resolveSibling(name + ".segments.damaged");
    this.views = views;
  }

  /// The name of a file.
  ///
  /// @param instances of a segment; for a run, its rows
  public static String name(long number, long instances, int checksum) {
    return CopiedFile.nameWithChecksum(number + "-" + instances, checksum);
  }

  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  public Path path(String name) {
    return directory.resolve(name);
  }

  public Path directory() {
    return directory;
  }

  /// Whether the directory is there.
  public boolean exist() {
    return Files.exists(directory);
  }

  /// The directory with damaged files and with those whose live file was lost. Need not be there.
  public Path aside() {
    return aside;
  }

  /// The names of the complete files, sorted.
  public List<String> names() throws IOException {
    return entries().stream().filter(SegmentFiles::isName).toList();
  }

  private List<String> entries() throws IOException {
    if (!exist()) return List.of();
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  public void createDirectory() throws IOException {
    if (exist()) return;
    Database.createDirectories(directory);
    Disk.REAL.syncDirectory(requireNonNull(directory.getParent()));
  }

  /// Atomically moves a synced file into the directory under its final name.
  public void publish(Path synced, String name) throws IOException {
    createDirectory();
    Files.move(synced, path(name), StandardCopyOption.ATOMIC_MOVE);
    damagedRuns.remove(name);
    Disk.REAL.syncDirectory(directory);
  }

  /// Hard-links a file into the segment directory of another database, or copies it there.
  public void linkInto(SegmentFiles other, String name) throws IOException {
    other.createDirectory();
    try {
      HardLinks.create(other.path(name), path(name));
    } catch (UnsupportedOperationException | FileSystemException _) {
      Files.copy(path(name), other.path(name));
    }
  }

  // ---- reading

  /// Protects the listed files from deletion until it is closed. Call it before reading the
  /// catalog.
  public synchronized Hold hold() {
    long since = epoch;
    holds.merge(since, 1, Integer::sum);
    var isClosed = new AtomicBoolean();
    return () -> {
      if (!isClosed.getAndSet(true)) release(since);
    };
  }

  private synchronized void release(long since) {
    holds.computeIfPresent(since, (_, count) -> count == 1 ? null : count - 1);
  }

  /// Opens a run, which stays open until its file is deleted or [#reset] is called.
  ///
  /// @throws SegmentLoss if it is missing or damaged
  public synchronized Run run(String name) throws SQLException {
    Run run = runs.get(name);
    if (run != null) return run;
    try {
      run = Run.map(path(name), () -> loseRun(name));
    } catch (NoSuchFileException _) {
      throw loseRun(name);
    } catch (IOException e) {
      throw new SQLException(e.toString(), e);
    } catch (UncheckedSqlException e) {
      throw e.failure();
    }
    runs.put(name, run);
    return run;
  }

  private SegmentLoss loseRun(String name) {
    damagedRuns.add(name);
    lost = path(name);
    return new SegmentLoss(path(name));
  }

  private void closeRun(String name) {
    Run run = runs.remove(name);
    if (run != null) run.close();
  }

  SegmentViews views() {
    return views;
  }

  SegmentRanges ranges(SegmentCatalog catalog, Segment segment) throws SQLException {
    SegmentRanges known = ranges.get(segment.file());
    if (known != null) return known;
    SegmentRanges read = catalog.ranges(segment);
    ranges.put(segment.file(), read);
    return read;
  }

  /// Closes the connections and clears the caches. The live file may be replaced afterwards.
  public void reset() {
    views.close(file -> file.startsWith(directory));
    ranges.clear();
    runs.keySet().forEach(this::closeRun);
    lost = null;
  }

  // ---- damage

  /// Whether a file is there, has the right length, and is not known to be damaged. Reads none of
  /// it.
  public boolean has(String name, long bytes) throws IOException {
    try {
      return Files.size(path(name)) == bytes && !damagedRuns.contains(name);
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /// Reads a whole file, and moves it aside if its checksum is wrong.
  ///
  /// @throws SegmentLoss if it is missing or damaged
  public void verify(String name) throws IOException, SegmentLoss {
    Path file = path(name);
    try {
      if (isIntact(file, name)) return;
      if (runs.containsKey(name)) throw loseRun(name);
      moveAside(name);
    } catch (NoSuchFileException _) {
      // It is missing, which the exception says.
    }
    lost = file;
    throw new SegmentLoss(file);
  }

  public static boolean isIntact(Path file, String name) throws IOException {
    return Objects.equals(CopiedFile.checksumIn(name), checksum(file));
  }

  static int checksum(Path file) throws IOException {
    try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
      in.transferTo(OutputStream.nullOutputStream());
      return (int) in.getChecksum().getValue();
    }
  }

  /// @throws SegmentLoss if any thread has found a lost segment since the last [#reset]
  void requireNoLoss() throws SegmentLoss {
    Path file = lost;
    if (file != null) throw new SegmentLoss(file);
  }

  /// Does nothing if there is no such file.
  synchronized void moveAside(String name) throws IOException {
    damagedRuns.remove(name);
    if (!Files.exists(path(name))) return;
    closeRun(name);
    Database.createDirectories(aside);
    Files.move(path(name), aside.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    LOG.warn(
        "The history segment '{}' is damaged, or its live file was lost. It is moved to '{}', and can be deleted",
        path(name),
        aside);
  }

  // ---- deleting

  /// Notes which files the catalog no longer lists. To be called after its transaction has ended.
  ///
  /// @return those files
  synchronized Set<String> findUnused(Set<String> used) throws IOException {
    var names = new HashSet<>(names());
    names.removeAll(used);
    unused.keySet().retainAll(names);
    for (String name : names) unused.computeIfAbsent(name, _ -> ++epoch);
    return names;
  }

  /// Whether a reader may still need a file that [#findUnused] has found.
  synchronized boolean isHeld(String name) {
    return !holds.isEmpty() && holds.firstKey() < unused.getOrDefault(name, Long.MAX_VALUE);
  }

  void delete(String name) throws IOException {
    views.close(path(name)::equals);
    ranges.remove(name);
    closeRun(name);
    Files.deleteIfExists(path(name));
  }

  /// Deletes the files that a crash has left half written.
  void deleteUnfinished() throws IOException {
    for (String name : entries()) if (!isName(name)) Files.deleteIfExists(path(name));
  }

  /// Deletes both directories. The writer must be stopped.
  public void deleteAll() throws IOException {
    reset();
    for (Path each : List.of(directory, aside)) {
      if (!Files.exists(each)) continue;
      try (Stream<Path> files = Files.list(each)) {
        for (Path file : files.toList()) Files.deleteIfExists(file);
      }
      Files.delete(each);
    }
  }
}
