package io.skep.adapter.http.meter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.port.in.LoadReport.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UsageMetersTest {
  private static final long SECOND = 1_000_000_000;
  private static final String ELEMENTS = "skep_process_active_elements";
  private static final String GROWTH = "skep_process_element_growth";
  private static final String TIME = "skep_process_engine_seconds";

  private final MeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final UsageMeters meters = new UsageMeters(registry);

  private static Usage usage(String process, long elements, long seconds) {
    return new Usage(new ProcessName("", process), elements, seconds * SECOND, 0, 0);
  }

  /// The processes p1 to p12, with as many elements and seconds.
  private static List<Usage> twelve() {
    var all = new ArrayList<Usage>();
    for (int i = 1; i <= 12; i++) all.add(usage("p" + i, i, i));
    return all;
  }

  private Map<String, Double> series(String name) {
    var values = new TreeMap<String, Double>();
    for (var meter : registry.find(name).meters())
      values.put(meter.getId().getTag("process"), meter.measure().iterator().next().getValue());
    return values;
  }

  @Test
  void shouldNameTheTenLargestAndSumUpTheRest() {
    meters.refresh(Map.of(1, twelve()), 0);

    for (String name : List.of(ELEMENTS, TIME)) {
      assertEquals(11, series(name).size());
      assertEquals(12, series(name).get("p12"));
      assertEquals(1 + 2, series(name).get("other"));
    }
  }

  @Test
  void shouldReplaceASeriesWithoutAJumpOfTheRest() {
    // given
    List<Usage> all = twelve();
    meters.refresh(Map.of(1, all), 0);

    // when a small process gets busy
    all.set(0, usage("p1", 1, 1 + 9));
    meters.refresh(Map.of(1, all), 30 * SECOND);

    // then
    assertEquals(9, series(TIME).get("p1"));
    assertFalse(series(TIME).containsKey("p3"));
    assertEquals(3, series(TIME).get("other"));
  }

  @Test
  void shouldCountGrowthButNotWhatANewLeaderFinds() {
    // given
    meters.refresh(Map.of(1, List.of(usage("old", 90_000, 0))), 0);
    var both = Map.of(1, List.of(usage("old", 90_000, 0), usage("new", 40_000, 0)));

    // when, then
    meters.refresh(both, SECOND);
    assertEquals(Map.of("new", 40_000.0, "other", 0.0), series(GROWTH));
    meters.refresh(both, 61 * SECOND);
    assertEquals(20_000, series(GROWTH).get("new"));
  }

  @Test
  void shouldRemoveAllSeriesOfAPartitionThatIsLedElsewhere() {
    meters.refresh(Map.of(1, twelve()), 0);

    meters.refresh(Map.of(), SECOND);

    assertEquals(List.of(), registry.getMeters());
  }
}
