package io.skep.gateway.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.gateway.query.QueryFixture;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.MessageDiagnoses.Diagnosis;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A message `Paid` for `A-1` of the tenant `a` is published at 100 and expires at 200.
class MessageDiagnosesTest {
  private static final long MESSAGE = Routing.key(1, 1);

  private final QueryFixture history =
      new QueryFixture()
          .with(
              Entity.MESSAGE,
              MESSAGE,
              "name",
              "Paid",
              "correlationKey",
              "A-1",
              "tenantId",
              "a",
              "state",
              "EXPIRED",
              "publishDate",
              100L,
              "deadline",
              200L);
  private int keys = 1;

  private void subscription(String name, String key, String tenant, String state, long changedMs) {
    history.with(
        Entity.MESSAGE_SUBSCRIPTION,
        Routing.key(1 + keys % 3, ++keys),
        "messageName",
        name,
        "correlationKey",
        key,
        "tenantId",
        tenant,
        "messageSubscriptionState",
        state,
        "isOpen",
        state.equals("CREATED"),
        "lastUpdatedDate",
        changedMs);
  }

  private Diagnosis diagnosis(String... tenants) {
    return new MessageDiagnosesUseCase(history.queries)
        .of(new TenantScope(true, List.of(tenants)), MESSAGE)
        .toCompletableFuture()
        .join();
  }

  private String differences(String... tenants) {
    return diagnosis(tenants).nearest().differences().stream()
        .map(each -> each.kind().name())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "paid, A-1, a, CREATED, 50, NAME_CASE",
    "'Paid ', A-1, a, CREATED, 50, NAME_BLANKS",
    "Piad, A-1, a, CREATED, 50, NAME",
    "Shipped, A-1, a, CREATED, 50, NAME",
    "Paid, a-1, a, CREATED, 50, CORRELATION_KEY_CASE",
    "Paid, ' A-1', a, CREATED, 50, CORRELATION_KEY_BLANKS",
    "Paid, A-1, b, CREATED, 50, TENANT",
    "Paid, A-1, a, CREATED, 250, TOO_EARLY",
    "Paid, A-1, a, DELETED, 50, TOO_LATE",
    "Paid, A-1, a, CORRELATED, 50, TOO_LATE",
    "Paid, A-1, a, CREATED, 50, NOT_READY",
    "paid, a-1, a, DELETED, 50, NAME_CASE CORRELATION_KEY_CASE TOO_LATE"
  })
  void shouldFindTheNearestAmongManyNewerOnes(
      String name, String key, String tenant, String state, long changedMs, String expected) {
    // given
    for (int i = 0; i < 150; i++) subscription("Paid", "order-" + i, "a", "CREATED", 60);

    // when
    subscription(name, key, tenant, state, changedMs);

    // then
    assertEquals(expected, differences());
  }

  @Test
  void shouldNotClaimToKnowWhenAClosedSubscriptionWasOpened() {
    subscription("Paid", "A-1", "a", "DELETED", 250);

    String text = diagnosis().nearest().differences().getFirst().text();

    assertFalse(text.contains("too early"), text);
    assertTrue(text.contains("or another event ended the wait"), text);
  }

  @Test
  void shouldIgnoreOtherTenantsAndUnrelatedSubscriptions() {
    // when
    subscription("Paid", "A-1", "b", "CREATED", 50);
    subscription("Shipped", "B-2", "a", "CREATED", 50);

    // then
    assertNull(diagnosis("a").nearest());
    assertEquals("TENANT", differences("a", "b"));
    var failure = assertThrows(CompletionException.class, () -> diagnosis("b"));
    assertEquals(QueryRejectedException.class, failure.getCause().getClass());
  }

  @Test
  void shouldExplainWhyAStartEventDidNotCorrelate() {
    // given
    history.with(
        Entity.MESSAGE_START,
        7,
        "messageName",
        "Paid",
        "tenantId",
        "a",
        "processDefinitionId",
        "order");
    assertEquals("TOO_EARLY", differences());

    // when
    long instance = Routing.key(1, 50);
    history.with(Entity.PROCESS_INSTANCE, instance, "state", "ACTIVE", "tenantId", "a");
    history.with(
        Entity.CORRELATED_MESSAGE_SUBSCRIPTION,
        instance + 1,
        "correlationKey",
        "A-1",
        "tenantId",
        "a",
        "correlationTime",
        10L,
        "processInstanceKey",
        instance,
        "processDefinitionId",
        "order");

    // then
    assertEquals("INSTANCE_RUNNING", differences());
  }

  private String differencesOfMessageFor(String businessId) {
    long key = MESSAGE + 1;
    history.with(
        Entity.MESSAGE,
        key,
        "name",
        "Paid",
        "correlationKey",
        "A-1",
        "tenantId",
        "a",
        "state",
        "EXPIRED",
        "publishDate",
        100L,
        "deadline",
        200L,
        "businessId",
        businessId);
    var nearest =
        new MessageDiagnosesUseCase(history.queries)
            .of(TenantScope.OFF, key)
            .toCompletableFuture()
            .join()
            .nearest();
    return nearest.differences().stream()
        .map(each -> each.kind().name())
        .collect(Collectors.joining(" "));
  }

  @Test
  void shouldReportThatASubscriptionLacksTheBusinessIdOfTheMessage() {
    subscription("Paid", "A-1", "a", "CREATED", 50);

    assertEquals("BUSINESS_ID", differencesOfMessageFor("B-1"));
  }

  @Test
  void shouldReportThatTheBusinessIdOfTheMessageWasInUse() {
    history.with(
        Entity.MESSAGE_START,
        7,
        "messageName",
        "Paid",
        "tenantId",
        "a",
        "processDefinitionId",
        "order");
    history.with(
        Entity.PROCESS_INSTANCE,
        Routing.key(1, 50),
        "state",
        "ACTIVE",
        "tenantId",
        "a",
        "processDefinitionId",
        "order",
        "businessId",
        "B-1",
        "startDate",
        10L);

    assertEquals("BUSINESS_ID_IN_USE", differencesOfMessageFor("B-1"));
  }
}
