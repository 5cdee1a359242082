package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.all;
import static io.skep.adapter.history.SegmentedFixture.number;
import static io.skep.adapter.history.SegmentedFixture.search;
import static io.skep.adapter.history.SegmentedFixture.withoutLogic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.search.RandomSearch;
import io.skep.adapter.history.search.RowOracle;
import io.skep.adapter.history.search.SearchModel;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.Seeds;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.OpenProfile;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.RandomClient;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.SequenceFlowFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.Use;
import io.skep.domain.view.value.ProcessInstanceState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The histories of generated processes give the same answers as runs, as blocks, and as the rows
/// of an earlier release: to its SQL, and at each step of their conversion.
@Timeout(600)
@Tag("slow")
class PackedProcessesTest {
  private static final List<Entity> ENTITIES =
      Stream.of(Entity.values()).filter(entity -> !entity.isEverywhere()).toList();

  /// Each turn is given a window of its own, so a family is packed directly after its end.
  private static final long WINDOW = 1 << 14;

  @TempDir private Path directory;
  private long packed;

  @Test
  void shouldAnswerLikeRowsWhereverTransactionsEnd() {
    Seeds.of(
        Integer.getInteger("seeds", 6),
        random -> {
          // given
          List<Turn> log = run(random);
          Path folder = Files.createTempDirectory(directory, "run");
          long end = log.getLast().position();

          // when
          LocalHistory rows =
              index(folder.resolve("rows"), log, SegmentedFixture.ROWS_LOGIC, () -> false);
          LocalHistory buffered =
              index(folder.resolve("buffered"), log, Engine.LOGIC_VERSION, () -> false);
          LocalHistory written =
              index(
                  folder.resolve("written"),
                  log,
                  Engine.LOGIC_VERSION,
                  () -> random.nextInt(3) == 0);

          // then
          try {
            assertTrue(
                Stream.of(rows, buffered, written).allMatch(history -> history.secure(1, end)));
            Database ofRows =
                EarlierRelease.copy(rows.database(1), folder.resolve("old/partition-1.db"));
            Database converted =
                EarlierRelease.copy(rows.database(1), folder.resolve("new/partition-1.db"));
            try (Connection connection = ofRows.openForReading()) {
              var oracle = new RowOracle(connection);
              var draw = new RandomSearch(random, true);
              for (LocalHistory history : List.of(rows, buffered, written))
                compare(draw, oracle, history.database(1), 30);
              convert(draw, oracle, converted, log);
            }
            assertEquals(blocks(buffered), blocks(written));
            packed += number(buffered.database(1), "SELECT sum(instances) FROM block");
          } finally {
            Stream.of(rows, buffered, written).forEach(LocalHistory::stop);
          }
        });
    assertTrue(packed > 0, "no instance was packed");
  }

  private static List<Turn> run(SplittableRandom random) {
    var log = new ArrayList<Turn>();
    var partitions = new Partitions(1 + random.nextInt(2));
    EngineFixture own = partitions.get(1);
    own.onStep(
        step ->
            log.add(
                new Turn(
                    (log.size() + 1) * WINDOW + WINDOW - 1,
                    own.engine().nowMs(),
                    step.logicVersion(),
                    List.copyOf(step.events()),
                    List.copyOf(step.causes()),
                    null,
                    null)));
    var ids = List.of("one", OpenProfile.CALLED);
    for (String id : ids) {
      long model = random.nextLong();
      // Migrations need two versions.
      for (int version = 0; version < 2; version++)
        partitions.deploy(ModelGenerator.open(id, new SplittableRandom(model)));
    }
    if (random.nextBoolean()) own.limitFollowUps(1 + random.nextInt(20));
    var client = new RandomClient(random, partitions, 1, ids);
    client.changesInstances();
    for (int step = 0; step < 200; step++) {
      client.step();
      if (random.nextInt(5) == 0) partitions.settle();
    }
    return log;
  }

  private static LocalHistory index(
      Path folder, List<Turn> log, int logic, BooleanSupplier writes) {
    LocalHistory history =
        HistoryFixture.open(
            new HistorySettings(true, folder, Duration.ofDays(36_500), Long.MAX_VALUE));
    for (Turn turn : log) {
      history.accept(1, turn.position(), turn.timeMs(), logic, turn.events(), turn.causes());
      if (!writes.getAsBoolean()) continue;
      search(history, turn.position(), Search.one(Entity.FORM, 1L));
      if (Stream.generate(writes::getAsBoolean).limit(2).allMatch(Boolean::booleanValue))
        assertTrue(history.secure(1, turn.position()));
    }
    return history;
  }

  /// Closes a segment of rows, upgrades, and compares the answers after each step of the
  /// conversion.
  private static void convert(
      RandomSearch draw, RowOracle oracle, Database database, List<Turn> log) throws Exception {
    Turn last = log.getLast();
    EarlierRelease.closeSegment(database, 5, draw.oneOf(log).timeMs(), Long.MAX_VALUE);
    compare(draw, oracle, database, 20);
    var settings =
        new HistorySettings(true, database.directory(), Duration.ofDays(36_500), Long.MAX_VALUE);
    try (var writer =
        new IndexWriter(1, database, database.openForWriting(), settings, DescribedFiles.READER)) {
      writer.resume(last.position());
      writer.conversion().limitSteps(Duration.ZERO);
      writer.take(
          new Turn(
              last.position() + WINDOW,
              last.timeMs() + 1,
              List.of(new HistoryEvent.SegmentClosed(-1, 1)),
              null));
      writer.write(false);
      while (writer.conversion().isDue()) {
        writer.tidy(() -> {});
        compare(draw, oracle, database, 2);
      }
      assertEquals(0, number(database, "SELECT count(*) FROM sqlite_master WHERE name = 'job'"));
      assertEquals(
          0,
          number(database, "SELECT count(*) FROM segment WHERE visible > 0 AND isPacked IS NULL"));
    } finally {
      database.segments().reset();
    }
  }

