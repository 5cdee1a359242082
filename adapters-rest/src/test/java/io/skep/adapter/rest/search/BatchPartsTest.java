package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.search.Condition;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class BatchPartsTest {
  private static final Entity BATCH = Entity.BATCH_OPERATION;

  private final List<Hit> parts = new ArrayList<>();

  private CompletionStage<Hits> search(Search search) {
    var check = new ConditionCheck(_ -> List.of());
    List<Hit> page =
        parts.stream()
            .filter(part -> check.holds(search.condition(), part))
            .limit(search.page().limit())
            .toList();
    return CompletableFuture.completedFuture(new Hits(page, page.size(), false));
  }

  @Test
  void shouldReadEachPartOnceThoughAPageEndsWithinABatch() {
    // given: three parts each
    for (long i = 0; i < 21_000; i++) {
      var values = new Object[BATCH.fields().size()];
      values[BATCH.key().index()] = i / 3;
      parts.add(new Hit(i / 3, Arrays.asList(values)));
    }

    // when
    var read = BatchParts.read(this::search, Condition.ALWAYS).toCompletableFuture().join();

    // then
    assertEquals(parts, read);
  }
}
