package io.skep.adapter.history.store;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.adapter.history.store.segment.SegmentViews;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConfig.SynchronousMode;
import org.sqlite.SQLiteOpenMode;

/// The live SQLite file of a partition's history, with access to its segments. It opens connections
/// with the right settings, and moves or deletes the files. One connection writes, while others
/// read concurrently.
public final class Database {
  /// Larger pages than usual: rows are written in the order of their numbers, and many fit.
  private static final int PAGE_BYTES = 16_384;

  private static final int WRITER_CACHE_KB = 1_024;
  private static final int READER_CACHE_KB = 2_048;

  private static final int SEGMENT_PAGE_BYTES = 4_096;

  private static final int SEGMENT_CACHE_KB = 512;

  /// The size of the write-ahead log, in pages, that triggers an SQLite checkpoint. A checkpoint
  /// takes two syncs, which delay the syncs of the partitions' logs.
  private static final int LOG_PAGES = 128;

  private static final int BUSY_MS = 10_000;
  private static final long FULL_BYTES = 1 << 20;
  private static final String DAMAGED = ".damaged";
  private static final List<String> ENDINGS = List.of("", "-wal", "-shm", "-journal");

  private final Path file;
  private final SegmentFiles segments;
  private volatile @Nullable Snapshot snapshot;

  /// Creates a handle for a database.
  ///
  /// @param file the live file, which need not exist
  public Database(Path file) {
    this(file, new SegmentViews());
  }

  /// Creates a handle that shares segment connections with other databases. All readers and the
  /// writer of a file's segments must use the same object.
  public Database(Path file, SegmentViews views) {
    this.file = file;
    segments = new SegmentFiles(file, views);
  }

  public SegmentFiles segments() {
    return segments;
  }

  /// What the writer has published last, `null` while there is no writer.
  public @Nullable Snapshot snapshot() {
    return snapshot;
  }

  /// For the writer, which publishes `null` when it stops.
  public void publish(@Nullable Snapshot next) {
    snapshot = next;
  }

  public Path file() {
    return file;
  }

  public boolean exists() {
    return Files.exists(file);
  }

  /// Opens the only connection that writes. Creates a missing file with owner-only permissions.
  public Connection openForWriting() throws SQLException, IOException {
    prepareFile();
    var config = new SQLiteConfig();
    // The partition's log is the source of truth: rows lost in a power failure are indexed again.
    config.setSynchronous(SynchronousMode.NORMAL);
    config.setCacheSize(-WRITER_CACHE_KB);
    config.setBusyTimeout(BUSY_MS);
    config.setPragma(SQLiteConfig.Pragma.JOURNAL_SIZE_LIMIT, "67108864");
    // Else the driver runs a query of its own after each insertion.
    config.setGetGeneratedKeys(false);
    // The driver already serializes access. SQLite would lock again for each value.
    config.setOpenMode(SQLiteOpenMode.NOMUTEX);
    Connection connection = config.createConnection("jdbc:sqlite:" + file);
    try (Statement statement = connection.createStatement()) {
      // The order matters: the first write fixes the page size.
      statement.execute("PRAGMA page_size = " + PAGE_BYTES);
      statement.execute("PRAGMA auto_vacuum = INCREMENTAL");
      statement.execute("PRAGMA secure_delete = ON");
      statement.execute("PRAGMA journal_mode = WAL");
      statement.execute("PRAGMA wal_autocheckpoint = " + LOG_PAGES);
      new TableChecksums(connection).track();
    }
    return connection;
  }

  /// Opens a connection that changes nothing, but may roll back what a crash has left.
  public Connection openForInspecting() throws SQLException, IOException {
    prepareFile();
    var config = new SQLiteConfig();
    config.setBusyTimeout(BUSY_MS);
    return config.createConnection("jdbc:sqlite:" + file);
  }

  /// Opens a connection that cannot change anything.
  public Connection openForReading() throws SQLException {
    var config = new SQLiteConfig();
    config.setReadOnly(true);
    config.setOpenMode(SQLiteOpenMode.READONLY);
    config.setCacheSize(-READER_CACHE_KB);
    config.setBusyTimeout(BUSY_MS);
    return config.createConnection("jdbc:sqlite:" + file);
  }