  private static void compare(RandomSearch draw, RowOracle oracle, Database database, int searches)
      throws SQLException {
    try (var _ = database.segments().hold();
        Connection connection = database.openForReading()) {
      var searcher = new Searcher(connection, database);
      for (Entity entity : ENTITIES)
        if (searches > 2 || draw.random().nextInt(4) == 0)
          assertEquals(
              items(oracle::search, entity), items(searcher::search, entity), entity::name);
      for (int i = 0; i < searches; i++) compare(draw, oracle, searcher);
    }
  }

  /// The IDs of flows are unique only within an instance, so flows with equal IDs have no order.
  private static List<Hit> items(SearchModel.Source source, Entity entity) throws SQLException {
    var items = new ArrayList<>(withoutLogic(all(entity), source.search(all(entity))).hits());
    if (entity == Entity.SEQUENCE_FLOW)
      items.sort(Comparator.comparing(SequenceFlowFields.PROCESS_INSTANCE_KEY::of));
    return items;
  }

  private static void compare(RandomSearch draw, RowOracle expected, Searcher actual)
      throws SQLException {
    Entity entity = draw.oneOf(ENTITIES);
    List<Hit> items = items(expected::search, entity);
    if (items.isEmpty()) return;
    Field field = draw.oneOf(entity.fields().stream().filter(each -> each.is(Use.FILTER)).toList());
    Object value = draw.oneOf(items).value(field);
    Operator operator =
        draw.oneOf(
            List.of(
                Operator.EQUAL,
                Operator.EQUAL,
                Operator.NOT_EQUAL,
                Operator.GREATER,
                Operator.LESS_OR_EQUAL));
    Condition condition =
        value == null || value instanceof List
            ? Condition.compare(field, Operator.EXISTS, draw.random().nextBoolean())
            : Condition.compare(field, operator, value);
    if (draw.random().nextInt(3) == 0) condition = related(draw, entity, condition);
    // Clients read the flows of one instance at a time.
    Condition ofSearch =
        entity == Entity.SEQUENCE_FLOW
            ? Condition.all(
                condition,
                SequenceFlowFields.PROCESS_INSTANCE_KEY.equalTo(
                    SequenceFlowFields.PROCESS_INSTANCE_KEY.of(draw.oneOf(items))))
            : condition;
    Search search = draw.search(entity, items).with(ofSearch);
    assertEquals(
        withoutLogic(search, expected.search(search)),
        withoutLogic(search, actual.search(search)),
        search::toString);
    // No statistic groups these, and their roots are added to hits only.
    if (entity == Entity.BATCH_OPERATION_ITEM) return;
    Tally tally =
        draw.tally(entity).with(draw.random().nextBoolean() ? condition : Condition.ALWAYS);
    if (tally.by().contains(CauseFields.LOGIC_VERSION)
        || CauseFields.LOGIC_VERSION.equals(tally.distinct())) return;
    assertEquals(
        new HashSet<>(expected.count(tally)), new HashSet<>(actual.count(tally)), tally::toString);
  }

  /// A relation of one of the kinds that clients use, or else the given condition.
  private static Condition related(RandomSearch draw, Entity entity, Condition otherwise) {
    var all = new ArrayList<Condition.Related>();
    Condition isActive = ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE);
    for (Field field : Table.of(entity).isOfFamilies() ? entity.fields() : List.<Field>of()) {
      if (field.equals(entity.processInstanceField())) {
        all.add(
            new Condition.Related(
                Entity.PROCESS_INSTANCE, Entity.PROCESS_INSTANCE.key(), field, isActive));
        all.add(
            new Condition.Related(
                Entity.INCIDENT, IncidentFields.PROCESS_INSTANCE_KEY, field, Condition.ALWAYS));
      }
      if (Set.of("processInstanceKey", "elementInstanceKey", "flowScopeKey").contains(field.name()))
        all.add(
            new Condition.Related(
                Entity.VARIABLE, VariableFields.SCOPE_KEY, field, Condition.ALWAYS));
      if (field.equals(JobFields.JOB_KEY))
        all.add(
            new Condition.Related(
                Entity.INCIDENT, IncidentFields.JOB_KEY, field, Condition.ALWAYS));
    }
    if (all.isEmpty()) return otherwise;
    return draw.random().nextBoolean() ? draw.oneOf(all) : new Condition.Unrelated(draw.oneOf(all));
  }

  private static List<String> blocks(LocalHistory history) throws SQLException {
    var parts = new ArrayList<String>();
    try (Connection connection = history.database(1).openForReading()) {
      Statements.query(
          connection,
          "SELECT name || hex(data) FROM block_part ORDER BY block, name",
          row -> parts.add(row.getString(1)));
    }
    return parts;
  }
}
