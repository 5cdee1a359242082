package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.pack.PackedSegmentFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.sqlite.ProgressHandler;

/// Writes the file of a packed segment, from the live file and the segment's former file. The bytes
/// depend on the blocks alone, so replicas with the same blocks get the same file.
final class SegmentBuilder {
  /// The SQLite instructions between two tests for cancellation.
  private static final int STEPS = 10_000;

  private final Database database;
  private final Segment segment;
  private final BooleanSupplier isWanted;

  /// A file that is complete and synced.
  ///
  /// @param path the temporary location, until the file is renamed to `name`
  record Built(Path path, String name, long bytes, PackedSegmentFile blocks) {}

  SegmentBuilder(Database database, Segment segment, BooleanSupplier isWanted) {
    this.database = database;
    this.segment = segment;
    this.isWanted = isWanted;
  }

  /// Builds the file, and leaves none behind on failure.
  ///
  /// @throws SegmentLoss if the former file is damaged
  Built build() throws SQLException, IOException {
    SegmentFiles files = database.segments();
    // A new checksum would conceal damage. This check also keeps SQLite from blaming the live file.
    if (segment.isWritten()) files.verify(segment.file());
    files.createDirectory();
    var target = new Database(files.path(segment.number() + ".unfinished"));
    try {
      target.delete();
      return build(target);
    } catch (SQLException | IOException | RuntimeException e) {
      target.delete();
      throw e;
    }
  }

  private Built build(Database target) throws SQLException, IOException {
    PackedSegmentFile blocks;
    try (Connection connection = target.openForBuilding()) {
      ProgressHandler.setHandler(
          connection,
          STEPS,
          new ProgressHandler() {
            @Override
            protected int progress() {
              return isWanted.getAsBoolean() ? 0 : 1;
            }
          });
      blocks = copyBlocks(connection);
    }
    if (segment.isWritten()) database.segments().verify(segment.file());
    DatabaseDamage.check(database, isWanted);
    Path file = target.file();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    String name =
        SegmentFiles.name(
            segment.number(), blocks.instancesWithout(Set.of()), SegmentFiles.checksum(file));
    return new Built(file, name, Files.size(file), blocks);
  }

  private PackedSegmentFile copyBlocks(Connection connection) throws SQLException {
    attach(connection, database.file(), "live");
    if (segment.isWritten()) attach(connection, database.segments().path(segment.file()), "source");
    return PackedSegmentFile.write(connection, segment);
  }

  private static void attach(Connection connection, Path file, String name) throws SQLException {
    Statements.update(
        connection, new Sql().add("ATTACH ").bind(file.toUri() + "?mode=ro").add(" AS " + name));
  }
}
