package io.skep.domain.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.search.Bins.OfDuration;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BinsTest {
  @Test
  void shouldRoundDurationsDownByNoMoreThanIsPromised() {
    Seeds.of(
        2_000,
        random -> {
          // given
          long ms = random.nextLong(1L << random.nextInt(1, 62));

          // when
          long bin = ExpectedBins.floor(ms);

          // then
          assertTrue(bin <= ms && ms - bin <= bin / 1_000.0 * OfDuration.WIDTH_PER_MILLE);
          assertEquals(bin, ExpectedBins.floor(bin));
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT0.099S", "PT1S", "PT30S", "PT1M", "PT5M", "PT1H", "PT10H"})
  void shouldKeepUsualTimersAsTheyAre(Duration timer) {
    assertEquals(timer.toMillis(), ExpectedBins.floor(timer.toMillis()));
  }

  @Test
  void shouldTakeAnEndBeforeTheStartForNoTime() {
    assertEquals(0, ExpectedBins.floor(-5_000));
  }
}