  /// Opens a new file that is deleted after a failure, and so needs no journal.
  public Connection openForBuilding() throws SQLException, IOException {
    prepareFile();
    var config = new SQLiteConfig();
    config.setPageSize(SEGMENT_PAGE_BYTES);
    config.setJournalMode(SQLiteConfig.JournalMode.OFF);
    config.setSynchronous(SynchronousMode.OFF);
    config.setCacheSize(-WRITER_CACHE_KB);
    config.setBusyTimeout(BUSY_MS);
    config.setGetGeneratedKeys(false);
    config.setOpenMode(SQLiteOpenMode.OPEN_URI);
    return config.createConnection("jdbc:sqlite:" + file);
  }

  /// Opens a segment as an immutable file, so SQLite needs no locks.
  public static Connection openSegment(Path segment) throws SQLException {
    var config = new SQLiteConfig();
    config.setReadOnly(true);
    config.setOpenMode(SQLiteOpenMode.OPEN_URI);
    config.setCacheSize(-SEGMENT_CACHE_KB);
    config.setGetGeneratedKeys(false);
    return config.createConnection("jdbc:sqlite:" + segment.toUri() + "?immutable=1");
  }

  /// As [#openForReading], for a caller that may be the first to use SQLite in this process.
  public Connection openAlone() throws SQLException, IOException {
    NativeLibrary.load(directory());
    return openForReading();
  }

  /// The directory of the files.
  public Path directory() {
    return requireNonNull(file.getParent());
  }

  /// Loads SQLite, and creates a missing file with owner-only permissions. SQLite gives its
  /// auxiliary files the same permissions.
  public void prepareFile() throws IOException {
    createDirectories(directory());
    NativeLibrary.load(directory());
    if (!Files.exists(file)) Files.createFile(file, ownerOnly("rw-------"));
  }

  public static void createDirectories(Path directory) throws IOException {
    Files.createDirectories(directory, ownerOnly("rwx------"));
  }

  private static FileAttribute<?>[] ownerOnly(String permissions) {
    if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix"))
      return new FileAttribute<?>[0];
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
    };
  }

  /// The schema version of a database, or 0 if it has no tables.
  public static int version(Connection connection) throws SQLException {
    return (int) Statements.number(connection, "PRAGMA user_version");
  }

  /// Returns the database whose file name is this one's plus a suffix.
  public Database sibling(String ending) {
    return new Database(Path.of(file + ending));
  }

  /// Whether the disk is almost full. SQLite sometimes reports that as a generic I/O error.
  public boolean isDiskFull() {
    try {
      return Files.getFileStore(file.getParent()).getUsableSpace() < FULL_BYTES;
    } catch (IOException e) {
      return false;
    }
  }

  /// Renames the live file as damaged, replacing an earlier damaged file. The writer must be
  /// stopped.
  ///
  /// @return the moved database
  public Database moveAside() throws IOException {
    Database aside = sibling(DAMAGED);
    aside.delete();
    for (String end : ENDINGS) {
      Path part = Path.of(file + end);
      if (Files.exists(part)) Files.move(part, Path.of(aside.file + end));
    }
    return aside;
  }

  /// Deletes the live file. The writer must be stopped.
  public void delete() throws IOException {
    for (String end : ENDINGS) Files.deleteIfExists(Path.of(file + end));
  }

  /// The database that [#moveAside] has left, which need not exist.
  public Database damaged() {
    return sibling(DAMAGED);
  }

  /// The existing paths among the live file, the segment directory, and the damaged files.
  public List<Path> paths() {
    return Stream.of(file, segments.directory(), damaged().file, segments.aside())
        .filter(Files::exists)
        .toList();
  }

  /// Deletes the live file, the segments, and what was moved aside.
  public void deleteWithDamaged() throws IOException {
    segments.deleteAll();
    sibling(DAMAGED).delete();
    delete();
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
