package io.skep.e2e.faults;

import static io.skep.e2e.faults.Reply.DONE;
import static io.skep.e2e.faults.Violation.Kind.DUPLICATED;
import static io.skep.e2e.faults.Violation.Kind.JOB_AFTER_COMPLETION;
import static io.skep.e2e.faults.Violation.Kind.JOB_WITH_TWO_WORKERS;
import static io.skep.e2e.faults.Violation.Kind.LOST;
import static io.skep.e2e.faults.Violation.Kind.MESSAGE_OVERTAKEN;
import static io.skep.e2e.faults.Violation.Kind.NOT_LINEARIZABLE;
import static io.skep.e2e.faults.Violation.Kind.STUCK;
import static io.skep.e2e.faults.Violation.Kind.UNCAUSED_EFFECT;
import static io.skep.e2e.faults.Violation.Kind.UNEXPECTED_ERROR;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Small histories, with times in seconds. The timeout of jobs is 5 seconds.
class CheckerTest {
  private static final Reply UNKNOWN = new Reply.Unknown("timeout");
  private static final Reply REFUSED = new Reply.Refused("no leader");
  private static final Reply NOT_FOUND = new Reply.NotFound();
  private static final long INSTANCE = 1;
  private static final long JOB = 2;

  private final List<Call> calls = new ArrayList<>();

  @Test
  void shouldAcceptEitherValueDuringAWrite() {
    write(0, 1, "a", DONE);
    write(2, 9, "b", DONE);
    read(3, 4, "a");
    read(5, 6, "b");

    assertFinds();
  }

  @Test
  void shouldAcceptAnUnknownWriteThatRunsLateOrNever() {
    write(0, 1, "late", UNKNOWN);
    write(0, 1, "never", UNKNOWN);
    write(2, 3, "a", DONE);
    read(4, 5, "a");
    read(6, 7, "late");

    assertFinds();
  }

  @Test
  void shouldFindAStaleRead() {
    write(0, 1, "a", DONE);
    write(2, 3, "b", DONE);
    read(4, 5, "a");

    assertFinds(NOT_LINEARIZABLE);
  }

  @Test
  void shouldFindALostFirstWrite() {
    write(0, 1, "a", DONE);
    add(2, 3, new Request.Read(INSTANCE), new Reply.Variables(Map.of()));

    assertFinds(NOT_LINEARIZABLE);
  }

  @Test
  void shouldFindAWriteThatRanTwice() {
    write(0, 1, "a", UNKNOWN);
    read(2, 3, "a");
    write(4, 5, "b", DONE);
    read(6, 7, "b");
    read(8, 9, "a");

    assertFinds(NOT_LINEARIZABLE);
  }

  @Test
  void shouldFindARefusedWriteThatRan() {
    write(0, 1, "a", REFUSED);
    read(2, 3, "a");

    assertFinds(UNCAUSED_EFFECT);
  }

  @Test
  void shouldJudgeRegistersAsASearchOfAllOrdersDoes() {
    Seeds.of(
        2_000,
        random -> {
          // given
          calls.clear();
          int writes = 1 + random.nextInt(3);
          for (int i = 0; i < 7; i++) {
            int from = random.nextInt(12);
            int to = from + random.nextInt(5);
            if (i < writes) write(from, to, "v" + i, random.nextInt(3) == 0 ? UNKNOWN : DONE);
            else if (random.nextBoolean()) read(from, to, "v" + random.nextInt(writes));
          }

          // when
          List<Violation> violations = Checker.check(calls);

          // then
          assertEquals(hasOrder(calls, ""), violations.isEmpty(), () -> calls + ": " + violations);
        });
  }

  private static boolean hasOrder(List<Call> left, String value) {
    if (left.isEmpty()) return true;
    for (Call next : left) {
      if (left.stream().anyMatch(other -> other.precedes(next))) continue;
      if (next.reply() instanceof Reply.Variables(var read) && !read.containsValue(value)) continue;
      var rest = new ArrayList<>(left);
      rest.remove(next);
      if (hasOrder(rest, next.request() instanceof Request.Write write ? write.value() : value))
        return true;
    }
    return false;
  }

  @Test
  void shouldFindAnInstanceThatASearchMisses() {
    add(0, 1, new Request.Lookup(INSTANCE), NOT_FOUND);

    assertFinds(LOST);
  }

  @Test
  void shouldFindAnUnexpectedError() {
    write(0, 1, "a", new Reply.Unexpected("500"));

    assertFinds(UNEXPECTED_ERROR);
  }

  @Test
  void shouldAcceptASecondWorkerAfterTheTimeout() {
    poll(0, 1, JOB, 5);
    push(5, 10);
    complete(6, 7, "slow", DONE);
    complete(6, 7, "next", NOT_FOUND);

    assertFinds();
  }

  @Test
  void shouldAcceptAPushedJobThatArrivesAfterItsCompletion() {
    poll(5, 6, JOB, 10);
    complete(6, 7, "t", DONE);
    push(20, 5);

    assertFinds();
  }

  @Test
  void shouldFindASecondWorkerWithinTheTimeout() {
    poll(0, 1, JOB, 5);
    push(4, 9);

    assertFinds(JOB_WITH_TWO_WORKERS);
  }

  @Test
  void shouldFindATimeoutThatAWrongClockEndedEarly() {
    poll(0, 1, JOB, 5);
    push(2, 3_600);

    assertFinds(JOB_WITH_TWO_WORKERS);
  }

