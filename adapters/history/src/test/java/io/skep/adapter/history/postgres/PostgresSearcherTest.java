package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.RandomItems;
import io.skep.adapter.history.search.RandomSearch;
import io.skep.adapter.history.search.SearchModel;
import io.skep.adapter.history.sql.BinSqlTest;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.domain.Seeds;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.search.Reach;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Hit;
import io.skep.port.out.history.Cancellation;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Random searches find what [SearchModel] finds. `-Dseed=` repeats a run that failed.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
class PostgresSearcherTest {
  private static final List<Entity> ENTITIES = PostgresTable.ENTITIES;
  private static final int SEEDS = Integer.getInteger("seeds", 5);
  private static final int SEARCHES = 100;
  private static final int INSTANCES = 8;
  private static final int ITEMS = 25;

  @Test
  void shouldFindWhatFulfilsTheCondition() {
    Seeds.of(SEEDS, random -> run(random, false));
  }

  @Test
  void shouldHaveTheBinsOfTheDomain() throws Exception {
    try (var server = new PostgresServer();
        Connection connection = server.connect()) {
      BinSqlTest.check(connection);
    }
  }

  @Test
  void shouldFindTheVariablesWhoseMembersFit() {
    Seeds.of(SEEDS, random -> run(random, true));
  }

  private static void run(SplittableRandom random, boolean isOfMembers) {
    try (var server = new PostgresServer();
        Connection connection = server.connect()) {
      connection.setAutoCommit(false);
      run(new RandomSearch(random), connection, isOfMembers);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static void run(RandomSearch draw, Connection connection, boolean isOfMembers)
      throws Exception {
    // given
    TableNames tables = PostgresSchema.prepare(connection, true);
    var items = new RandomItems(draw);
    var model = new SearchModel();
    Map<Entity, List<Hit>> all = new EnumMap<>(Entity.class);
    for (Entity entity : ENTITIES) {
      var hits = new ArrayList<Hit>();
      int count = entity == Entity.PROCESS_INSTANCE ? INSTANCES : ITEMS;
      for (int id = 0; id < count; id++) {
        long instance = entity == Entity.PROCESS_INSTANCE ? id : draw.random().nextInt(INSTANCES);
        Hit item = items.item(entity, id, instance);
        var values = new ArrayList<>(item.values());
        if (entity == Entity.VARIABLE && isOfMembers)
          values.set(VariableFields.VALUE.index(), draw.json());
        if (entity == Entity.AUDIT_LOG)
          values.set(AuditLogFields.TIMESTAMP.index(), (long) draw.random().nextInt(ITEMS));
        hits.add(new Hit(id, values));
      }
      all.put(entity, hits);
      model.add(entity, hits);
    }
    var leaving =
        LongStream.range(0, INSTANCES)
            .mapToObj(key -> new ArchiveBatch.Instance(key, 1, 2))
            .toList();
    new PostgresWriter(
            connection,
            tables,
            1,
            (entity, _, _, taker) -> {
              for (Hit hit : all.get(entity)) taker.take(hit);
            },
            _ -> {})
        .add(
            new ArchiveBatch(leaving, List.of(), LongStream.range(0, ITEMS).boxed().toList()),
            true);
    var searcher =
        new PostgresSearcher(
            new ResultReader(connection, new PostgresDialect(tables), new Cancellation()),
            new Reach.Archive(
                List.of(new ArchiveShare(1, -1, 2, ITEMS, List.of(), List.of())), true));

    for (int i = 0; i < SEARCHES; i++) {
      if (isOfMembers) {
        model.check(draw.ofMembers(), searcher::search);
        continue;
      }

      // when
      Entity entity = draw.oneOf(ENTITIES);
      Search search = draw.search(entity, all.get(entity));
      Tally tally = draw.tally(entity);

      // then
      model.check(search, searcher::search);
      model.check(tally, searcher.count(tally));
    }
  }
}
