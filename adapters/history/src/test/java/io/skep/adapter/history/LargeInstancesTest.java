package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.view.Entity;
import io.skep.port.in.query.RetentionShortfalls.LargeInstances;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An instance that polls forever, beside the ended instances of another process.
@Tag("slow")
class LargeInstancesTest {
  private static final long GB = 1L << 30;
  private static final long LIMIT = 4 << 20;

  @TempDir private Path directory;
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Object> orders = new ArrayList<>();
  private long poller;

  private HistoryFixture start(SizeLimit size) {
    Duration keepFor = Duration.ofDays(30);
    var audit = new HistorySettings.AuditLimits(keepFor, 1_000);
    var fixture =
        new HistoryFixture(
            new HistorySettings(true, directory, keepFor, Long.MAX_VALUE, size, null, audit));
    fixture.engine.deploy(ModelBuilder.process("order").start("start").end("end"));
    fixture.engine.deploy(
        ModelBuilder.process("poll").start("start").exclusive("again").task("ask").to("again"));
    poller = fixture.engine.create("poll");
    order(fixture, 4);
    return fixture;
  }

  /// Variables of 200 kB that do not compress.
  private String payload() {
    byte[] bytes = new byte[150_000];
    random.nextBytes(bytes);
    return "{\"text\":\"%s\"}".formatted(Base64.getEncoder().encodeToString(bytes));
  }

  private void order(HistoryFixture fixture, int instances) {
    for (int i = 0; i < instances; i++) {
      fixture.engine.pass(Duration.ofSeconds(1));
      orders.add(fixture.engine.create("order", payload()));
    }
  }

  private void pollLargeValues(HistoryFixture fixture) {
    for (int i = 0; i < 40; i++) fixture.engine.complete(fixture.engine.activate("ask"), payload());
  }

  private List<Object> keptOrders(HistoryFixture fixture) {
    fixture.expire();
    return fixture.all(Entity.PROCESS_INSTANCE).stream()
        .map(instance -> instance.get("processInstanceKey"))
        .filter(orders::contains)
        .toList();
  }

  @Test
  void shouldDisplaceNothingForManyIterationsAndStillApplyTheLimit() {
    try (var fixture = start(SizeLimit.of(LIMIT))) {
      // when
      for (int i = 0; i < 10_000; i++)
        fixture.engine.complete(
            fixture.engine.activate("ask"), "{\"answer\":\"%0200d\"}".formatted(i));

      // then
      assertEquals(orders, keptOrders(fixture));
      assertEquals(
          List.of("poll"),
          fixture.largeInstances().stream().map(LargeInstances::processId).toList());

      // when the others exceed the limit, and are packed
      order(fixture, 26);
      for (int i = 0; i < 2_000; i++) fixture.engine.work("ask");

      // then
      int kept = keptOrders(fixture).size();
      assertTrue(kept > 15 && kept < 30, kept + " orders");
    }
  }

  @Test
  void shouldDisplaceNothingAfterALargeInstanceIsCancelled() {
    try (var fixture = start(SizeLimit.of(LIMIT))) {
      pollLargeValues(fixture);

      fixture.engine.cancel(poller);

      assertEquals(orders, keptOrders(fixture));
      assertEquals(List.of(), fixture.largeInstances());
    }
  }

  @Test
  void shouldDisplaceNothingUntilTheDiskReachesItsReserve() {
    try (var fixture = start(SizeLimit.ofDisk(GB))) {
      pollLargeValues(fixture);

      fixture.gauge = (_, _) -> new HistoryDisk(GB + 4 * LIMIT, 1, 2 * GB, 0, 0);
      assertEquals(orders, keptOrders(fixture));

      fixture.gauge = (_, _) -> new HistoryDisk(GB + 4 * LIMIT, 1, GB, 0, 0);
      assertFalse(keptOrders(fixture).contains(orders.getFirst()));
    }
  }

  @Test
  void shouldNameTheProcessAndItsLargestInstanceOnceAnHour() throws Exception {
    try (var fixture = start(SizeLimit.NONE)) {
      // given
      pollLargeValues(fixture);
      assertEquals(orders, keptOrders(fixture));
      var nanos = new AtomicLong();
      var warnings = new ArrayList<String>();
      var exemptions = new SizeExemptions(1, nanos::get, warnings::add);

      // when
      for (int minutes : List.of(0, 59, 60)) {
        nanos.set(Duration.ofMinutes(minutes).toNanos());
        SegmentedFixture.read(
            fixture.history().database(1), files -> exemptions.bytes(files, LIMIT));
      }

      // then
      assertEquals(2, warnings.size());
      assertTrue(warnings.getFirst().contains("'poll' (tenant '<default>')"), warnings::toString);
      assertTrue(warnings.getFirst().contains("the key " + poller), warnings::toString);
      assertEquals(1, exemptions.reported().size());
      nanos.addAndGet(Duration.ofMinutes(10).toNanos());
      assertEquals(List.of(), exemptions.reported());
    }
  }
}
