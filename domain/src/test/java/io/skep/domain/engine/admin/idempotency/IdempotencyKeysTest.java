package io.skep.domain.engine.admin.idempotency;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.access.Grants;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.InstanceCompleted;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Answer.KeyInUse;
import io.skep.domain.engine.Answer.KeyReserved;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.ReserveKey;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.StoreResponse;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.ResultRequest;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Commands with idempotency keys on three partitions. The fixture checks after each command that
/// the events and a checkpoint give the same state.
class IdempotencyKeysTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Command CREATE = createCommand("order", "{}");
  private static final Command AWAIT =
      new CreateProcessInstance(
          "order", -1, -1, json("{\"name\":\"Ada\"}"), new ResultRequest(List.of()), TENANT);

  private final Partitions partitions = new Partitions(3);
  private final KeyedRequest key = key(1, DAY);
  private final KeyedRequest otherRequest = new KeyedRequest(1, 1, 99, DAY.toMillis(), false);
  private final EngineFixture home = partitions.get(key.home(3));

  private static KeyedRequest key(long id, Duration retention) {
    return new KeyedRequest(id, id, 7, retention.toMillis(), false);
  }

  private static Answer send(EngineFixture partition, Command command, KeyedRequest key) {
    return partition.process(new IdempotentCommand(command, key)).answer();
  }

  @BeforeEach
  void deploy() {
    partitions.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
  }

  @Test
  void shouldRunOnceUntilTheKeyExpires() {
    // given
    var first = assertInstanceOf(InstanceCreated.class, send(home, CREATE, key));
    home.work("work");
    home.pass(DAY.minusMillis(1));
    home.restart();

    // when
    var repeat = home.process(new IdempotentCommand(CREATE, key));

    // then
    assertEquals(first, repeat.answer());
    assertEquals(List.of(), repeat.events());
    assertEquals(List.of(), repeat.records());
    assertRejected(Reason.INVALID_ARGUMENT, send(home, CREATE, otherRequest));
    home.pass(Duration.ofMillis(1));
    assertNotEquals(first, assertInstanceOf(InstanceCreated.class, send(home, CREATE, key)));
    home.work("work");
    home.pass(DAY.plusMillis(KeyPage.MAX_DELAY_MS));
    assertEquals(0, home.state().idempotencyKeys().count());
    partitions.assertNothingLeft();
  }

  @Test
  void shouldRepeatARejectionUnlessTheRequestMayRunAgain() {
    // given
    Command create = createCommand("later", "{}");
    var retried = new KeyedRequest(2, 2, 7, DAY.toMillis(), true);
    Answer first = send(home, create, key);
    assertRejected(Reason.NOT_FOUND, first);
    assertRejected(Reason.NOT_FOUND, send(home, create, retried));

    // when
    partitions.deploy(ModelBuilder.process("later").start("start").end("end"));

    // then
    assertEquals(first, send(home, create, key));
    assertInstanceOf(InstanceCreated.class, send(home, create, retried));
  }

  @Test
  void shouldRunAForbiddenCommandOnceItIsPermitted() {
    assertRejected(Reason.FORBIDDEN, send(home, PermittedCommand.of(CREATE, Grants.NONE), key));

    assertRejected(Reason.INVALID_ARGUMENT, send(home, CREATE, otherRequest));
    assertInstanceOf(InstanceCreated.class, send(home, CREATE, key));
  }

  @Test
  void shouldStoreAResultThatComesLater() {
    // given
    assertNull(send(home, AWAIT, key));
    home.restart();
    assertInstanceOf(KeyInUse.class, send(home, AWAIT, key));

    // when
    home.work("work");

    // then
    var result = assertInstanceOf(InstanceCompleted.class, send(home, AWAIT, key));
    assertEquals(home.replies().getLast().answer(), result);
    assertFalse(home.state().idempotencyKeys().hasWaiting());
  }

  @Test
  void shouldNotRunAgainAfterAnAwaitedInstanceWasCanceled() {
    send(home, AWAIT, key);

    home.cancel(home.element("work").processInstanceKey());

    assertRejected(Reason.INVALID_STATE, send(home, AWAIT, key));
    assertEquals(List.of(), home.elements("work"));
  }

  @Test
  void shouldFollowARedirectionAfterItsReasonIsGone() {
    // given
    int other = key.home(3) % 3 + 1;
    var details = new InstanceDetails(List.of(), partitions.correlationKeyOf(other), List.of());
    Command create = createCommand("order", "{}").with(List.of(), details);
    partitions.get(1).process(new ConfigureUniqueness(true));
    partitions.settle();
    assertEquals(new Answer.Redirected(other), send(home, create, key));
    var first = assertInstanceOf(InstanceCreated.class, send(partitions.get(other), create, key));

    // when
    partitions.get(1).process(new ConfigureUniqueness(false));
    partitions.settle();

    // then
    assertEquals(new Answer.Redirected(other), send(home, create, key));
    assertEquals(first, send(partitions.get(other), create, key));
  }

  @Test
  void shouldKeepTheResponseOfAnAddedPartitionAtTheHome() {
    // given
    EngineFixture added = partitions.add();
    partitions.get(1).process(new SetPartitionCount(4));
    partitions.settle();
    partitions.deploy(ModelBuilder.process("own").start("start").task("work").end("end"));
    Command cancel = new CancelProcessInstance(added.create("own"));
    assertInstanceOf(KeyReserved.class, home.process(new ReserveKey(key, 0)).answer());
    assertRejected(Reason.INVALID_ARGUMENT, home.process(new ReserveKey(otherRequest, 0)).answer());

    // when
    var first = assertInstanceOf(Answer.Done.class, send(added, cancel, key));
    partitions.deliver(4, key.home(3), Integer.MAX_VALUE);

    // then
    assertEquals(first, home.process(new ReserveKey(key, 0)).answer());
  }

  @Test
  void shouldLetOneAttemptAtATimeRunACall() {
    // given
    byte[] response = StoredResponses.encode(new Answer.Done(5));
    assertInstanceOf(KeyReserved.class, home.process(new ReserveKey(key, 1)).answer());
    assertInstanceOf(KeyInUse.class, home.process(new ReserveKey(key, 2)).answer());
    home.process(new StoreResponse(key, 2, new byte[0]));
    assertInstanceOf(KeyInUse.class, home.process(new ReserveKey(key, 3)).answer());

    // when
    home.process(new StoreResponse(key, 1, new byte[0]));
    assertInstanceOf(KeyReserved.class, home.process(new ReserveKey(key, 4)).answer());
    home.process(new StoreResponse(key, 4, response));
    home.process(new StoreResponse(key, 4, new byte[0]));

    // then
    assertEquals(new Answer.Done(5), home.process(new ReserveKey(key, 5)).answer());
  }

  @Test
  void shouldStoreARejectionInPlaceOfAResponseThatIsTooLarge() {
    var large = new Answer.CallResponse(200, "text/plain", new byte[StoredResponses.MAX_BYTES]);

    assertRejected(Reason.INVALID_STATE, StoredResponses.decode(StoredResponses.encode(large)));
  }

  /// Few IDs share their first half, as keys whose index entries collide would.
  @Test
  void shouldAgreeWithAMapOfKeysAcrossPagesAndRestarts() {
    record Known(Answer answer, long expiresAtMs) {}
    long seed = Seeds.first();
    var random = new Random(seed);
    var known = new HashMap<Integer, Known>();
    Command publish = new PublishMessage("paid", "a", 0, "", json("{}"), TENANT);
    long lastMessageKey = 0;

    for (int i = 0; i < 600; i++) {
      if (random.nextInt(60) == 0) home.pass(Duration.ofSeconds(random.nextInt(90)));
      if (random.nextInt(100) == 0) home.restart();
      int id = random.nextInt(200);
      long retentionMs = random.nextInt(80) == 0 ? 1_000 : 120_000;
      Answer answer = send(home, publish, new KeyedRequest(id % 50, id, 7, retentionMs, false));

      Known before = known.get(id);
      if (before != null && before.expiresAtMs() > home.nowMs()) {
        assertEquals(before.answer(), answer, "seed " + seed);
        continue;
      }
      long messageKey = assertInstanceOf(Answer.Done.class, answer).key();
      assertTrue(messageKey > lastMessageKey, "seed " + seed);
      lastMessageKey = messageKey;
      known.put(id, new Known(answer, home.nowMs() + retentionMs));
    }

    home.pass(DAY);
    assertEquals(0, home.state().idempotencyKeys().count(), "seed " + seed);
    partitions.assertNothingLeft();
  }
}
