package io.skep.port.out;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.MadeUpSearches;
import io.skep.domain.search.Page;
import io.skep.domain.search.PageMerge;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Several partitions have to answer as one that has everything.
class PageMergeTest {
  private static final int PARTITIONS = 3;
  private static final int WHOLE = 9;

  private final MemoryHistory history = new MemoryHistory();

  private Hits search(Search search, List<Integer> partitions, int maxChars) {
    return search(search, partitions, maxChars, Integer.MAX_VALUE);
  }

  /// @param room how many hits fit into an answer
  private Hits search(Search search, List<Integer> partitions, int maxChars, int room) {
    var merge = new PageMerge(search, partitions, maxChars);
    for (var asks = merge.next(); !asks.isEmpty(); asks = merge.next()) {
      for (var ask : asks)
        merge.accept(ask.partitionId(), cut(found(ask.partitionId(), ask.search()), ask, room));
    }
    return merge.result();
  }

  private static Hits cut(Hits found, PageMerge.Ask ask, int room) {
    int count = found.hits().size();
    if (count <= room) return found;
    boolean isBackwards = ask.search().page().before() != null;
    var hits = found.hits().subList(isBackwards ? count - room : 0, isBackwards ? count : room);
    return new Hits(hits, found.total(), false, true);
  }

  private Hits found(int partitionId, Search search) {
    return history.search(partitionId, 0, search).toCompletableFuture().join();
  }

  private void fill(Entity entity, MadeUpSearches madeUp, SplittableRandom random) {
    for (int id = 1; id <= 40; id++) {
      Hit item = madeUp.item(entity, id);
      history.put(WHOLE, entity, item).put(1 + random.nextInt(PARTITIONS), entity, item);
    }
  }

  @Test
  void shouldAnswerAsOnePartitionWould() {
    Seeds.of(
        500,
        random -> {
          // given
          var madeUp = new MadeUpSearches(random);
          var entity = List.of(Entity.values()).get(random.nextInt(Entity.values().length));
          history.clear();
          fill(entity, madeUp, random);
          Search drawn = madeUp.search(entity);
          var search =
              new Search(entity, Condition.ALWAYS, drawn.orders(), pageOf(drawn, random), true);

          // when
          Hits expected = found(WHOLE, search);
          Hits merged = search(search, List.of(1, 2, 3), 100_000, random.nextInt(1, 9));
          Hits alone = search(search, List.of(WHOLE), 100_000, random.nextInt(1, 9));

          // then
          assertEquals(expected, merged);
          assertEquals(expected, alone);
        });
  }

  private Page pageOf(Search drawn, SplittableRandom random) {
    Page page = drawn.page();
    int place = random.nextInt(40);
    var all = new Search(drawn.entity(), Condition.ALWAYS, drawn.orders(), Page.first(40), true);
    Cursor cursor = Cursor.of(found(WHOLE, all).hits().get(place), drawn.orders());
    return switch (random.nextInt(3)) {
      case 0 -> page;
      case 1 -> new Page(page.limit(), page.from(), cursor, null);
      default -> new Page(page.limit(), page.from(), null, cursor);
    };
  }

  @Test
  void shouldReachAllItemsWithCursorsDuringInserts() {
    // given
    var random = new SplittableRandom(1);
    var madeUp = new MadeUpSearches(random);
    fill(Entity.VARIABLE, madeUp, random);
    var seen = new ArrayList<Long>();

    // when
    Cursor after = null;
    for (int id = 41; ; id++) {
      var page = new Page(7, 0, after, null);
      Hits hits =
          search(
              new Search(Entity.VARIABLE, Condition.ALWAYS, List.of(), page, false),
              List.of(1, 2, 3),
              100_000);
      if (hits.hits().isEmpty()) break;
      hits.hits().forEach(hit -> seen.add(hit.id()));
      after = Cursor.of(hits.hits().getLast(), List.of());
      history.put(1, Entity.VARIABLE, madeUp.item(Entity.VARIABLE, -id));
    }

    // then
    assertEquals(LongStream.rangeClosed(1, 40).boxed().toList(), seen);
  }

  @Test
  void shouldStopWhenThePageGrowsTooLarge() {
    // given
    var random = new SplittableRandom(1);
    fill(Entity.JOB, new MadeUpSearches(random), random);
    var search = new Search(Entity.JOB, Condition.ALWAYS, List.of(), Page.first(40), false);

    // when
    Hits hits = search(search, List.of(1, 2, 3), 1);

    // then
    assertTrue(hits.isCut());
    assertEquals(40, hits.total());
    assertTrue(!hits.hits().isEmpty() && hits.hits().size() < 40);
  }
}
