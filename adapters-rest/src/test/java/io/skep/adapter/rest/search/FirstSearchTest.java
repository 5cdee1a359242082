package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Rejection;
import io.skep.gateway.query.QueryFixture;
import io.skep.port.out.Reply;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class FirstSearchTest {
  private static final Reply NOBODY_THERE =
      new Reply.Refused(Reply.Reason.UNREACHABLE, "Expected a broker, but there is none", -1);

  private final Queue<Runnable> later = new ArrayDeque<>();
  private final QueryFixture brokers = new QueryFixture();
  private int tries = 1;
  private final FirstSearch first = new FirstSearch(brokers.queries, this::tryLater);

  private void tryLater(Runnable next) {
    tries++;
    later.add(next);
  }

  private void runAll() {
    for (Runnable next = later.poll(); next != null; next = later.poll()) next.run();
  }

  @Test
  void shouldAskAgainUntilThereAreBrokers() {
    // given
    brokers.refusal = NOBODY_THERE;
    first.send();
    later.remove().run();

    // when
    brokers.refusal = null;
    runAll();

    // then
    assertEquals(3, tries);
  }

  @Test
  void shouldNotAskAgainWhereNoHistoryIsKept() {
    // given
    brokers.refusal =
        new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, "It keeps none"));

    // when
    first.send();
    runAll();

    // then
    assertEquals(1, tries);
  }

  @Test
  void shouldGiveUpInTheEnd() {
    // given
    brokers.refusal = NOBODY_THERE;

    // when
    first.send();
    runAll();

    // then
    assertEquals(FirstSearch.MOST_TRIES, tries);
  }
}
