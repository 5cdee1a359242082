package io.skep.domain.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import io.skep.domain.search.SearchRounds.Ask;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SearchRoundsTest {
  private static final List<Integer> PARTITIONS = List.of(1, 2, 3);
  private static final int ITEMS = 40;

  /// Items end in another order than that of their IDs.
  private record Item(Hit hit, int partitionId, long endMs) {}

  private final List<Item> items = new ArrayList<>();

  /// By partition, up to which end its items have left for the archive.
  private final long[] leftUpToMs = new long[PARTITIONS.size() + 1];

  private void fill(SplittableRandom random) {
    items.clear();
    for (long id = 1; id <= ITEMS; id++)
      items.add(new Item(new Hit(id, List.of()), random.nextInt(1, 4), random.nextInt(100)));
    for (int partition : PARTITIONS) leftUpToMs[partition] = random.nextInt(60);
  }

  private Hits page(Predicate<Item> isThere, Page page) {
    return Hits.pageOf(items.stream().filter(isThere).map(Item::hit).toList(), List.of(), page);
  }

  /// Answers as a history whose pages have room for so many hits.
  private LocalResult<Hits> answer(Ask ask, boolean isOlderBroker, int room) {
    int partition = ask.partitionId();
    long leftMs = leftUpToMs[partition];
    ArchiveShare rest = null;
    Predicate<Item> isThere = item -> item.partitionId == partition;
    if (ask.reach() instanceof Reach.Archive archive) {
      isThere =
          item ->
              archive.shares().stream()
                  .anyMatch(
                      share ->
                          share.partitionId() == item.partitionId
                              && item.endMs <= share.instancesUpToMs());
    } else if (!isOlderBroker) {
      isThere = isThere.and(item -> item.endMs > leftMs);
      rest = new ArchiveShare(partition, Long.MIN_VALUE, leftMs, leftMs, List.of(), List.of());
    }
    Hits all = page(isThere, ask.search().page());
    int size = all.hits().size();
    if (size <= room) return new LocalResult<>(all, rest);
    int from = ask.search().page().before() == null ? 0 : size - room;
    return new LocalResult<>(
        new Hits(all.hits().subList(from, from + room), all.total(), false, true), rest);
  }

  private static SearchRounds rounds(Page page) {
    var search = new Search(Entity.JOB, Condition.ALWAYS, List.of(), page, false);
    return new SearchRounds(search, PARTITIONS, true, Integer.MAX_VALUE);
  }

  @Test
  void shouldAskTheArchiveOnceAfterAllPartitions() {
    Seeds.of(
        20,
        random -> {
          // given
          fill(random);
          SearchRounds rounds = rounds(Page.first(10));

          // when
          var asked = new ArrayList<String>();
          for (List<Ask> asks = rounds.next(); !asks.isEmpty(); asks = rounds.next()) {
            for (Ask ask : asks) {
              asked.add(ask.reach().getClass().getSimpleName() + " " + ask.partitionId());
              rounds.accept(ask, answer(ask, false, ITEMS));
            }
          }

          // then
          assertEquals(List.of("Local 1", "Local 2", "Local 3", "Archive 3"), asked);
          assertEquals(
              LongStream.rangeClosed(1, 10).boxed().toList(),
              rounds.result().hits().stream().map(Hit::id).toList());
        });
  }

  @Test
  void shouldFindEachItemOnceWhileItemsMoveAndLeadersChange() {
    Seeds.of(
        500,
        random -> {
          // given
          fill(random);
          var cursor = new Cursor(List.of(), random.nextInt(ITEMS));
          int limit = random.nextInt(ITEMS);
          Page page =
              switch (random.nextInt(3)) {
                case 0 -> new Page(limit, random.nextInt(ITEMS), null, null);
                case 1 -> new Page(limit, 0, cursor, null);
                default -> new Page(limit, 0, null, cursor);
              };
          SearchRounds rounds = rounds(page);

          // when
          for (List<Ask> asks = rounds.next(); !asks.isEmpty(); asks = rounds.next()) {
            for (Ask ask : asks) {
              leftUpToMs[random.nextInt(1, 4)] += random.nextInt(10);
              rounds.accept(ask, answer(ask, random.nextInt(4) == 0, random.nextInt(1, 6)));
            }
          }

          // then
          assertEquals(page(_ -> true, page), rounds.result());
        });
  }
}
