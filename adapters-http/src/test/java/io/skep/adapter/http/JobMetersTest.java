package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MockClock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.skep.adapter.http.meter.GatewayMeters;
import io.skep.adapter.http.meter.PartitionMeters;
import io.skep.port.out.PartitionMetrics.JobBacklog;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobMetersTest {
  private final MockClock clock = new MockClock();
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
  private final PartitionMeters partitions = new PartitionMeters(registry);
  private final GatewayMeters gateway = new GatewayMeters(registry);

  @Test
  void shouldGiveTheCountersOfIdleTypesToActiveOnes() {
    // given
    partitions.job(1, "created", "other");
    for (int i = 0; i < 200; i++) partitions.job(1, "created", "old-" + i);
    clock.add(Duration.ofMinutes(4));
    partitions.job(1, "created", "old-7");
    partitions.job(1, "created", "new-0");

    // when
    clock.add(Duration.ofMinutes(1));
    for (int i = 0; i < 300; i++) partitions.job(1, "created", "new-" + i);

    // then
    String created = "zeebe_job_events_total{action=\"created\",partition=\"1\",type=";
    assertShows(created + "\"new-0\"} 1.0");
    assertShows(created + "\"old-7\"} 2.0");
    assertShows(created + "\"other\"} 103.0");
    assertFalse(registry.scrape().contains("old-8"));
    assertEquals(201 * 7, series("zeebe_job_events_total"));
  }

  @Test
  void shouldKeepTheGaugeOfATypeWhileRequestsWait() {
    // given
    gateway.waiting("patient", 2);
    for (int i = 1; i < 200; i++) gateway.waiting("old-" + i, 0);
    gateway.waiting("new", 3);

    // when
    clock.add(Duration.ofMinutes(5));
    gateway.waiting("new", 0);
    gateway.waiting("new", 4);

    // then
    assertShows("zeebe_long_polling_queued_current{type=\"patient\"} 2.0");
    assertShows("zeebe_long_polling_queued_current{type=\"new\"} 4.0");
    assertShows("zeebe_long_polling_queued_current{type=\"other\"} 0.0");
    assertEquals(3, series("zeebe_long_polling_queued_current"));
  }

  @Test
  void shouldShowHowLongJobsHaveWaitedAtTheTimeOfTheScrape() {
    // given
    partitions.jobBacklogs(
        1, List.of(new JobBacklog("eu", "pay", 3, 5_000), new JobBacklog("eu", "paused", 1, -1)));

    // when
    clock.add(Duration.ofMinutes(1));

    // then
    assertShows("skep_jobs_waiting{partition=\"1\",tenant=\"eu\",type=\"pay\"} 3.0");
    assertShows("skep_jobs_unserved_seconds{partition=\"1\",tenant=\"eu\",type=\"pay\"} 65.0");
    assertShows("skep_jobs_unserved_seconds{partition=\"1\",tenant=\"eu\",type=\"paused\"} 0.0");
    partitions.jobBacklogs(1, List.of());
    assertEquals(0, series("skep_jobs_waiting") + series("skep_jobs_unserved_seconds"));
  }

  @Test
  void shouldCombineTheSmallestBacklogs() {
    // when
    partitions.jobBacklogs(
        1,
        IntStream.rangeClosed(1, 204)
            .mapToObj(i -> new JobBacklog("eu", "type-" + i, i, i == 2 ? 9_000 : 0))
            .toList());

    // then
    assertEquals(201, series("skep_jobs_waiting"));
    assertShows("skep_jobs_waiting{partition=\"1\",tenant=\"other\",type=\"other\"} 10.0");
    assertShows("skep_jobs_unserved_seconds{partition=\"1\",tenant=\"other\",type=\"other\"} 9.0");
  }

  private void assertShows(String line) {
    assertTrue(registry.scrape().lines().anyMatch(line::equals), line);
  }

  private long series(String name) {
    return registry.scrape().lines().filter(line -> line.startsWith(name + "{")).count();
  }
}
