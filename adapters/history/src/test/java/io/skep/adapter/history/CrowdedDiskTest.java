package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The default size limit on a disk that other data fills.
class CrowdedDiskTest {
  private static final long MB = 1 << 20;
  private static final long RESERVE = 40 * MB;
  private static final int INSTANCE_BYTES = 300_000;
  private static final int ENDED = 20;

  @TempDir private Path directory;
  private final SplittableRandom random = new SplittableRandom(1);
  private HistoryFixture fixture;

  /// The history takes 6 to 8 MB.
  @BeforeEach
  void fill() {
    Duration keepFor = Duration.ofDays(30);
    var audit = new HistorySettings.AuditLimits(keepFor, 1_000);
    fixture =
        new HistoryFixture(
            new HistorySettings(
                true, directory, keepFor, Long.MAX_VALUE, SizeLimit.ofDisk(RESERVE), null, audit));
    fixture.engine.deploy(ModelBuilder.process("letter").start("start").end("end"));
    end(ENDED);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private void end(int instances) {
    var noise = new byte[INSTANCE_BYTES];
    for (int i = 0; i < instances; i++) {
      random.nextBytes(noise);
      fixture.engine.pass(Duration.ofSeconds(1));
      fixture.engine.create(
          "letter", "{\"text\":\"%s\"}".formatted(Base64.getEncoder().encodeToString(noise)));
    }
  }

  /// Expires what is due on a disk, and counts the rest. Both sizes are beyond the reserve.
  private int keptWith(long availableMb, long totalMb) {
    var disk = new HistoryDisk(RESERVE + availableMb * MB, 1, RESERVE, 0, RESERVE + totalMb * MB);
    fixture.gauge = (_, _) -> disk;
    fixture.expire();
    return fixture.all(Entity.PROCESS_INSTANCE).size();
  }

  @Test
  void shouldKeepAnEighthOfTheDiskWhileAnotherFileGrows() {
    // given
    assertEquals(ENDED, keptWith(36, 36));

    // when
    int kept = ENDED;
    for (int availableMb = 32; availableMb > 0; availableMb /= 2) kept = keptWith(availableMb, 36);

    // then
    assertTrue(kept >= 8 && kept < 16, kept + " instances");
  }

  @Test
  void shouldNeitherShrinkNorGrowOnALargeDiskThatIsNearlyFull() {
    // when a leader finds the disk full, then
    assertEquals(ENDED, keptWith(1, 1_000));

    // when
    end(ENDED);

    // then
    int kept = keptWith(1, 1_000);
    assertTrue(kept >= 14 && kept <= ENDED + 1, kept + " instances");
  }

  @Test
  void shouldDeleteNoMoreAtOnceThanFitsAboveTheReserve() {
    // given: the instances are in the live file, and the broker has just accepted commands again
    fixture.engine.pass(Duration.ofSeconds(1));
    fixture.engine.process(new HistoryCommand.CloseHistorySegment(1));
    assertTrue(fixture.history().secure(1, fixture.position()));
    long marginBytes = RESERVE / 20;
    var disk = new HistoryDisk(RESERVE + 8 * MB, 1, RESERVE + marginBytes, 0, RESERVE + 8 * MB);
    fixture.gauge = (_, _) -> disk;

    // when
    fixture.engine.process(new HistoryCommand.ExpireHistory(fixture.dueAt(fixture.engine.nowMs())));

    // then
    int deleted = ENDED - fixture.all(Entity.PROCESS_INSTANCE).size();
    assertTrue(deleted > 0 && deleted < marginBytes / INSTANCE_BYTES, deleted + " instances");
  }

  @Test
  void shouldForgetASizeFromAnEarlierLeadership() {
    var sizes = new ReachedSizes();
    long minute = Duration.ofMinutes(1).toNanos();

    assertEquals(10, sizes.check(1, 10, 100, 0));
    assertEquals(10, sizes.check(1, 11, 5, minute));
    assertEquals(80, sizes.check(1, 80, 5, 60 * minute));
  }
}
