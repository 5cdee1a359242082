package io.skep.adapter.export.stream;

import static java.util.Objects.requireNonNull;

import io.skep.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The files that hold the records of one partition until they are exported. One thread writes, and
/// any thread may read.
///
/// Only [#sync] syncs them. After a crash, the log is replayed from its last checkpoint, up to
/// which everything was synced, and regenerates the lost records.
public final class RecordFiles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RecordFiles.class);

  /// The size in bytes at which the next file begins.
  private final long segmentBytes;

  private final Path directory;
  private final ConcurrentSkipListMap<Long, Segment> segments = new ConcurrentSkipListMap<>();
  private final Frames frames = new Frames();

  /// The files that are open and may have unsynced writes, newest last.
  private final List<Open> unsynced = new ArrayList<>();

  private record Open(Segment segment, FileChannel channel) {}

  private @Nullable Segment newest;
  private boolean isDirectorySynced = true;

  /// The position of the last appended record or mark, whether or not it has been written.
  private long last;

  /// The position of the last appended record, ignoring marks.
  private long appended;

  private volatile long lastRecord;

  /// The position up to which records were deleted although an exporter may have needed them.
  private volatile long droppedUpTo = -1;

  private boolean wasTruncated;
  private volatile Runnable onDamage = () -> {};

  /// The first position of the file that [#verifyNext] has read last.
  private long verified;

  private RecordFiles(Path directory, long segmentBytes) {
    this.directory = directory;
    this.segmentBytes = segmentBytes;
  }

  /// Opens the files in a directory, and truncates a torn end.
  public static RecordFiles open(Path directory, long segmentBytes) throws IOException {
    Files.createDirectories(directory, ownerOnly("rwx------"));
    var files = new RecordFiles(directory, segmentBytes);
    files.recover();
    return files;
  }

  /// Returns the attributes for creating a file or directory with owner-only POSIX permissions.
  public static FileAttribute<?>[] ownerOnly(String permissions) {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  private void recover() throws IOException {
    try (var unfinished = Files.newDirectoryStream(directory, "*" + Segment.SUFFIX + ".tmp")) {
      for (Path file : unfinished) Files.delete(file);
    }
    List<Path> found;
    try (var files = Files.list(directory)) {
      found = files.filter(file -> file.toString().endsWith(Segment.SUFFIX)).sorted().toList();
    }
    boolean torn = false;
    for (Path file : found) {
      SegmentScan scan = SegmentScan.of(file);
      // Files after a torn end are regenerated too. A header may name an earlier position than
      // `last` if missing records were inserted after it was written.
      torn |= newest != null && scan.before() > last;
      if (torn || scan.position() < 0) {
        torn = true;
        Files.delete(file);
        continue;
      }
      torn = scan.length() < Files.size(file);
      if (torn) {
        LOG.info("{} was truncated from {} to {} bytes", file, Files.size(file), scan.length());
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
          channel.truncate(scan.length());
        }
      }
      String name = file.getFileName().toString();
      long first = Long.parseLong(name.substring(0, name.length() - Segment.SUFFIX.length()));
      newest = new Segment(file, first, scan.length());
      segments.put(first, newest);
      last = scan.position();
      appended = Math.max(appended, scan.lastRecord());
      lastRecord = appended;
    }
    wasTruncated = torn;
    if (newest != null)
      unsynced.add(new Open(newest, FileChannel.open(newest.file, StandardOpenOption.WRITE)));
  }

  /// Whether [#open] has dropped a torn or damaged end.
  public boolean wasTruncated() {
    return wasTruncated;
  }

  /// The position of the last record or mark, or 0 if there is none.
  public long last() {
    return last;
  }

  /// The position of the last record that can be read, 0 if there is none. From any thread.
  public long lastRecord() {
    return lastRecord;
  }

  /// Appends a record to a block. It becomes readable after [#write].
  public void append(StoredRecord record) throws IOException {
    if (frames.bytes() == 0 && isFull()) begin(record.position());
    frames.appendToBlock(record);
    last = record.position();
    appended = last;
  }

  /// Appends a mark, which states that there are no further records up to this position.
  public void mark(long position) throws IOException {
    if (position <= last) return;
    if (frames.bytes() == 0 && isFull()) begin(last + 1);
    frames.appendMark(position);
    last = position;
  }

  /// Starts a new file at a position, so that missing records can be inserted before it.
  public void leaveGap(long position) throws IOException {
    write();
    sync();
    begin(position);
  }

  /// Whether a directory has a file that begins before a position.
  public static boolean hasAnyBefore(Path directory, long position) throws IOException {
    if (!Files.isDirectory(directory)) return false;
    String first = Segment.name(position);
    try (var files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .anyMatch(name -> name.contains(Segment.SUFFIX) && name.compareTo(first) < 0);
    }
  }

  /// Stores fetched records in a gap. May be called from any thread.
  ///
  /// @param before the position after which the gap began
  public void insert(long before, RecordTransfer shipment) throws IOException {
    if (shipment.isEmpty()) return;
    long first = shipment.firstPosition();
    Path file = directory.resolve(Segment.name(first));
    Path unfinished = directory.resolve(file.getFileName() + ".tmp");
    ByteBuffer frames = shipment.wholeFrames();
    long length = Segment.HEADER_BYTES + (long) frames.remaining();
    try (var channel = create(unfinished)) {
      write(channel, Segment.header(before), 0);
      write(channel, frames, Segment.HEADER_BYTES);
      channel.force(true);
    }
    Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
    Disk.REAL.syncDirectory(directory);
    segments.put(first, new Segment(file, first, length));
  }

  static FileChannel create(Path file) throws IOException {
    return FileChannel.open(
        file,
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING),
        ownerOnly("rw-------"));
  }

  /// The number of bytes that are appended but not written.
  public int waitingBytes() {
    return frames.bytes();
  }

  private boolean isFull() {
    return newest == null || newest.length >= segmentBytes;
  }

  private void begin(long position) throws IOException {
    closeDeleted();
    Path file = directory.resolve(Segment.name(position));
    FileChannel channel = create(file);
    try {
      write(channel, Segment.header(last), 0);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    isDirectorySynced = false;
    newest = new Segment(file, position, Segment.HEADER_BYTES);
    unsynced.add(new Open(newest, channel));
    segments.put(position, newest);
  }

  /// Closes deleted files, which keep their memory and disk space and are written back while open.
  private void closeDeleted() throws IOException {
    while (unsynced.size() > 1 && unsynced.getFirst().segment.isDeleted) {
      // Sync the deletion: after a power failure the file would reappear torn, and recovery would
      // delete all later files.
      isDirectorySynced = false;
      unsynced.removeFirst().channel.close();
    }
  }

  /// Writes the appended records to the operating system, so that readers see them. It can be
  /// retried after a failure.
  @SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes.
  public void write() throws IOException {
    if (frames.bytes() == 0) return;
    write(unsynced.getLast().channel, frames.written(), requireNonNull(newest).length);
    newest.length += frames.bytes();
    frames.clear();
    lastRecord = appended;
  }

  private static void write(FileChannel channel, ByteBuffer bytes, long at) throws IOException {
    for (long offset = at; bytes.hasRemaining(); ) offset += channel.write(bytes, offset);
  }

  /// Waits until all that has been written is on disk.
  public void sync() throws IOException {
    closeDeleted();
    for (Open open : unsynced) open.channel.force(false);
    while (unsynced.size() > 1) unsynced.removeFirst().channel.close();
    if (isDirectorySynced) return;
    Disk.REAL.syncDirectory(directory);
    Disk.REAL.syncDirectory(requireNonNull(directory.getParent()));
    isDirectorySynced = true;
  }

  /// Deletes the files that have no records after this position. May be called from any thread.
  public void deleteUpTo(long position) {
    for (Segment segment : segments.values()) {
      Map.Entry<Long, Segment> next = segments.higherEntry(segment.firstPosition);
      if (next == null || next.getKey() > position + 1) return;
      delete(segment);
    }
  }

  /// Deletes the oldest files until the total size is at most `bytes`. The newest file stays.
  ///
  /// @return the position up to which records were deleted, or -1 if none were
  public long deleteDownTo(long bytes) {
    long from = -1;
    while (segments.size() > 1 && bytes() > bytes) {
      Segment oldest = segments.firstEntry().getValue();
      from = segments.higherKey(oldest.firstPosition) - 1;
      droppedUpTo = from;
      delete(oldest);
    }
    return from;
  }

  private synchronized void delete(Segment segment) {
    if (segments.remove(segment.firstPosition) == null) return;
    try {
      Files.deleteIfExists(segment.file);
      segment.isDeleted = true;
    } catch (IOException e) {
      LOG.warn("Could not delete '{}': {}", segment.file, e.toString());
    }
  }

  /// Copies the written records as files that [#open] accepts. May be called from any thread.
  ///
  /// @param upTo the last position that may be in the copy
  /// @param to an existing directory
  /// @throws IOException also if a file is damaged
  public void copy(long upTo, Path to) throws IOException {
    var copies = new ArrayList<Path>();
    for (Segment segment : segments.values()) {
      if (segment.firstPosition > upTo) return;
      try {
        SegmentScan scan = scan(segment, upTo);
        if (scan == null)
          throw new IOException(
              "Expected records in '%s', but it is damaged".formatted(segment.file));
        if (scan.position() < 0 && !scan.rest().hasRemaining()) continue;
        copy(segment.file, scan, to);
        copies.add(to.resolve(segment.file.getFileName()));
      } catch (NoSuchFileException _) {
        // No exporter needs this file or earlier ones. Without it, the copy would look torn.
        for (Path copied : copies) Files.delete(copied);
        copies.clear();
      }
    }
  }

  private static void copy(Path file, SegmentScan scan, Path to) throws IOException {
    try (var out = create(to.resolve(file.getFileName()))) {
      copy(file, scan.length(), out);
      write(out, scan.rest(), scan.length());
    }
  }

  /// Appends the first bytes of a file to a channel.
  static void copy(Path file, long length, FileChannel out) throws IOException {
    try (var in = FileChannel.open(file, StandardOpenOption.READ)) {
      for (long at = 0; at < length; ) at += in.transferTo(at, length - at, out);
    }
  }

  // ---- damage

  /// Returns `null` if the file is damaged before that position.
  private @Nullable SegmentScan scan(Segment segment, long upTo) throws IOException {
    long written = segment.length;
    SegmentScan scan = SegmentScan.of(segment.file, upTo);
    if (scan.isStopped() || scan.length() >= written) return scan;
    noteDamage(segment);
    return null;
  }

  /// Verifies one file, and the next one with each call. For one thread.
  public void verifyNext() throws IOException {
    Map.Entry<Long, Segment> next = segments.higherEntry(verified);
    if (next == null) next = segments.firstEntry();
    if (next == null) return;
    verified = next.getKey();
    try {
      scan(next.getValue(), Long.MAX_VALUE);
    } catch (NoSuchFileException _) {
      // It was exported meanwhile.
    }
  }

  /// Has an action run on the thread that first finds a file damaged.
  public void onDamage(Runnable action) {
    onDamage = action;
  }

  void noteDamage(Segment segment) {
    if (segment.isDamaged || segments.get(segment.firstPosition) != segment) return;
    segment.isDamaged = true;
    LOG.error(
        "The record file '{}' is damaged. It is repaired as soon as another replica provides its records. Without one, restart the broker to skip the records from the damage to the last checkpoint",
        segment.file);
    onDamage.run();
  }

  public boolean hasDamage() {
    return segments.values().stream().anyMatch(segment -> segment.isDamaged);
  }

  /// Starts a new file if the newest one is damaged, so that it can be repaired.
  public void leaveDamaged() throws IOException {
    if (newest != null && newest.isDamaged && last >= newest.firstPosition) leaveGap(last + 1);
  }

  /// The files that are known to be damaged, except for the newest.
  public List<DamagedFile> damaged() {
    var damaged = new ArrayList<DamagedFile>();
    for (Segment segment : segments.values()) {
      Segment next = after(segment);
      if (segment.isDamaged && next != null)
        damaged.add(new DamagedFile(this, segment, next.firstPosition - 1));
    }
    return damaged;
  }

  /// Returns `null` unless the file was replaced, and so has another length.
  synchronized @Nullable Segment replacementOf(Segment segment) {
    Segment current = segments.get(segment.firstPosition);
    return current == segment ? null : current;
  }

  /// Puts a synced file in the place of another, unless that was deleted.
  synchronized boolean replace(Segment damaged, Path repaired, long length) throws IOException {
    if (segments.get(damaged.firstPosition) != damaged) return false;
    Files.move(repaired, damaged.file, StandardCopyOption.ATOMIC_MOVE);
    segments.put(damaged.firstPosition, new Segment(damaged.file, damaged.firstPosition, length));
    Disk.REAL.syncDirectory(directory);
    return true;
  }

  /// How many files are open for writing.
  int openCount() {
    return unsynced.size();
  }

  /// See [#deleteDownTo].
  long droppedUpTo() {
    return droppedUpTo;
  }

  public long bytes() {
    long sum = 0;
    for (Segment segment : segments.values()) sum += segment.length;
    return sum;
  }

  /// The file that holds the record after a position, or else the first file; `null` if there are
  /// no files.
  @Nullable Segment holding(long position) {
    Map.Entry<Long, Segment> found = segments.floorEntry(position + 1);
    if (found == null) found = segments.firstEntry();
    return found == null ? null : found.getValue();
  }

  @Nullable Segment after(Segment segment) {
    Map.Entry<Long, Segment> next = segments.higherEntry(segment.firstPosition);
    return next == null ? null : next.getValue();
  }

  @Override
  public void close() {
    for (Open open : unsynced) {
      try {
        open.channel.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    unsynced.clear();
  }
}
