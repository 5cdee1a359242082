package io.skep.gateway.privacy;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.ChangeRequest;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.engine.admin.savedview.SavedViewTable;
import io.skep.domain.protocol.PartitionQuery.FindResponses;
import io.skep.domain.protocol.PartitionQuery.FindValues;
import io.skep.domain.protocol.PartitionQuery.ListDocuments;
import io.skep.domain.protocol.PartitionQuery.ListSavedViews;
import io.skep.domain.protocol.PartitionQuery.ReadLayout;
import io.skep.domain.protocol.PartitionQuery.ReadRollouts;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.protocol.QueryResult.DocumentsListed;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import io.skep.domain.protocol.QueryResult.RolloutsRead;
import io.skep.domain.protocol.QueryResult.SavedViewsListed;
import io.skep.domain.protocol.QueryResult.ValuesFound;
import io.skep.domain.protocol.ReplicaReport;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryState;
import io.skep.domain.search.Hits;
import io.skep.domain.search.QueryRejectedException;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.port.in.Batches;
import io.skep.port.in.Erasures;
import io.skep.port.in.TenantScope;
import io.skep.port.in.admin.ClusterOverview;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.Queries;
import io.skep.port.out.FakeMembership;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The gateway has not heard of the move, and partition 1 has.
class ErasureDuringMovesTest {
  private static final ClusterLayout ONE =
      ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 1, 1));

  private ClusterLayout layout = ONE;
  private int searches;
  private List<ClusterOverview.PartitionView> partitions = List.of();

  /// During which search of the state a move happens, 0 for none.
  private int movingAt;

  private static ClusterLayout scaled(ClusterLayout from, int partitionCount) {
    var request = new ChangeRequest(null, List.of(), List.of(), partitionCount, null);
    return from.begin(ChangePlan.steps(from, request), 0).expected();
  }

  private PartitionResponse answer(PartitionRequest request) {
    if (request instanceof ReadLayout) return new LayoutRead(layout, "", true);
    if (request instanceof ListSavedViews)
      return new SavedViewsListed(new SavedViewTable.Page(List.of(), false));
    if (request instanceof ReadRollouts) return new RolloutsRead(List.of());
    if (request instanceof ListDocuments) return new DocumentsListed(List.of());
    if (request instanceof FindResponses)
      return new ValuesFound(new StateSearch.Page(List.of(), null), 0, 0);
    if (!(request instanceof FindValues)) return new Answer.Done(0);
    if (++searches == movingAt) layout = scaled(layout, 2);
    return new ValuesFound(new StateSearch.Page(List.of(), null), 0, 0);
  }

  /// A port whose methods complete with fixed results, and refuse all other calls.
  private static <T> T answering(Class<T> port, Map<String, Object> results) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (_, method, _) -> {
              Object result = results.get(method.getName());
              if (result == null)
                throw new QueryRejectedException(Rejection.Reason.NOT_FOUND, method.getName());
              return completedFuture(result);
            }));
  }

  private Erasures.Result erase() {
    var fixture = new CommandGatewayFixture();
    var membership = FakeMembership.withLeaders(1, 1);
    fixture.brokers.onSend =
        () -> fixture.brokers.last().answer(answer(fixture.brokers.last().command()));
    var state = new StateReads(fixture.gateway(membership), membership);
    var queries = answering(Queries.class, Map.of("search", Hits.NONE));
    var backups = answering(Backups.class, Map.of("all", List.of()));
    var remover =
        new Remover(
            answering(Batches.class, Map.of("create", 7L)),
            fixture.broadcast(membership, new TopologyWatch(membership, fixture.time)),
            membership,
            state,
            queries,
            fixture.time);
    var noBackups = new ClusterOverview.BackupsView(false, List.of(), 0, "");
    var overview =
        new ClusterOverview.Overview(
            true, List.of(), partitions, List.of(), noBackups, null, Zones.NONE);
    var statuses = new ErasureStatuses(() -> completedFuture(overview), backups);
    var erasures =
        new ErasuresUseCase(
            new Selector(queries, state), remover, queries, state, null, backups, statuses, null);
    var target = new Erasures.Target.Values(new SearchedValues(List.of("ada@example.com")));
    return Blocking.await(
        erasures.erase(TenantScope.OFF, Caller.ANYBODY, target, ExpectedCount.ANY));
  }

  private static boolean mentionsAMove(Erasures.Result result) {
    return result.receipt().notSearched().stream().anyMatch(place -> place.contains("moving"));
  }

  @Test
  void shouldNotBeginWithAnOutdatedLayout() {
    layout = scaled(ONE, 2);

    assertThrows(QueryRejectedException.class, this::erase);
    assertEquals(0, searches);
  }

  @Test
  void shouldBeIncompleteIfSlotsMoveBeforeTheMessagesAreRemoved() {
    movingAt = 1;

    var failure = assertThrows(Erasures.IncompleteException.class, this::erase);

    assertTrue(failure.getMessage().contains("after the cluster change"), failure::getMessage);
  }

  @Test
  void shouldPutALaterMoveOnTheReceipt() {
    assertFalse(mentionsAMove(erase()));

    movingAt = searches + 2;

    assertTrue(mentionsAMove(erase()));
  }

  @Test
  void shouldPutAGapOfTheHistoryOnTheReceipt() {
    assertFalse(erase().receipt().notSearched().toString().contains("gap"));

    var gaps = List.of(new HistoryGap(0, 0, 1_000, 2_000));
    var history = new QueryResult.HistoryStatus(1, HistoryState.READY, 0, 0, gaps, "");
    var report = new ReplicaReport(1, true, 0, history, null, 0);
    var replicas = List.of(new ClusterOverview.ReplicaView(0, null, true, report));
    partitions =
        List.of(
            new ClusterOverview.PartitionView(
                1, ClusterOverview.PartitionHealth.HEALTHY, 0, replicas));

    assertTrue(erase().receipt().notSearched().toString().contains("gap"));
  }

  @Test
  void shouldNoticeSlotsThatHaveMovedAwayAndBack() {
    ClusterLayout two = scaled(ONE, 2);
    var moreBrokers = new ChangeRequest(null, List.of(1), List.of(), null, null);

    assertTrue(scaled(scaled(two, 3), 2).mayHaveMovedSlotsSince(two));
    assertFalse(two.mayHaveMovedSlotsSince(two));
    assertFalse(
        two.begin(ChangePlan.steps(two, moreBrokers), 0).expected().mayHaveMovedSlotsSince(two));
  }
}
