package io.skep.gateway.instance;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer.MessageTaken;
import io.skep.domain.engine.Rejection;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Search;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.ApiJobKind;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.MessageDeliveries.Failed;
import io.skep.port.in.query.MessageDeliveries.Found;
import io.skep.port.in.query.MessageDeliveries.Mode;
import io.skep.port.in.query.MessageDeliveries.Pending;
import io.skep.port.in.query.MessageDeliveries.Receiver;
import io.skep.port.in.query.MessageDeliveries.Result;
import io.skep.port.in.query.MessageDeliveries.Selection;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Clients repeat a request that has certainly not run, so a partial delivery must not look so.
class MessageDeliveriesTest {
  private static final Reply NO_LEADER = new Reply.Refused(Reply.Reason.NOT_LEADER, "none", -1);
  private static final Reply NOT_OPEN =
      new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, "not open"));

  @Test
  void shouldSayThatNothingHasRunOnlyIfNoInstanceHasTheMessage() {
    List<Hit> two = List.of(subscription(1, "a"), subscription(2, "b"));

    assertEquals(Reply.Reason.NOT_LEADER, reasonOf(deliver(two, NO_LEADER)));
    assertEquals(Reply.Reason.INTERRUPTED, reasonOf(deliver(two, takenBy(1), NO_LEADER)));
  }

  @Test
  void shouldRepeatAMessageUntilItsSubscriptionIsOpen() {
    Result result = deliver(List.of(subscription(1, "a")), NOT_OPEN, NOT_OPEN, takenBy(1));

    assertEquals(1, assertInstanceOf(Found.class, result).messages().size());
  }

  @Test
  void shouldNotSendASecondMessageToASubscriptionThatStaysOpen() {
    List<Hit> twins = List.of(subscription(1, "a"), subscription(2, "a"));

    assertEquals(Reply.Reason.INTERRUPTED, reasonOf(deliver(twins, takenBy(1), takenBy(1))));
    assertEquals(Reply.Reason.INTERRUPTED, reasonOf(deliver(twins, takenBy(2), takenBy(2))));
  }

  @Test
  void shouldReachInstancesWithOneKeyInAnyOrder() {
    List<Hit> twins = List.of(subscription(1, "a"), subscription(2, "a"));

    Result result = deliverClosing(twins, takenBy(2), takenBy(1));

    assertEquals(2, assertInstanceOf(Found.class, result).messages().size());
  }

  @Test
  void shouldWaitForAnOlderSubscriptionThatOpensLater() {
    List<Hit> twins = List.of(subscription(1, "a"), subscription(2, "a"));

    Result result = deliverClosing(twins, takenBy(2), NOT_OPEN, takenBy(1));

    assertEquals(2, assertInstanceOf(Found.class, result).messages().size());
  }

  @Test
  void shouldCountTheOpenSubscriptionsIfSeveralProcessesShareAKey() {
    Hit other = subscription(3, "a", "invoice");
    List<Hit> three = List.of(subscription(1, "a"), subscription(2, "a"), other);

    Result closed = deliver(three, List.of(List.of(2L, 3L), List.of(1L)), takenBy(3), takenBy(1));
    var targets = new Targets(three);
    targets.nonInterrupting().add(3L);
    Result open = deliver(targets, "", List.of(List.of(2L, 3L)), takenBy(2));

    assertEquals(2, assertInstanceOf(Found.class, closed).messages().size());
    assertEquals(Reply.Reason.INTERRUPTED, reasonOf(open));
  }

  @Test
  void shouldNameTheInstanceThatHasTakenTheMessageIfAnotherHasEnded() {
    List<Hit> twins = List.of(subscription(1, "a"), subscription(2, "a"));

    Result result = deliver(twins, List.of(List.of(1L, 2L)), takenBy(2), NOT_OPEN);

    assertEquals(
        List.of(2L),
        assertInstanceOf(Found.class, result).messages().stream()
            .map(each -> each.receivers().getFirst().processInstanceKey())
            .toList());
  }

  @Test
  void shouldNotNameAReceiverThatHasEndedIfSeveralProcessesShareAKey() {
    Hit other = subscription(3, "a", "invoice");
    List<Hit> three = List.of(subscription(1, "a"), subscription(2, "a"), other);

    Result oldestEnded = deliver(three, List.of(List.of(-1L, 2L, 3L)), takenBy(3), NOT_OPEN);
    Result otherEnded =
        deliver(three, List.of(List.of(1L, -3L), List.of(2L)), takenBy(1), takenBy(2));

    assertEquals(List.of(List.of(2L, 3L)), receiversOf(oldestEnded));
    assertEquals(List.of(List.of(1L), List.of(2L)), receiversOf(otherEnded));
  }

  @Test
  void shouldWaitForAMessageThatIsInTransitToAnotherProcess() {
    Hit other = subscription(3, "a", "invoice");
    var targets = new Targets(List.of(subscription(1, "a"), subscription(2, "a"), other));
    targets.inTransit().add(3L);

    Result result =
        deliver(targets, "", List.of(List.of(1L, 3L), List.of(2L)), takenBy(1), takenBy(2));

    assertEquals(List.of(List.of(1L, 3L), List.of(2L)), receiversOf(result));
  }

  @Test
  void shouldReachAnotherProcessWhoseSubscriptionOpensLater() {
    Hit other = subscription(3, "a", "invoice");
    List<Hit> three = List.of(subscription(1, "a"), subscription(2, "a"), other);
    List<Hit> two = List.of(subscription(1, "a"), other);

    Result ofThree = deliver(three, List.of(List.of(1L), List.of(2L, 3L)), takenBy(1), takenBy(2));
    Result ofTwo = deliverClosing(two, takenBy(1), NOT_OPEN, takenBy(3));

    assertEquals(List.of(List.of(1L), List.of(2L, 3L)), receiversOf(ofThree));
    assertEquals(List.of(List.of(1L), List.of(3L)), receiversOf(ofTwo));
  }

  @Test
  void shouldSendOneMessageToNonInterruptingSubscriptionsOfSeveralProcesses() {
    var targets = new Targets(List.of(subscription(1, "a"), subscription(3, "a", "invoice")));
    targets.nonInterrupting().addAll(List.of(1L, 3L));
    targets.inTransit().add(3L);

    Result result = deliver(targets, "", List.of(List.of(1L, 3L)), takenBy(1));

    assertEquals(List.of(List.of(1L, 3L)), receiversOf(result));
  }

  @Test
  void shouldReportThatAnInstanceThatWasNotSelectedHasTakenTheMessage() {
    List<Hit> one = List.of(subscription(1, "a"));
    List<Hit> two = List.of(subscription(1, "a"), subscription(3, "a", "invoice"));

    assertEquals(Reply.Reason.INTERRUPTED, reasonOf(deliverClosing(one, takenBy(9))));
    assertEquals(Reply.Reason.INTERRUPTED, reasonOf(deliverClosing(two, takenBy(1), takenBy(9))));
  }

  @Test
  void shouldNotSearchAllReceiversForEachMessageIfSeveralProcessesShareAKey() {
    // given
    int pairs = 100;
    var subscriptions = new ArrayList<Hit>();
    var closed = new ArrayList<List<Long>>();
    var replies = new Reply[pairs];
    for (int i = 0; i < pairs; i++) {
      long key = 2L * i + 1;
      subscriptions.addAll(List.of(subscription(key, "a"), subscription(key + 1, "a", "invoice")));
      closed.add(List.of(key, key + 1));
      replies[i] = takenBy(key);
    }
    var targets = new Targets(subscriptions);

    // when
    Result result = deliver(targets, "", closed, replies);

    // then
    assertEquals(pairs, assertInstanceOf(Found.class, result).messages().size());
    // Only the searches of the plan, and the last one, return many.
    assertEquals(4, targets.sizes().stream().filter(size -> size > 2).count());
  }

  @Test
  void shouldNameTheInstancesThatWereStillBusyWhenTheWaitEnded() {
    var targets = new Targets(List.of(subscription(1, "a")));
    targets.busy().add(5L);

    Result result = deliver(targets, "order-1", List.of(), takenBy(1));

    assertEquals(
        List.of(new Pending(5, "", true)), assertInstanceOf(Found.class, result).pending());
  }

  private static List<List<Long>> receiversOf(Result result) {
    return assertInstanceOf(Found.class, result).messages().stream()
        .map(each -> each.receivers().stream().map(Receiver::processInstanceKey).toList())
        .toList();
  }

  private static Hit correlation(long key, long messageKey) {
    var values = new Object[Entity.CORRELATED_MESSAGE_SUBSCRIPTION.fields().size()];
    values[CorrelatedMessageSubscriptionFields.MESSAGE_KEY.index()] = messageKey;
    values[CorrelatedMessageSubscriptionFields.ELEMENT_INSTANCE_KEY.index()] = key;
    values[CorrelatedMessageSubscriptionFields.PROCESS_INSTANCE_KEY.index()] = key;
    return new Hit(key, Arrays.asList(values));
  }

  private static Reply takenBy(long instanceKey) {
    return new Reply.Answered(new MessageTaken(1_000 + instanceKey, instanceKey, "<default>"));
  }

  private static Reply.Reason reasonOf(Result result) {
    Reply reply = assertInstanceOf(Failed.class, result).reply();
    return assertInstanceOf(Reply.Refused.class, reply).reason();
  }

  private static Hit subscription(long key, String correlationKey) {
    return subscription(key, correlationKey, "order");
  }

  private static Hit subscription(long key, String correlationKey, String processId) {
    var values = new Object[Entity.MESSAGE_SUBSCRIPTION.fields().size()];
    values[MessageSubscriptionFields.PROCESS_DEFINITION_ID.index()] = processId;
    values[MessageSubscriptionFields.CORRELATION_KEY.index()] = correlationKey;
    values[MessageSubscriptionFields.ELEMENT_INSTANCE_KEY.index()] = key;
    values[MessageSubscriptionFields.PROCESS_INSTANCE_KEY.index()] = key;
    return new Hit(key, Arrays.asList(values));
  }

  /// The subscriptions stay open.
  private static Result deliver(List<Hit> subscriptions, Reply... replies) {
    return deliver(subscriptions, List.of(), replies);
  }

  /// The subscription that takes a message closes.
  private static Result deliverClosing(List<Hit> subscriptions, Reply... replies) {
    var closed = new ArrayList<List<Long>>();
    for (Reply reply : replies)
      closed.add(
          reply instanceof Reply.Answered(MessageTaken taken)
              ? List.of(taken.processInstanceKey())
              : List.of());
    return deliver(subscriptions, closed, replies);
  }

  /// @param closed the subscriptions that take each message; negative for one that ends without it
  private static Result deliver(
      List<Hit> subscriptions, List<List<Long>> closed, Reply... replies) {
    return deliver(new Targets(subscriptions), "", closed, replies);
  }

  private static Result deliver(
      Targets targets, String businessId, List<List<Long>> closed, Reply... replies) {
    var left = new ArrayDeque<>(List.of(replies));
    var closing = new ArrayDeque<>(closed);
    var clock = new FastClock();
    var useCase =
        new MessageDeliveriesUseCase(
            new OpenWork(targets, null),
            (_, _, _, listener) -> {
              Reply reply = left.remove();
              for (long key : closing.isEmpty() ? List.<Long>of() : closing.remove()) {
                Runnable arrival = () -> targets.take(key, reply);
                if (targets.inTransit().contains(key)) clock.delay(arrival);
                else arrival.run();
              }
              listener.onReply(reply);
            },
            clock);
    JsonObject none = JsonObject.empty();
    var all = new Selection("paid", "<default>", null, businessId, none, none, Mode.ALL, null);
    return useCase
        .deliver(TenantScope.OFF, all, 0, none, UnaryOperator.identity())
        .toCompletableFuture()
        .join();
  }

  /// Each reading takes a second.
  private static final class FastClock implements Clock {
    private final Map<Long, Runnable> delayed = new HashMap<>();
    private long seconds;

    void delay(Runnable action) {
      delayed.put(seconds + 3, action);
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public long nanoTime() {
      Runnable due = delayed.remove(++seconds);
      if (due != null) due.run();
      return TimeUnit.SECONDS.toNanos(seconds);
    }
  }

  /// @param busy the instances that run a listener
  /// @param inTransit the subscriptions that get a message only after its reply
  /// @param sizes gets the size of each result
  private record Targets(
      List<Hit> subscriptions,
      List<Long> busy,
      List<Long> inTransit,
      List<Long> nonInterrupting,
      List<Integer> sizes,
      List<Hit> correlations)
      implements CommandTargets {
    Targets(List<Hit> subscriptions) {
      this(
          new ArrayList<>(subscriptions),
          new ArrayList<>(),
          new ArrayList<>(),
          new ArrayList<>(),
          new ArrayList<>(),
          new ArrayList<>());
    }

    void take(long key, Reply reply) {
      if (!nonInterrupting.contains(key))
        subscriptions.removeIf(each -> each.id() == Math.abs(key));
      if (key > 0 && reply instanceof Reply.Answered(MessageTaken taken))
        correlations.add(correlation(key, taken.messageKey()));
    }

    @Override
    public CompletionStage<List<Hit>> search(TenantScope scope, Search search) {
      List<Hit> hits =
          search.entity() == Entity.MESSAGE_SUBSCRIPTION
              ? subscriptions.stream().filter(each -> selects(search.condition(), each)).toList()
              : search.entity() == Entity.CORRELATED_MESSAGE_SUBSCRIPTION
                  ? correlations.stream().filter(each -> selects(search.condition(), each)).toList()
                  : busy.stream().flatMap(key -> ofBusy(search.entity(), key).stream()).toList();
      sizes.add(hits.size());
      return completedFuture(hits);
    }

    private static List<Hit> ofBusy(Entity entity, long key) {
      var values = new Object[entity.fields().size()];
      if (entity == Entity.PROCESS_INSTANCE) {
        values[ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY.index()] = key;
      } else if (entity == Entity.JOB) {
        values[JobFields.ROOT_PROCESS_INSTANCE_KEY.index()] = key;
        values[JobFields.KIND.index()] = ApiJobKind.EXECUTION_LISTENER.name();
      } else {
        return List.of();
      }
      return List.of(new Hit(key, Arrays.asList(values)));
    }

    /// Applies only conditions on the element instance and the message.
    private static boolean selects(Condition condition, Hit hit) {
      return switch (condition) {
        case Condition.All(var all) -> all.stream().allMatch(each -> selects(each, hit));
        case Condition.Compare(var field, _, var keys)
            when field.equals(MessageSubscriptionFields.ELEMENT_INSTANCE_KEY) ->
            keys.contains(hit.id());
        case Condition.Compare(var field, _, var keys)
            when field.equals(CorrelatedMessageSubscriptionFields.MESSAGE_KEY) ->
            keys.contains(hit.value(field));
        default -> true;
      };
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
