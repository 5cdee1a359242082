package io.skep.gateway.instance;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer.MessageTaken;
import io.skep.domain.engine.Rejection;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.MessageDeliveries.Failed;
import io.skep.port.in.query.MessageDeliveries.Found;
import io.skep.port.in.query.MessageDeliveries.Mode;
import io.skep.port.in.query.MessageDeliveries.Result;
import io.skep.port.in.query.MessageDeliveries.Selection;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Clients repeat a request that has certainly not run, so a partial delivery must not look so.
class MessageDeliveriesTest {
  private static final Reply TAKEN = new Reply.Answered(new MessageTaken(1, 7, "<default>"));
  private static final Reply NO_LEADER = new Reply.Refused(Reply.Reason.NOT_LEADER, "none", -1);
  private static final Reply NOT_OPEN =
      new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, "not open"));

  @Test
  void shouldSayThatNothingHasRunOnlyIfNoInstanceHasTheMessage() {
    List<Hit> two = List.of(subscription(1, "a"), subscription(2, "b"));

    assertEquals(Reply.Reason.NOT_LEADER, reasonOf(deliver(two, NO_LEADER)));
    assertEquals(Reply.Reason.INTERRUPTED, reasonOf(deliver(two, TAKEN, NO_LEADER)));
  }

  @Test
  void shouldRepeatAMessageUntilItsSubscriptionIsOpen() {
    Result result = deliver(List.of(subscription(1, "a")), NOT_OPEN, NOT_OPEN, TAKEN);

    assertEquals(1, assertInstanceOf(Found.class, result).messages().size());
  }

  @Test
  void shouldNotSendASecondMessageToASubscriptionThatStaysOpen() {
    List<Hit> twins = List.of(subscription(1, "a"), subscription(2, "a"));

    assertEquals(Reply.Reason.INTERRUPTED, reasonOf(deliver(twins, TAKEN, TAKEN)));
  }

  private static Reply.Reason reasonOf(Result result) {
    Reply reply = assertInstanceOf(Failed.class, result).reply();
    return assertInstanceOf(Reply.Refused.class, reply).reason();
  }

  private static Hit subscription(long key, String correlationKey) {
    var values = new Object[Entity.MESSAGE_SUBSCRIPTION.fields().size()];
    values[MessageSubscriptionFields.CORRELATION_KEY.index()] = correlationKey;
    values[MessageSubscriptionFields.ELEMENT_INSTANCE_KEY.index()] = key;
    values[MessageSubscriptionFields.PROCESS_INSTANCE_KEY.index()] = key;
    return new Hit(key, Arrays.asList(values));
  }

  private static Result deliver(List<Hit> subscriptions, Reply... replies) {
    var left = new ArrayDeque<>(List.of(replies));
    var useCase =
        new MessageDeliveriesUseCase(
            new OpenWork(new Targets(subscriptions), null),
            (_, _, _, listener) -> listener.onReply(left.remove()),
            new StoppedClock());
    JsonObject none = JsonObject.empty();
    var all = new Selection("paid", "<default>", null, "", none, none, Mode.ALL, null);
    return useCase
        .deliver(TenantScope.OFF, all, 0, none, UnaryOperator.identity())
        .toCompletableFuture()
        .join();
  }

  private record StoppedClock() implements Clock {
    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public long nanoTime() {
      return 0;
    }
  }

  private record Targets(List<Hit> subscriptions) implements CommandTargets {
    @Override
    public CompletionStage<List<Hit>> search(TenantScope scope, Search search) {
      return completedFuture(
          search.entity() == Entity.MESSAGE_SUBSCRIPTION ? subscriptions : List.of());
    }

    @Override
    public CompletionStage<Hit> task(TenantScope scope, long taskKey) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<String> tenantOfProcess(TenantScope scope, long key) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<Long>> insideMultiInstance(TenantScope scope, Set<Long> keys) {
      throw new UnsupportedOperationException();
    }
  }
}
