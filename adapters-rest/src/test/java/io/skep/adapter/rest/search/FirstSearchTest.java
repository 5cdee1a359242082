package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Rejection;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.port.in.Reading;
import io.skep.port.in.ReadingException;
import io.skep.port.out.Reply;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class FirstSearchTest {
  private static final Reply NOBODY_THERE =
      new Reply.Refused(Reply.Reason.UNREACHABLE, "Expected a broker, but there is none", -1);

  private final Queue<Runnable> later = new ArrayDeque<>();
  private final Brokers brokers = new Brokers();
  private final FirstSearch first = new FirstSearch(brokers, later::add);

  private void runAll() {
    for (Runnable next = later.poll(); next != null; next = later.poll()) next.run();
  }

  @Test
  void shouldAskAgainUntilThereAreBrokers() {
    // given
    brokers.reply = NOBODY_THERE;
    first.send();
    later.remove().run();

    // when
    brokers.reply = null;
    runAll();

    // then
    assertEquals(3, brokers.asked);
  }

  @Test
  void shouldNotAskAgainWhereNoHistoryIsKept() {
    // given
    brokers.reply =
        new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, "It keeps none"));

    // when
    first.send();
    runAll();

    // then
    assertEquals(1, brokers.asked);
  }

  @Test
  void shouldGiveUpInTheEnd() {
    // given
    brokers.reply = NOBODY_THERE;

    // when
    first.send();
    runAll();

    // then
    assertEquals(FirstSearch.MOST_TRIES, brokers.asked);
  }

  private static final class Brokers implements Reading {
    /// Of a partition that does not answer the search, `null` if all do.
    private Reply reply;

    private int asked;

    @Override
    public CompletionStage<Hits> search(Search search, long patienceMs) {
      asked++;
      return reply == null
          ? CompletableFuture.completedFuture(Hits.NONE)
          : CompletableFuture.failedFuture(new ReadingException("Not found out", reply));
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
