package io.skep.adapter.history;

import io.skep.adapter.history.retention.RunningItems;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Progress;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A history whose items a test writes itself, without events.
public final class StoreFixture implements AutoCloseable {
  public final Batch batch = new Batch();
  public final Database database;
  public final Connection connection;
  private final List<Connection> readers = new ArrayList<>();
  private StoreWriter writer;
  private long position;

  public StoreFixture(Path file) throws SQLException, IOException {
    database = new Database(file);
    connection = database.openForWriting();
    writer = new StoreWriter(database, connection, batch, false);
    position = Progress.POSITION.read(connection);
  }

  /// Lets searches see the batch, without a write if it needs none.
  public void show() throws SQLException {
    if (!writer.show(++position, position)) write();
  }

  public void write() throws SQLException {
    writer.write(++position, position, () -> {});
  }

  /// Does one step of the background work after a write.
  public void tidy() throws SQLException {
    write();
    writer.tidy(true, () -> {});
  }

  /// Does all background work.
  public void settle() throws SQLException {
    write();
    Await.within(Duration.ofMinutes(2))
        .every(1)
        .until(
            "the last step",
            () ->
                !writer.tidy(true, () -> {})
                    && !writer.conversion().isDue()
                    && !writer.isMerging());
  }

  /// Stores the batch in one of the ways that a writer does.
  public void store(SplittableRandom random) throws SQLException {
    switch (random.nextInt(8)) {
      case 0 -> write();
      case 1, 2 -> tidy();
      case 3 -> {
        write();
        restart();
      }
      default -> show();
    }
  }

  /// Continues from the files, without what was not written.
  public void restart() throws SQLException {
    writer.close();
    database.segments().reset();
    batch.clear();
    writer = new StoreWriter(database, connection, batch, false);
  }

  /// As after a gap.
  public void removeRunningItems() throws SQLException {
    write();
    writer.write(
        ++position, position, () -> new RunningItems(connection, writer.runs()).removeAll());
  }

  public Contents contents() {
    return writer.contents();
  }

  /// A further connection, which is closed with the fixture.
  public Connection reader() throws SQLException {
    readers.add(database.openForReading());
    return readers.getLast();
  }

  @Override
  public void close() throws SQLException {
    for (Connection reader : readers) reader.close();
    try (connection) {
      writer.close();
    }
    database.segments().reset();
  }
}
