package io.skep.adapter.history.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.StoreFixture;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.Seeds;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random searches find what [SearchModel] finds, in runs and in the rows of an earlier release.
/// `-Dseed=` repeats a run that failed.
@Tag("slow")
class SearcherTest {
  private static final List<Entity> ENTITIES =
      Arrays.stream(Entity.values()).filter(entity -> !Table.of(entity).isView()).toList();

  private static final int SEEDS = Integer.getInteger("seeds", 6);
  private static final int SEARCHES = 100;

  /// Where one of the searchers stops counting.
  private static final int FEW = 3;

  @TempDir private Path directory;

  private int files;

  @Test
  void shouldFindWhatFulfilsTheCondition() {
    Seeds.of(SEEDS, this::run);
  }

  private void run(SplittableRandom random) throws Exception {
    var draw = new RandomSearch(random);
    try (var store = new StoreFixture(directory.resolve(++files + ".db"))) {
      // given
      new RandomFiles(draw).fill(store, ENTITIES);
      Database rows = EarlierRelease.copy(store.database, directory.resolve(files + "-rows.db"));
      try (Connection ofRows = rows.openForReading();
          Connection ofOracle = rows.openForReading()) {
        var oracle = new RowOracle(ofOracle);
        var model = new SearchModel();
        for (Entity entity : ENTITIES) {
          model.add(entity, oracle.search(RandomFiles.all(entity)).hits());
          assertEquals(RandomFiles.ITEMS, model.all(entity).size());
        }

        // when, then
        check(
            draw,
            model,
            new Searcher(store.reader(), store.database),
            new Searcher(store.reader(), store.database, FEW));
        check(draw, model, new Searcher(ofRows, rows), new Searcher(ofRows, rows, FEW));
      }
    }
  }

  private static void check(RandomSearch draw, SearchModel model, Searcher searcher, Searcher hasty)
      throws SQLException {
    for (int i = 0; i < SEARCHES; i++) {
      Entity entity = draw.oneOf(ENTITIES);
      Search search = draw.search(entity, model.all(entity));
      Tally tally = draw.tally(entity);

      model.check(search, searcher::search);
      Hits expected = model.search(search);
      var counted =
          new Hits(expected.hits(), Math.min(expected.total(), FEW), expected.total() > FEW);
      assertEquals(counted, hasty.search(search), search::toString);
      model.check(tally, searcher.count(tally));
    }
  }
}