  @Test
  void shouldFindASecondJobOfAnOrder() {
    poll(0, 1, JOB, 5);
    poll(10, 11, JOB + 1, 15);

    assertFinds(DUPLICATED);
  }

  @Test
  void shouldFindAJobThatWasCompletedTwice() {
    complete(0, 1, "one", DONE);
    complete(0, 1, "other", DONE);

    assertFinds(DUPLICATED);
  }

  @Test
  void shouldFindACompletedJobThatIsPolledOrPushed() {
    complete(0, 1, "t", DONE);
    poll(2, 3, JOB, 7);
    push(10, 15);

    assertFinds(JOB_AFTER_COMPLETION, JOB_AFTER_COMPLETION);
  }

  @Test
  void shouldFindAJobThatVanished() {
    complete(0, 1, "refused", REFUSED);
    complete(2, 3, "missing", NOT_FOUND);
    complete(4, 5, "later", UNKNOWN);

    assertFinds(LOST);
  }

  @Test
  void shouldAcceptOrdersWithOrWithoutTheEffectsOfUnknownCalls() {
    create(UNKNOWN);
    publish(0, "a", UNKNOWN);
    publish(2, "b", DONE);
    publish(4, "c", DONE);
    complete(6, 7, "t", UNKNOWN);

    assertFindsIn(List.of());
    assertFindsIn(List.of(completed("a", "b")));
    assertFindsIn(List.of(completed("b", "a")));
    assertFindsIn(List.of(completed("b", "c")));
  }

  @Test
  void shouldFindALostInstance() {
    create(new Reply.Created(INSTANCE));

    assertFindsIn(List.of(), LOST);
  }

  @Test
  void shouldFindAnInstanceThatWasCreatedTwice() {
    order();
    var second = new StoredOrder("o", INSTANCE + 1, false, List.of(), "");

    assertFindsIn(List.of(completed("a", "b"), second), DUPLICATED);
  }

  @Test
  void shouldFindARefusedCreationThatRan() {
    order();
    calls.removeFirst();
    create(REFUSED);

    assertFindsIn(List.of(completed("a", "b")), UNCAUSED_EFFECT);
  }

  @Test
  void shouldFindMessagesThatAreDuplicatedSkippedReorderedOrRefused() {
    order();
    publish(4, "c", UNKNOWN);
    publish(4, "d", REFUSED);

    assertFindsIn(List.of(completed("a", "b")));
    assertFindsIn(List.of(completed("a", "a")), DUPLICATED);
    assertFindsIn(List.of(completed("a", "c")), MESSAGE_OVERTAKEN);
    assertFindsIn(List.of(completed("b", "a")), MESSAGE_OVERTAKEN);
    assertFindsIn(List.of(completed("a", "d")), UNCAUSED_EFFECT);
  }

  @Test
  void shouldFindAMessageThatNeverArrives() {
    order();
    calls.removeLast();

    assertFindsIn(List.of(new StoredOrder("o", INSTANCE, false, List.of("a"), "")), STUCK);
  }

  @Test
  void shouldFindACompletionThatWasReplacedByARefusedOne() {
    order();
    complete(6, 7, "other", NOT_FOUND);
    var stored = new StoredOrder("o", INSTANCE, true, List.of("a", "b"), "other");

    assertFindsIn(List.of(stored), UNCAUSED_EFFECT, LOST);
  }

  private void order() {
    create(new Reply.Created(INSTANCE));
    publish(0, "a", DONE);
    publish(2, "b", DONE);
    complete(6, 7, "t", DONE);
  }

  private static StoredOrder completed(String first, String second) {
    return new StoredOrder("o", INSTANCE, true, List.of(first, second), "t");
  }

  private void write(int from, int to, String value, Reply reply) {
    add(from, to, new Request.Write(INSTANCE, List.of("x"), value), reply);
  }

  private void read(int from, int to, String value) {
    add(from, to, new Request.Read(INSTANCE), new Reply.Variables(Map.of("x", value)));
  }

  private void create(Reply reply) {
    add(0, 1, new Request.Create("o", "work", false), reply);
  }

  private void publish(int from, String message, Reply reply) {
    add(from, from + 1, new Request.Publish("o", message), reply);
  }

  private void poll(int from, int to, long jobKey, long deadline) {
    add(from, to, new Request.Poll("work"), job(jobKey, deadline));
  }

  private void push(int at, long deadline) {
    add(at, at, new Request.Push("work"), job(JOB, deadline));
  }

  private static Reply job(long key, long deadline) {
    return new Reply.Jobs(List.of(new Reply.Job("o", key, deadline * 1_000)));
  }

  private void complete(int from, int to, String token, Reply reply) {
    add(from, to, new Request.Complete("o", JOB, token), reply);
  }

  private void add(int from, int to, Request request, Reply reply) {
    Instant invoked = Instant.ofEpochSecond(from);
    calls.add(new Call(0, Call.Api.GRPC, request, invoked, Instant.ofEpochSecond(to), reply));
  }

  private void assertFinds(Violation.Kind... expected) {
    assertKinds(Checker.check(calls), expected);
  }

  private void assertFindsIn(List<StoredOrder> stored, Violation.Kind... expected) {
    assertKinds(Checker.check(calls, stored), expected);
  }

  private static void assertKinds(List<Violation> found, Violation.Kind... expected) {
    assertEquals(List.of(expected), found.stream().map(Violation::kind).toList(), found::toString);
  }
}
