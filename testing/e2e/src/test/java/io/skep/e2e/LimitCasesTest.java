package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.e2e.LimitCases.Limit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks without a broker that [LimitsIT] has requests for each limit in the manual.
class LimitCasesTest {
  @ParameterizedTest
  @MethodSource("io.skep.e2e.LimitCases$Limit#stated")
  void shouldHaveACaseForEachLimit(Limit limit) {
    // given: no clients, because no request is sent
    var cases = new LimitCases(null, null);

    // then
    assertFalse(cases.of(limit, limit.max()).isEmpty());
  }
}
