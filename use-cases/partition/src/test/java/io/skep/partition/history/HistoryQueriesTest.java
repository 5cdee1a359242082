package io.skep.partition.history;

import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.QueryMessage;
import io.skep.domain.search.ResultForm;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.partition.log.Asker;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.MemoryHistory;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryQueriesTest {
  private static final QueryHistory JOB =
      new QueryHistory(1, QueryForm.write(Search.one(Entity.JOB, 7L)));

  private final BrokerWorld world = new BrokerWorld(2, 1);
  private final MemoryHistory history =
      new MemoryHistory().put(1, Entity.JOB, 7, Map.of("jobKey", 7L));

  private SimulatedPartition partition() {
    var partition = new SimulatedPartition(world, 1, 0, 1);
    partition.elect(0);
    return partition;
  }

  private static List<Hit> hits(Asker asker) {
    byte[] result = assertInstanceOf(QueryResult.HistoryRead.class, asker.response()).result();
    return ResultForm.readHits(Entity.JOB, result).hits();
  }

  @Test
  void shouldAnswerWithoutTheLog() {
    // given
    world.history = Optional.of(history);
    var partition = partition();
    long before = partition.log.committedIndex();

    // when
    Asker asker = partition.submit(JOB);

    // then
    assertEquals(7, hits(asker).getFirst().id());
    partition.log.settle();
    assertEquals(before, partition.log.committedIndex());
  }

  @Test
  void shouldAnswerOnceTheHistoryHasIndexedAllAcknowledgedCommands() {
    // given
    world.history = Optional.of(history);
    var partition = partition();
    partition.deploy(oneTask());
    partition.run(SimulatedPartition.create("order"));
    long position = partition.replica(0).report().processedPosition();
    history.indexedUpTo(position - 1);

    // when
    Asker asker = partition.submit(JOB);

    // then
    assertFalse(asker.isTold());
    history.indexedUpTo(position);
    assertEquals(1, hits(asker).size());
  }

  private static QueryHistory message(QueryMessage message) {
    return new QueryHistory(1, QueryForm.write(message));
  }

  /// Asks a history that does not answer.
  private Asker askInVain(SimulatedPartition partition, long id, long timeoutMs) {
    history.indexedUpTo(-1);
    return partition.submit(
        message(new QueryMessage.Run(Search.one(Entity.JOB, 7L), id, timeoutMs)));
  }

  @Test
  void shouldCancelAQueryAtTheRequestOfItsGateway() {
    // given
    world.history = Optional.of(history);
    var partition = partition();
    Asker first = askInVain(partition, 5, 10_000);
    Asker second = askInVain(partition, 6, 10_000);

    // when
    partition.submit(message(new QueryMessage.Cancel(5)));

    // then
    assertEquals(List.of(true, false), history.cancelled());
    history.indexedUpTo(Long.MAX_VALUE);
    assertEquals(Reply.Reason.TIMEOUT, first.refusal());
    assertEquals(1, hits(second).size());
  }

  @Test
  void shouldCancelAQueryAtItsDeadline() {
    // given
    world.history = Optional.of(history);
    Asker asker = askInVain(partition(), 5, 2_500);
    world.time.pass(2_400);
    assertEquals(List.of(false), history.cancelled());

    // when
    world.time.pass(200);

    // then
    assertEquals(List.of(true), history.cancelled());
    assertEquals(Reply.Reason.TIMEOUT, asker.refusal());
  }

  @Test
  void shouldCancelAQueryWhoseGatewayHasGone() {
    // given
    world.history = Optional.of(history);
    Asker asker = askInVain(partition(), 0, 0);

    // when
    asker.gone = true;
    world.time.pass(RunningQueries.CHECK_MS);

    // then
    assertEquals(List.of(true), history.cancelled());
  }

  @Test
  void shouldAnswerACountQuery() {
    // given
    world.history = Optional.of(history);
    var tally = new Tally(Entity.JOB, Condition.ALWAYS, List.of(Entity.JOB.field("jobKey")), null);

    // when
    Asker asker = partition().submit(new QueryHistory(1, QueryForm.write(tally)));

    // then
    byte[] result = assertInstanceOf(QueryResult.HistoryRead.class, asker.response()).result();
    assertEquals(List.of(new Tally.Group(List.of(7L), 1)), ResultForm.readGroups(result));
  }

  @Test
  void shouldRefuseQueriesAsFollower() {
    world.history = Optional.of(history);
    assertEquals(Reason.NOT_LEADER, partition().submit(1, JOB, null).refusal());
  }

  @Test
  void shouldNotServeStaleDataAsAnIsolatedLeader() {
    // given
    world.history = Optional.of(history);
    var partition = partition();
    partition.member(0).cutOff();

    // when
    Asker asker = partition.submit(JOB);

    // then
    assertFalse(asker.isTold());
    partition.member(0).hearOfOthers();
    assertEquals(Reason.NOT_LEADER, asker.refusal());
  }

  @Test
  void shouldRejectQueriesIfTheHistoryIsDisabled() {
    var rejection = assertInstanceOf(Rejection.class, partition().submit(JOB).answer());
    assertTrue(rejection.message().contains("history is disabled"), rejection.message());
  }

  @Test
  void shouldRejectAMalformedQuery() {
    world.history = Optional.of(history);
    Asker asker = partition().submit(new QueryHistory(1, new byte[] {9}));
    assertEquals(
        Rejection.Reason.INVALID_ARGUMENT,
        assertInstanceOf(Rejection.class, asker.answer()).reason());
  }
}
