package io.skep.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.batch.BatchItem;
import io.skep.domain.engine.batch.BatchStatus;
import io.skep.domain.engine.batch.BatchType;
import io.skep.domain.engine.batch.BatchWork;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.port.in.Batches;
import io.skep.port.in.Reading;
import io.skep.port.in.ReadingException;
import io.skep.port.in.ResourceHistory.Deletion;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ResourceHistoryTest {
  private final List<Integer> sizes = new ArrayList<>();
  private Entity kept = Entity.PROCESS_INSTANCE;
  private int count;
  private Reply failure;

  private Optional<Deletion> delete() {
    var cluster = new Cluster();
    return new ResourceHistoryUseCase(cluster, cluster)
        .delete(7, 0, List.of(), null)
        .toCompletableFuture()
        .join();
  }

  @Test
  void shouldDeleteMoreInstancesThanFitIntoOneBatch() {
    count = Batches.MAX_ITEMS + 5;

    assertEquals(Optional.of(new Deletion(1, BatchType.DELETE_PROCESS_INSTANCE)), delete());
    assertEquals(List.of(Batches.MAX_ITEMS, 5), sizes);
  }

  @Test
  void shouldDeleteTheEvaluationsOfDecisions() {
    kept = Entity.DECISION_INSTANCE;
    count = 2;

    assertEquals(Optional.of(new Deletion(1, BatchType.DELETE_DECISION_INSTANCE)), delete());
  }

  @Test
  void shouldBeginNoBatchWithoutHistory() {
    assertEquals(Optional.empty(), delete());

    failure = new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, "none is kept"));
    assertEquals(Optional.empty(), delete());
  }

  @Test
  void shouldNotSayThatNothingWasRunSinceTheResourceIsDeleted() {
    failure = new Reply.Refused(Reply.Reason.UNREACHABLE, "down", -1);

    Reply reply = ReadingException.replyOf(assertThrows(CompletionException.class, this::delete));

    assertFalse(((Reply.Refused) reply).reason().isCertainlyNotRun());
  }

  /// Has items with keys from 1, and gives batches keys from 1.
  private final class Cluster implements Reading, Batches {
    @Override
    public CompletionStage<Hits> search(Search search, long patienceMs) {
      if (failure != null) return failedFuture(new ReadingException("failed", failure));
      if (search.entity() != kept) return completedFuture(Hits.NONE);
      long after = search.page().after() == null ? 0 : search.page().after().id();
      List<Object> values = Arrays.asList(new Object[kept.fields().size()]);
      var hits = new ArrayList<Hit>();
      for (long key = after + 1; key <= count && hits.size() < search.page().limit(); key++)
        hits.add(new Hit(key, values));
      return completedFuture(new Hits(hits, count, false));
    }

    @Override
    public CompletionStage<Long> create(
        BatchWork work, List<BatchItem> items, List<String> tenantIds, String username) {
      sizes.add(items.size());
      return completedFuture((long) sizes.size());
    }

    @Override
    public CompletionStage<Void> change(
        long batchKey, BatchStatus status, List<String> tenantIds, String username) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Optional<Hit>> get(Entity entity, Object key, long patienceMs) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<List<Tally.Group>> count(Tally tally, long patienceMs) {
      throw new UnsupportedOperationException();
    }
  }
}
