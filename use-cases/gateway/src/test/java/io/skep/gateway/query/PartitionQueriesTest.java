package io.skep.gateway.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.reach.Reachability;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.search.Hits;
import io.skep.domain.search.LocalResult;
import io.skep.domain.search.Page;
import io.skep.domain.search.Query;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.QueryMessage;
import io.skep.domain.search.Reach;
import io.skep.domain.search.ResultForm;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.MemoryHistory;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.history.Cancellation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class PartitionQueriesTest {
  private static final Entity JOB = Entity.JOB;
  private static final Search ALL =
      new Search(JOB, Condition.ALWAYS, List.of(), Page.first(10), false);

  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final FakeBrokers brokers = fixture.brokers;
  private final MemoryHistory history =
      new MemoryHistory()
          .put(1, JOB, job(1, 5), Map.of("jobKey", job(1, 5), "type", "pay"))
          .put(2, JOB, job(2, 3), Map.of("jobKey", job(2, 3), "type", "pay"))
          .put(3, JOB, job(3, 1), Map.of("jobKey", job(3, 1), "type", "ship"));

  private static long job(int partition, long counter) {
    return Routing.key(partition, counter);
  }

  private PartitionQueries queries(FakeMembership membership) {
    return new PartitionQueries(
        fixture.gateway(membership),
        membership,
        new TopologyWatch(membership, fixture.time),
        fixture.time,
        GatewaySettings.defaults());
  }

  private void answer(FakeBrokers.Sent sent) {
    Query query = QueryForm.read(assertInstanceOf(QueryHistory.class, sent.command()).query());
    sent.answer(
        new HistoryRead(
            switch (query) {
              case Search search ->
                  ResultForm.write(
                      search,
                      history.search(sent.partitionId(), 0, search).toCompletableFuture().join(),
                      1_000_000);
              case Tally tally ->
                  ResultForm.write(
                      history.count(sent.partitionId(), 0, tally).toCompletableFuture().join());
            }));
  }

  @Test
  void shouldFindWhatIsOnAnyPartition() {
    // given
    PartitionQueries queries = queries(FakeMembership.withLeaders(3, 3));

    // when
    var found = queries.search(ALL, Cancellation.NEVER).toCompletableFuture();
    List.copyOf(brokers.sent).forEach(this::answer);

    // then
    assertEquals(List.of(1, 2, 3), brokers.partitions());
    Hits hits = found.join();
    assertEquals(
        List.of(job(1, 5), job(2, 3), job(3, 1)), hits.hits().stream().map(Hit::id).toList());
    assertEquals(3, hits.total());
  }

  private static void readDefinition(PartitionQueries queries) {
    var _ = queries.search(Search.one(Entity.PROCESS_DEFINITION, job(1, 9)), Cancellation.NEVER);
  }

  @Test
  void shouldWaitForAnElectionBeforeItReadsDefinitionsFromAnotherPartition() {
    // given
    var membership = FakeMembership.withLeaders(3, 3);
    PartitionQueries queries = queries(membership);

    // when
    membership.lead(1, -1);
    readDefinition(queries);
    fixture.time.pass(DefinitionSource.ELECTION_MS - 1);
    membership.lead(1, 2);

    // then
    assertEquals(List.of(1), brokers.partitions());

    // when
    answer(brokers.last());
    membership.lead(1, -1);
    membership.lead(2, -1);
    readDefinition(queries);
    fixture.time.pass(DefinitionSource.ELECTION_MS);
    readDefinition(queries);

    // then: only the first of them has waited
    assertEquals(List.of(1, 3, 3), brokers.partitions());
  }

  @Test
  void shouldReadDefinitionsFromAnotherPartitionIfTheFirstLeaderDoesNotRespond() {
    // given
    var membership = FakeMembership.withLeaders(3, 3);
    membership.reachability = new Reachability(List.of(0), List.of(), List.of());

    // when
    readDefinition(queries(membership));

    // then
    assertEquals(List.of(2), brokers.partitions());
  }

  @Test
  void shouldRefuseToReadDefinitionsWithoutAnyLeader() {
    // given
    var membership = new FakeMembership(3, 3);
    membership.publish();
    var search = Search.one(Entity.CLUSTER_VARIABLE, job(1, 9));

    // when
    var found = queries(membership).search(search, Cancellation.NEVER).toCompletableFuture();
    fixture.time.pass(GatewaySettings.defaults().requestTimeout().toMillis());

    // then
    assertInstanceOf(ReadingException.class, found.exceptionNow());
  }

  private static QueryMessage.Run run(FakeBrokers.Sent sent) {
    return (QueryMessage.Run) QueryForm.readMessage(((QueryHistory) sent.command()).query());
  }

  /// Has the first two partitions leave everything to the archive. An older broker leads the third.
  private List<ArchiveShare> answerLocally() {
    List<ArchiveShare> shares =
        List.of(
            new ArchiveShare(1, 0, 5, 0, List.of(job(1, 7)), List.of()),
            new ArchiveShare(2, 0, 6, 0, List.of(), List.of()));
    List<FakeBrokers.Sent> asked = List.copyOf(brokers.sent);
    for (ArchiveShare share : shares) {
      FakeBrokers.Sent sent = asked.get(share.partitionId() - 1);
      assertEquals(Reach.LOCAL, run(sent).reach());
      sent.answer(
          new HistoryRead(
              run(sent).query() instanceof Search search
                  ? ResultForm.write(search, new LocalResult<>(Hits.NONE, share), 1_000)
                  : ResultForm.write(new LocalResult<List<Tally.Group>>(List.of(), share))));
    }
    answer(asked.getLast());
    return shares;
  }

  @Test
  void shouldAskOneBrokerForTheArchiveOfAllPartitions() {
    // given
    var found = queries(FakeMembership.withLeaders(3, 3)).search(ALL, Cancellation.NEVER);

    // when
    List<ArchiveShare> shares = answerLocally();
    Hits archived = history.search(1, 0, ALL).toCompletableFuture().join();
    brokers.last().answer(new HistoryRead(ResultForm.write(ALL, archived, 1_000)));

    // then
    assertEquals(List.of(1, 2, 3, 2), brokers.partitions());
    assertEquals(new Reach.Archive(shares, true), run(brokers.last()).reach());
    Hits hits = found.toCompletableFuture().join();
    assertEquals(List.of(job(1, 5), job(3, 1)), hits.hits().stream().map(Hit::id).toList());
    assertEquals(2, hits.total());
  }

  @Test
  void shouldAddTheGroupsOfTheArchive() {
    // given
    var tally = new Tally(JOB, Condition.ALWAYS, List.of(JobFields.TYPE), null);
    var counted = queries(FakeMembership.withLeaders(3, 3)).count(tally, Cancellation.NEVER);

    // when
    List<ArchiveShare> shares = answerLocally();
    var archived = List.of(new Tally.Group(List.of("ship"), 4));
    brokers.last().answer(new HistoryRead(ResultForm.write(archived)));

    // then
    assertEquals(List.of(1, 2, 3, 2), brokers.partitions());
    assertEquals(new Reach.Archive(shares, true), run(brokers.last()).reach());
    assertEquals(
        List.of(new Tally.Group(List.of("ship"), 5)), counted.toCompletableFuture().join());
  }

  @Test
  void shouldHaveEachPartitionReadItsArchiveIfAnOlderBrokerRejectsTheRequest() {
    // given
    var found = queries(FakeMembership.withLeaders(3, 3)).search(ALL, Cancellation.NEVER);
    answerLocally();

    // when
    brokers.last().answer(new Rejection(Rejection.Reason.INVALID_ARGUMENT, "unknown query"));

    // then
    assertEquals(List.of(1, 2, 3, 2, 1, 2, 3), brokers.partitions());
    for (FakeBrokers.Sent sent : List.copyOf(brokers.sent).subList(4, 7)) {
      assertEquals(Reach.WHOLE, run(sent).reach());
      answer(sent);
    }
    assertEquals(3, found.toCompletableFuture().join().total());
  }

  @Test
  void shouldAskPartitionsOneByOneForALargeQuery() {
    // given
    String type = "t".repeat((int) (GatewaySettings.defaults().heapBytes() / 64));
    Condition others = Condition.compare(JobFields.TYPE, Operator.NOT_EQUAL, type);
    var search = new Search(JOB, others, List.of(), Page.first(10), false);

    // when
    var found = queries(FakeMembership.withLeaders(3, 3)).search(search, Cancellation.NEVER);

    // then
    for (int asked = 1; asked <= 3; asked++) {
      assertEquals(asked, brokers.sent.size());
      answer(brokers.sent.getLast());
    }
    assertEquals(3, found.toCompletableFuture().join().total());
  }

  @Test
  void shouldCancelWhatPartitionsStillWorkOnWhenTheClientGoes() {
    // given
    var client = new Cancellation();
    var found = queries(FakeMembership.withLeaders(3, 3)).search(ALL, client).toCompletableFuture();
    List<FakeBrokers.Sent> asked = List.copyOf(brokers.sent);
    answer(asked.get(1));

    // when
    client.cancel();

    // then
    assertTrue(found.isCompletedExceptionally());
    assertEquals(List.of(1, 2, 3, 1, 3), brokers.partitions());
    var first = assertInstanceOf(QueryMessage.Run.class, message(asked.getFirst()));
    assertEquals(GatewaySettings.defaults().requestTimeout().toMillis(), first.timeoutMs());
    assertEquals(new QueryMessage.Cancel(first.id()), message(brokers.sent.get(3)));
  }

  @Test
  void shouldQueryNoPartitionForAClientThatHasCancelled() {
    // given
    var client = new Cancellation();
    client.cancel();

    // when
    var found = queries(FakeMembership.withLeaders(3, 3)).search(ALL, client).toCompletableFuture();

    // then
    assertTrue(found.isCompletedExceptionally());
    assertEquals(List.of(), brokers.sent);
  }

  private static QueryMessage message(FakeBrokers.Sent sent) {
    return QueryForm.readMessage(assertInstanceOf(QueryHistory.class, sent.command()).query());
  }

  @Test
  void shouldAskTheKeysPartitionOnly() {
    // given
    PartitionQueries queries = queries(FakeMembership.withLeaders(3, 3));

    // when
    var found =
        queries.search(Search.one(JOB, job(2, 3)), Cancellation.NEVER).toCompletableFuture();
    brokers.sent.forEach(this::answer);

    // then
    assertEquals(List.of(2), brokers.partitions());
    assertEquals("pay", JobFields.TYPE.of(found.join().hits().getFirst()));
  }

  @Test
  void shouldFindNothingUnderKeysOfNoPartition() {
    PartitionQueries queries = queries(FakeMembership.withLeaders(3, 3));
    for (long key : new long[] {0, 7, -1, job(4, 1)})
      assertTrue(
          queries
              .search(Search.one(JOB, key), Cancellation.NEVER)
              .toCompletableFuture()
              .join()
              .hits()
              .isEmpty());
    assertEquals(List.of(), brokers.sent);
  }

  @Test
  void shouldAskOnePartitionForWhatAllHave() {
    // given
    PartitionQueries queries = queries(FakeMembership.withLeaders(3, 3));

    // when
    var _ = queries.search(Search.one(Entity.PROCESS_DEFINITION, job(1, 9)), Cancellation.NEVER);

    // then
    assertEquals(List.of(1), brokers.partitions());
  }

  @Test
  void shouldAskOnlyThePartitionThatHasAllKeysOfAList() {
    // given
    PartitionQueries queries = queries(FakeMembership.withLeaders(3, 3));

    // when
    for (int other : List.of(2, 3)) {
      Condition listed = JobFields.JOB_KEY.in(List.of(job(2, 1), job(other, 2)));
      var _ = queries.count(new Tally(JOB, listed, List.of(), null), Cancellation.NEVER);
    }

    // then
    assertEquals(List.of(2, 1, 2, 3), brokers.partitions());
  }

  @Test
  void shouldAddUpCounts() {
    // given
    PartitionQueries queries = queries(FakeMembership.withLeaders(3, 3));
    var tally = new Tally(JOB, Condition.ALWAYS, List.of(JOB.field("type")), null);

    // when
    var found = queries.count(tally, Cancellation.NEVER).toCompletableFuture();
    brokers.sent.forEach(this::answer);

    // then
    assertEquals(
        List.of(new Tally.Group(List.of("pay"), 2), new Tally.Group(List.of("ship"), 1)),
        found.join());
  }

  @Test
  void shouldAskAgainIfTheLeaderIsLostMeanwhile() {
    // given
    PartitionQueries queries = queries(FakeMembership.withLeaders(1, 1));

    // when
    var found = queries.search(ALL, Cancellation.NEVER).toCompletableFuture();
    brokers.last().refuse(Reason.INTERRUPTED);
    assertFalse(found.isDone());
    answer(brokers.last());

    // then
    assertEquals(1, found.join().total());
  }

  @Test
  void shouldSayWhatIsWrong() {
    // given
    PartitionQueries queries = queries(FakeMembership.withLeaders(1, 1));

    // when
    var found = queries.search(ALL, Cancellation.NEVER).toCompletableFuture();
    brokers.last().answer(new Rejection(Rejection.Reason.INVALID_STATE, "there is no history"));

    // then
    assertEquals("there is no history", failure(found).getMessage());
  }

  @Test
  void shouldSayThatAnOlderBrokerCannotReadTheSearch() {
    // given
    PartitionQueries queries = queries(FakeMembership.withLeaders(1, 1));

    // when
    var found = queries.search(ALL, Cancellation.NEVER).toCompletableFuture();
    brokers.last().answer(new Rejection(Rejection.Reason.INVALID_ARGUMENT, "no such field"));

    // then
    String message = failure(found).getMessage();
    assertTrue(message.endsWith("upgrade them, then try again. Cause: no such field"), message);
  }

  @Test
  void shouldWaitForABrokerUntilTheTimeOut() {
    // given
    PartitionQueries queries = queries(new FakeMembership(1, 0));

    // when
    var found = queries.search(ALL, Cancellation.NEVER).toCompletableFuture();
    fixture.time.pass(GatewaySettings.defaults().requestTimeout().toMillis() - 1);
    assertFalse(found.isDone());
    fixture.time.pass(1);

    // then
    assertTrue(failure(found).getMessage().contains("none is known"));
  }

  private static ReadingException failure(CompletableFuture<?> found) {
    var failure = assertThrows(CompletionException.class, found::join);
    return assertInstanceOf(ReadingException.class, failure.getCause());
  }
}
