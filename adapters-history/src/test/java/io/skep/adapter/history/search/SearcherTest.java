package io.skep.adapter.history.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.domain.Seeds;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random searches find what [SearchModel] finds. `-Dseed=` repeats a run that failed.
@Tag("slow")
class SearcherTest {
  private static final List<Entity> ENTITIES =
      Arrays.stream(Entity.values()).filter(entity -> !Table.of(entity).isView()).toList();
  private static final int SEEDS = Integer.getInteger("seeds", 6);
  private static final int SEARCHES = 100;

  /// Where one of the searchers stops counting, from where on it looks in another way.
  private static final int FEW = 3;

  @TempDir private Path directory;
  private int files;

  @Test
  void shouldFindWhatFulfilsTheCondition() {
    Seeds.of(SEEDS, this::run);
  }

  private void run(SplittableRandom random) {
    var database = new Database(directory.resolve(++files + ".db"));
    try (Connection connection = database.openForWriting();
        Connection reading = database.openForReading()) {
      Schema.prepare(connection);
      run(new RandomSearch(random), connection, reading);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static void run(RandomSearch draw, Connection connection, Connection reading)
      throws Exception {
    // given
    new RandomFiles(draw).fill(connection, ENTITIES);
    var searcher = new Searcher(connection);
    var hasty = new Searcher(reading, FEW);
    var model = new SearchModel();
    for (Entity entity : ENTITIES) {
      model.add(entity, RandomFiles.all(searcher, entity));
      assertEquals(RandomFiles.ITEMS, model.all(entity).size());
    }

    for (int i = 0; i < SEARCHES; i++) {
      // when
      Entity entity = draw.oneOf(ENTITIES);
      Search search = draw.search(entity, model.all(entity));
      Tally tally = draw.tally(entity);

      // then
      model.check(search, searcher::search);
      Hits expected = model.search(search);
      var counted =
          new Hits(expected.hits(), Math.min(expected.total(), FEW), expected.total() > FEW);
      assertEquals(counted, hasty.search(search), search::toString);
      model.check(tally, searcher.count(tally));
    }
  }
}
