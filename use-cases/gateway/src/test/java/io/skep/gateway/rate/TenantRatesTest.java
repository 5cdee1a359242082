package io.skep.gateway.rate;

import static io.skep.port.in.access.Operation.ACTIVATE_JOBS;
import static io.skep.port.in.access.Operation.CREATE_INSTANCE;
import static io.skep.port.in.access.Operation.SEARCH_INSTANCES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.policy.rate.RequestCount;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.rate.RateLimitException;
import io.skep.port.in.rate.RateLimitSettings;
import io.skep.port.in.rate.TenantRates;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.SimulatedTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TenantRatesTest {
  private static final int FLOOD = 1_000;
  private static final RateLimitSettings SETTINGS =
      new RateLimitSettings(10, Map.of("big", 30, "free", 0), Duration.ofSeconds(2));

  private final SimulatedTime time = new SimulatedTime();
  private final TenantRates rates = new TenantRatesUseCase(SETTINGS, time, NoMetrics.create());

  private static TenantScope callerOf(String... tenantIds) {
    return new TenantScope(true, List.of(tenantIds));
  }

  private void send(TenantScope scope, Operation operation, String... named) {
    var count = RequestCount.of(rates, scope, operation);
    for (String tenantId : named) count.name(tenantId);
    count.count();
  }

  /// How many requests are accepted at once.
  private int flood(TenantScope scope, Operation operation, String... named) {
    for (int accepted = 0; accepted < FLOOD; accepted++) {
      try {
        send(scope, operation, named);
      } catch (RateLimitException _) {
        return accepted;
      }
    }
    return FLOOD;
  }

  private int flood(String tenantId) {
    return flood(callerOf(), CREATE_INSTANCE, tenantId);
  }

  @Test
  void shouldGiveEachTenantItsOwnAllowance() {
    assertEquals(20, flood("blue"));
    assertEquals(20, flood("green"));
    assertEquals(60, flood("big"));
    assertEquals(FLOOD, flood("free"));
  }

  @Test
  void shouldRefillAtTheRateUpToTheBurstHoweverManyAreRejected() {
    // given
    flood("blue");

    // when
    int accepted = 0;
    for (int ms = 0; ms < 3_000; ms++) {
      time.pass(1);
      accepted += flood("blue");
    }
    time.pass(60_000);

    // then
    assertEquals(30, accepted);
    assertEquals(20, flood("blue"));
  }

  @Test
  void shouldNameTheKeyOfAnOverride() {
    // given
    flood("big");

    // when
    String message =
        assertThrows(RateLimitException.class, () -> send(callerOf("big"), SEARCH_INSTANCES))
            .getMessage();

    // then
    assertTrue(message.contains("'big' to stay within its rate limit of 30 requests"), message);
    assertTrue(message.contains(RateLimitSettings.OVERRIDES_KEY), message);
  }

  @Test
  void shouldCountJobActivationsSeparately() {
    flood("blue");

    assertEquals(20, flood(callerOf("blue"), ACTIVATE_JOBS, "blue"));
  }

  @Test
  void shouldCountARequestOfSeveralTenantsForTheOneWithTheMostLeft() {
    // when
    for (int i = 0; i < 40; i++) send(callerOf("blue", "big"), SEARCH_INSTANCES);

    // then
    assertEquals(20, flood("blue"));
    assertEquals(20, flood(callerOf("blue", "big"), SEARCH_INSTANCES));
    assertEquals(FLOOD, flood(callerOf("blue", "free"), SEARCH_INSTANCES));
  }

  @Test
  void shouldNotCountASearchOfAllTenants() {
    assertEquals(FLOOD, flood(callerOf(), SEARCH_INSTANCES));
  }

  @Test
  void shouldNeverCountForATenantThatTheCallerCannotAccess() {
    flood(callerOf("green"), CREATE_INSTANCE, "blue");

    assertEquals(20, flood("blue"));
  }

  @Test
  void shouldCountForTheDefaultTenantWithoutMultiTenancy() {
    assertEquals(20, flood(TenantScope.OFF, CREATE_INSTANCE, ""));
    assertEquals(0, flood("<default>"));
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "OPEN",
        "IDENTIFIED",
        "READ_TOPOLOGY",
        "COMPLETE_TASK",
        "CANCEL_INSTANCE",
        "CREATE_BACKUP"
      })
  void shouldNotCountWhatEndsWorkOrIsAboutTheCluster(Operation operation) {
    assertEquals(FLOOD, flood(callerOf("blue"), operation));
  }

  @Test
  void shouldBeOffByDefault() {
    var off = new TenantRatesUseCase(RateLimitSettings.OFF, time, NoMetrics.create());

    assertFalse(RequestCount.of(off, callerOf("blue"), CREATE_INSTANCE).isDue());
  }

  @Test
  void shouldForgetIdleTenantsButNotOneThatIsAtItsLimit() {
    // given
    var buckets = new TenantBuckets(SETTINGS, time);
    int accepted = 0;

    // when
    for (int i = 0; i < 2 * TenantBuckets.MAX_TENANTS; i++) {
      buckets.take(List.of("tenant-" + i));
      if (buckets.take(List.of("blue")).isTaken()) accepted++;
    }

    // then
    assertEquals(TenantBuckets.MAX_TENANTS, buckets.size());
    assertEquals(20, accepted);
  }
}
