package io.skep.adapter.history.store.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.search.RandomFiles;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.copy.DatabaseCopies;
import io.skep.adapter.history.store.copy.FileHeader;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class SegmentFilesTest {
  @TempDir private Path directory;
  private Database database;
  private Connection live;
  private SegmentCatalog catalog;

  /// A segment with the instance 7, which ended at 100.
  @BeforeEach
  void closeOne() throws Exception {
    database = new Database(directory.resolve("partition-1.db"));
    live = database.openForWriting();
    EarlierRelease.createTables(live);
    Statements.execute(
        live,
        "INSERT INTO process_instance(id, state, endDate) VALUES(7, %d, 100)"
            .formatted(ProcessInstanceState.COMPLETED.number()));
    catalog = new SegmentCatalog(live);
    EarlierRelease.closeSegment(database, 1, 101, Segment.ALL);
  }

  @AfterEach
  void close() throws SQLException {
    database.segments().reset();
    live.close();
  }

  private Segment segment() throws SQLException {
    return catalog.all().getFirst();
  }

  private Path file() throws SQLException {
    return database.segments().path(segment().file());
  }

  @Test
  void shouldSkipASegmentByItsKeysTimesAndStates() throws SQLException {
    SegmentRanges ranges = catalog.ranges(segment());
    Predicate<Condition> mayMatch =
        condition -> ranges.mayMatch(Entity.PROCESS_INSTANCE, condition);

    assertEquals(List.of(7L), ranges.within(Entity.PROCESS_INSTANCE, List.of(7L, 8L)));
    assertTrue(
        mayMatch.test(Condition.compare(ProcessInstanceFields.END_DATE, Operator.GREATER, 99L)));
    assertFalse(
        mayMatch.test(Condition.compare(ProcessInstanceFields.END_DATE, Operator.GREATER, 100L)));
    SegmentRanges ofStates =
        SegmentRanges.parse(
            "process_instance.id 7 7 false 0\nprocess_instance.state 1 1 false 2\n");
    assertFalse(
        ofStates.mayMatch(
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE)));
    assertFalse(ranges.mayMatch(Entity.JOB, Condition.ALWAYS));
  }

  @Test
  void shouldFindDamageThatNoSearchMeets() throws Exception {
    // given
    byte[] bytes = Files.readAllBytes(file());
    bytes[bytes.length - 1] ^= 1;
    Files.write(file(), bytes);
    assertEquals(List.of(), LostSegments.find(live, database.segments()));

    // when
    assertThrows(SegmentLoss.class, () -> LostSegments.verifyIfListed(database, segment().file()));

    // then
    assertEquals(List.of(segment().file()), LostSegments.find(live, database.segments()));
  }

  @Test
  void shouldReadASegmentThatLacksTheColumnsAndTablesOfALaterRelease() throws Exception {
    try (Connection old = new Database(file()).openForInspecting()) {
      Statements.execute(old, "ALTER TABLE process_instance DROP COLUMN traceId");
      Statements.execute(old, "DROP TABLE timer");
      Statements.execute(old, "PRAGMA application_id = 1");
    }

    var searcher = new Searcher(live, database);
    Search untraced =
        RandomFiles.all(Entity.PROCESS_INSTANCE).with(ProcessInstanceFields.TRACE_ID.exists(false));

    assertEquals(List.of(7L), searcher.search(untraced).hits().stream().map(Hit::id).toList());
    new Segments(live, database.segments())
        .readRows(segment(), rows -> assertNull(rows.find(Entity.TIMER, 7)));
  }

  @Test
  void shouldKeepFewConnectionsOpen() throws Exception {
    var views = new SegmentViews();
    var taken = new ArrayList<SegmentViews.View>();
    for (int i = 0; i < SegmentViews.MOST_IDLE + 3; i++) taken.add(views.take(file()));

    taken.forEach(views::giveBack);

    for (int i = 0; i < taken.size(); i++)
      assertEquals(i < 3, taken.get(i).connection().isClosed());
    views.close(_ -> true);
  }

  @Test
  void shouldRefuseACopyWithAnInvalidNameOrADamagedSegment() throws Exception {
    var copies =
        new DatabaseCopies(new Database(directory.resolve("other/partition-1.db")), () -> 0);
    assertThrows(
        IOException.class,
        () -> copies.receive(0, new FileHeader("../partition-2.db", 3).toBytes()));

    byte[] header = new FileHeader(segment().file(), 3).toBytes();
    copies.receive(0, header);
    var thrown = assertThrows(IOException.class, () -> copies.receive(header.length, new byte[3]));

    assertTrue(thrown.getMessage().contains("has arrived damaged"), thrown::getMessage);
    assertFalse(copies.hasIncoming());
  }
}
