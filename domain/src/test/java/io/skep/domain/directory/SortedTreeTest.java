package io.skep.domain.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SortedTreeTest {
  @Test
  @Tag("slow")
  void shouldEqualATreeSetAndLeaveEarlierVersionsAsTheyAre() {
    Seeds.of(
        3,
        random -> {
          var model = new TreeSet<Integer>();
          SortedTree<Integer> tree = SortedTree.empty(Comparator.<Integer>naturalOrder());
          for (int step = 0; step < 400; step++) {
            SortedTree<Integer> before = tree;
            List<Integer> itemsBefore = List.copyOf(model);
            int from = random.nextInt(4_000);
            int count = random.nextBoolean() ? 1 : random.nextInt(2_000);
            List<Integer> items = random.ints(count, from, from + 1_000).boxed().toList();
            boolean adds = random.nextInt(400) > step;
            tree = adds ? tree.with(items) : tree.without(items);
            if (adds) model.addAll(items);
            else items.forEach(model::remove);

            assertEquals(List.copyOf(model), List.copyOf(tree.range(_ -> 0)));
            assertEquals(itemsBefore, List.copyOf(before.range(_ -> 0)));
            assertEquals(model.contains(from) ? from : null, tree.find(from));
            assertEquals(
                List.copyOf(model.subSet(from, from + 100)),
                tree.range(item -> item < from ? -1 : item < from + 100 ? 0 : 1));
          }
        });
  }

  @Test
  void shouldCompareFewItemsForOneChange() {
    // given
    int[] comparisons = {0};
    Comparator<Integer> counting =
        (a, b) -> {
          comparisons[0]++;
          return a.compareTo(b);
        };
    var tree = SortedTree.empty(counting).with(IntStream.range(0, 100_000).boxed().toList());
    comparisons[0] = 0;

    // when
    int size = tree.without(List.of(50_000)).with(List.of(-1)).size();

    // then
    assertEquals(100_000, size);
    assertTrue(comparisons[0] < 60, comparisons[0] + " comparisons");
  }
}
