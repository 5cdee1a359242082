package io.skep.adapter.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The next try of a job, and its errors so far.
@Timeout(60)
class JobFailuresTest {
  @TempDir private Path directory;

  private static long start(HistoryFixture fixture) {
    fixture.engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    return fixture.engine.create("order");
  }

  private static void fail(HistoryFixture fixture, long backoffMs, String message) {
    long key = fixture.engine.activate("pay").key();
    fixture.engine.process(new FailJob(key, 2, backoffMs, message, JsonObject.empty()));
  }

  private static Map<String, Object> job(HistoryFixture fixture) {
    return fixture.all(Entity.JOB).getFirst();
  }

  @Test
  void shouldShowTheNextRetryTimeOnlyDuringABackoff() {
    try (var fixture = new HistoryFixture(directory)) {
      long instance = start(fixture);
      fail(fixture, 0, "");
      assertNull(job(fixture).get("nextRetryTime"));

      fail(fixture, 5_000, "");
      assertEquals(fixture.engine.nowMs() + 5_000, job(fixture).get("nextRetryTime"));
      fixture.engine.pass(Duration.ofSeconds(5));
      assertNull(job(fixture).get("nextRetryTime"));

      fail(fixture, Long.MAX_VALUE, "");
      assertEquals(TimerChange.LATEST_MS, job(fixture).get("nextRetryTime"));
      fixture.engine.process(new CancelProcessInstance(instance));
      assertNull(job(fixture).get("nextRetryTime"));
    }
  }

  @Test
  void shouldCountAllFailuresAndKeepTheBeginningsOfTheLastTen() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      start(fixture);
      assertEquals("[]", job(fixture).get("failures").toString());

      // when
      for (int i = 1; i <= 12; i++) {
        fail(fixture, 0, "#%02d \"},]\n".formatted(i) + "😀".repeat(200));
        // A search has the rows written, so the next failure reads them from the file.
        if (i == 6) job(fixture);
      }

      // then
      String failures = job(fixture).get("failures").toString();
      assertEquals(12L, job(fixture).get("failureCount"));
      assertEquals(10, JsonArray.size(failures.getBytes(UTF_8)));
      assertEquals(failures.indexOf('#'), failures.indexOf("#03"));
      assertEquals(failures.lastIndexOf('#'), failures.indexOf("#12"));
      assertTrue(failures.endsWith("\\n" + "😀".repeat(145) + "...\"}]"), failures);
    }
  }
}
