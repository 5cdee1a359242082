package io.skep.adapter.history.store.copy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.store.Database;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseCopiesTest {
  private static final int ALL = 1 << 24;

  @TempDir private Path directory;
  private Database database;
  private DatabaseCopies copies;
  private long nowNanos;

  @BeforeEach
  void create() throws Exception {
    database = new Database(directory.resolve("partition-1.db"));
    copies = new DatabaseCopies(database, () -> nowNanos);
    addTable("first");
  }

  private void addTable(String name) throws IOException, SQLException {
    try (Connection connection = database.openForWriting();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE " + name + " (a)");
      if (!connection.getAutoCommit()) connection.commit();
    }
  }

  private void pass(int minutes) {
    nowNanos += Duration.ofMinutes(minutes).toNanos();
  }

  @Test
  void shouldRepeatPiecesOfTheSameCopyAfterTheDatabaseHasChanged() throws Exception {
    byte[] whole = copies.read(new CopyHistory(1, 1, 0), 0, ALL);
    addTable("second");

    assertArrayEquals(whole, copies.read(new CopyHistory(1, 1, 0), 0, ALL));
    assertTrue(copies.read(new CopyHistory(1, 2, 0), 0, ALL).length > whole.length);
    assertEquals(0, copies.read(new CopyHistory(1, 1, whole.length), 0, ALL).length);
    assertEquals(
        0,
        copies.read(new CopyHistory(1, 1, whole.length), 0, ALL).length,
        "the end can be repeated");
    assertThrows(IOException.class, () -> copies.read(new CopyHistory(1, 1, 0), 0, ALL));
  }

  @Test
  void shouldKeepAnInterruptedCopyForFiveMinutes() throws Exception {
    copies.read(new CopyHistory(1, 1, 0), 7, 100);

    pass(4);
    assertTrue(copies.deleteAbandoned());
    assertEquals(100, copies.read(new CopyHistory(1, 1, 100), 0, 100).length);
    assertTrue(copies.hasOutgoingBefore(8));
    assertFalse(copies.hasOutgoingBefore(7));

    pass(5);
    assertFalse(copies.deleteAbandoned());
    assertFalse(copies.hasOutgoingBefore(8));
    assertFalse(Files.exists(directory.resolve("partition-1.db.copy-1")));
    assertThrows(IOException.class, () -> copies.read(new CopyHistory(1, 1, 200), 0, 100));
  }

  @Test
  void shouldReplaceIdleCopiesWithANewOne() throws Exception {
    for (int id = 1; id <= 4; id++) copies.read(new CopyHistory(1, id, 0), 0, 100);
    assertThrows(IOException.class, () -> copies.read(new CopyHistory(1, 5, 0), 0, 100));

    pass(1);
    copies.read(new CopyHistory(1, 1, 100), 0, 100);

    assertEquals(100, copies.read(new CopyHistory(1, 5, 0), 0, 100).length);
    assertEquals(100, copies.read(new CopyHistory(1, 1, 200), 0, 100).length);
    assertThrows(IOException.class, () -> copies.read(new CopyHistory(1, 2, 100), 0, 100));
  }

  @Test
  void shouldNotInstallACopyThatEndsEarly() throws Exception {
    byte[] before = Files.readAllBytes(database.file());
    copies.receive(0, copies.read(new CopyHistory(1, 1, 0), 0, 16_384));

    var thrown = assertThrows(IOException.class, () -> copies.receive(16_384, new byte[0]));

    assertEquals("the copy is incomplete: it ends after 16384 bytes", thrown.getMessage());
    assertFalse(copies.hasIncoming());
    assertArrayEquals(before, Files.readAllBytes(database.file()));
  }
}
