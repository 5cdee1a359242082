package io.skep.adapter.history;

import io.skep.adapter.history.postgres.Move;
import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.postgres.PostgresServer;
import io.skep.adapter.history.search.RandomFiles;
import io.skep.adapter.history.search.RandomSearch;
import io.skep.adapter.history.search.SearchModel;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.domain.Seeds;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryEvent.HistoryExpired;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Hit;
import io.skep.port.out.SystemTime;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Instances leave the files for PostgreSQL in any order, and some are in both for a while. Random
/// searches find the same all along. `-Dseed=` repeats a run that failed.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(600)
class CombinedSearchTest {
  private static final List<Entity> ENTITIES =
      Arrays.stream(Entity.values())
          .filter(entity -> PostgresHistory.has(entity) && !Table.of(entity).isView())
          .toList();
  private static final int SEEDS = Integer.getInteger("seeds", 3);
  private static final int ROUNDS = 4;
  private static final int SEARCHES = 12;
  private static final int INSTANCES = 8;
  private static final int LAST_MS = 8;

  @TempDir private Path directory;
  private int files;

  private RandomSearch draw;
  private Connection writing;
  private Searcher searcher;
  private PostgresHistory postgres;

  @Test
  void shouldFindEachItemOnceWhereverItIs() {
    Seeds.of(SEEDS, this::run);
  }

  private void run(SplittableRandom random) {
    var database = new Database(directory.resolve(++files + ".db"));
    try (var server = new PostgresServer();
        var history = new PostgresHistory(server.settings(null), new SystemTime());
        Connection connection = database.openForWriting();
        Connection reading = database.openForReading()) {
      Schema.prepare(connection);
      draw = new RandomSearch(random, true);
      writing = connection;
      searcher = new Searcher(reading, database);
      postgres = history;
      run();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private void run() throws SQLException {
    // given
    fill();
    var model = new SearchModel();
    for (Entity entity : ENTITIES) model.add(entity, RandomFiles.all(searcher, entity));

    for (int round = 0; round < ROUNDS; round++) {
      // when
      if (round > 0) moveSome();

      // then
      for (int i = 0; i < SEARCHES; i++) check(model, draw.oneOf(ENTITIES));
    }
  }

  /// All rows belong to an instance, but for some decisions. No instance depends on another.
  private void fill() throws SQLException {
    new RandomFiles(draw).fill(writing, ENTITIES);
    execute("UPDATE process_instance SET parentProcessInstanceKey = NULL");
    execute("UPDATE process_instance SET endDate = 1 + coalesce(endDate, 0)");
    execute("UPDATE decision_instance SET evaluationDate = 1 + coalesce(evaluationDate, 0)");
    execute("UPDATE audit_log SET timestamp = 1 + coalesce(timestamp, 0)");
    execute("UPDATE progress SET position = %d WHERE id = 2".formatted(LAST_MS));
    for (Entity entity : ENTITIES) {
      if (entity == Entity.PROCESS_INSTANCE) continue;
      String key =
          entity == Entity.DECISION_INSTANCE
              ? "processInstanceKey"
              : "coalesce(processInstanceKey, 0)";
      execute("UPDATE %s SET processInstanceKey = 1 + %s".formatted(Table.of(entity), key));
    }
    execute(
        "UPDATE incident SET processInstanceKey = e.processInstanceKey FROM element_instance e"
            + " WHERE e.id = incident.elementInstanceKey");
  }

  private void moveSome() throws SQLException {
    var instances = new ArrayList<ArchiveBatch.Instance>();
    searcher.each(
        Entity.PROCESS_INSTANCE,
        "id",
        draw.random().longs(4, 1, INSTANCES + 1).boxed().toList(),
        hit ->
            instances.add(
                new ArchiveBatch.Instance(hit.id(), 0, ProcessInstanceFields.END_DATE.of(hit))));
    List<Long> decisions =
        RandomFiles.all(searcher, Entity.DECISION_INSTANCE).stream()
            .filter(hit -> hit.value(Entity.DECISION_INSTANCE.processInstanceField()) == null)
            .map(Hit::id)
            .filter(_ -> draw.random().nextBoolean())
            .toList();
    List<Long> entries =
        RandomFiles.all(searcher, Entity.AUDIT_LOG).stream()
            .map(Hit::id)
            .filter(_ -> draw.random().nextBoolean())
            .toList();
    var leaving = new ArchiveBatch(instances, decisions, entries);
    postgres
        .move(1, new Move(leaving, ArchiveBatch.NONE, List.of(), List.of()), searcher::each)
        .join();
    for (ArchiveBatch.Instance each : instances) {
      if (draw.random().nextBoolean()) continue;
      expire(new Expiry.Cut(each.endMs(), List.of()), Expiry.Cut.NONE, Expiry.Cut.NONE);
      execute("DELETE FROM process_instance WHERE id = " + each.key());
      for (Table table : Table.OF_RUNS)
        if (table.isOfInstances())
          execute("DELETE FROM " + table + " WHERE processInstanceKey = " + each.key());
    }
    for (long id : entries)
      if (draw.random().nextBoolean())
        expire(Expiry.Cut.NONE, Expiry.Cut.NONE, remove("audit_log", "timestamp", id));
    for (long id : decisions)
      if (draw.random().nextBoolean())
        expire(Expiry.Cut.NONE, remove("decision_instance", "evaluationDate", id), Expiry.Cut.NONE);
  }

  private Expiry.Cut remove(String table, String time, long id) throws SQLException {
    String row = " FROM %s WHERE id = %d".formatted(table, id);
    var cut = new Expiry.Cut(Statements.number(writing, "SELECT " + time + row), List.of(id));
    execute("DELETE" + row);
    return cut;
  }

  private void expire(Expiry.Cut instances, Expiry.Cut decisions, Expiry.Cut audit) {
    var expiry =
        new Expiry(instances, decisions, Expiry.Cut.NONE, true, 0, List.of(), List.of(audit));
    postgres.follow(1, List.of(new HistoryExpired(-1, expiry)));
  }

  private void check(SearchModel model, Entity entity) throws SQLException {
    Search search = draw.search(entity, model.all(entity));
    Tally drawn = draw.tally(entity);
    var tally = new Tally(entity, drawn.condition(), drawn.by(), null, drawn.bins());
    searcher.atOnce(
        () ->
            postgres.beside(
                1,
                searcher,
                entity,
                true,
                there -> {
                  model.check(search, page -> CombinedHistory.merge(page, searcher, there));
                  model.check(
                      tally, CombinedHistory.sum(searcher.count(tally), there.count(tally)));
                  return null;
                }));
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = writing.createStatement()) {
      statement.execute(sql);
    }
  }
}
