package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class BatchRoutesTest {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;

  private final List<BatchItem> begun = new ArrayList<>();
  private final List<BatchWork> works = new ArrayList<>();

  /// Ends all running instances, of which there are so many.
  private String cancel(int instances) {
    var table = new RouteTable();
    new BatchRoutes(new Lookups(new ManyInstances(instances)), new Recorded()).addTo(table);
    return TestClient.send(table, "POST /v2/process-instances/cancellation", "{\"filter\":{}}")
        .answer();
  }

  @Test
  void shouldTakeAllThatAFilterFinds() {
    String answer = cancel(25_000);

    assertTrue(answer.startsWith("200 {\"batchOperationKey\":\"7\""), answer);
    assertEquals(25_000, begun.stream().distinct().count());
  }

  @Test
  void shouldRefuseMoreThanFitIntoABatchThoughTheTotalIsNotCounted() {
    String answer = cancel(100_001);

    assertTrue(answer.startsWith("400 "), answer);
    assertTrue(answer.contains("at most 100000 items"), answer);
    assertEquals(List.of(), begun);
  }

  @Test
  void shouldSuspendAndResumeUnderTheReferenceOfTheClient() {
    var table = new RouteTable();
    new BatchRoutes(new Lookups(new ManyInstances(1)), new Recorded()).addTo(table);
    String body = "{\"filter\":{},\"operationReference\":42}";

    TestClient.send(table, "POST /v2/process-instances/suspension", body).answer();
    TestClient.send(table, "POST /v2/process-instances/resumption", body).answer();

    assertEquals(
        List.of(
            BatchWork.of(BatchType.SUSPEND_PROCESS_INSTANCE).referenced(42),
            BatchWork.of(BatchType.RESUME_PROCESS_INSTANCE).referenced(42)),
        works);
  }

  private final class Recorded implements Batches {
    @Override
    public CompletionStage<Long> create(
        BatchWork work, List<BatchItem> items, List<String> tenantIds, String username) {
      begun.addAll(items);
      works.add(work);
      return CompletableFuture.completedFuture(7L);
    }

    @Override
    public CompletionStage<Void> change(
        long batchKey, BatchStatus status, List<String> tenantIds, String username) {
      throw new UnsupportedOperationException();
    }
  }

  /// Has keys from 1, and counts as far as the history does.
  private record ManyInstances(int count) implements Reading {
    private static final int MOST_COUNTED = 10_000;

    @Override
    public CompletionStage<Hits> search(Search search, long patienceMs) {
      long after = search.page().after() == null ? 0 : search.page().after().id();
      var hits = new ArrayList<Hit>();
      for (long key = after + 1; key <= count && hits.size() < search.page().limit(); key++) {
        var values = new Object[INSTANCE.fields().size()];
        values[INSTANCE.key().index()] = key;
        hits.add(new Hit(key, Arrays.asList(values)));
      }
      return CompletableFuture.completedFuture(
          new Hits(hits, Math.min(count, MOST_COUNTED), count > MOST_COUNTED));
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
