package io.skep.domain.engine.admin.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.KeyLeap;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class KeyLeapTest {
  private static EngineFixture restored(long afterMs) {
    var engine = new EngineFixture();
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    engine.create("order");
    engine.process(new BackupCommand.MarkBackup(7));
    engine.setClock(EngineFixture.START_MS + afterMs);
    engine.process(new BackupCommand.SkipKeys(7));
    return engine;
  }

  @Test
  void shouldUseOtherKeysAndPositionsEachTimeABackupIsRestored() {
    // given
    EngineFixture first = restored(1_000);
    EngineFixture second = restored(2_000);

    // when
    long last = 0;
    for (int i = 0; i < 100; i++) last = first.create("order");

    // then
    assertTrue(last > Routing.key(1, 1L << 40));
    assertTrue(second.engine().position() > first.engine().position());
    long next = second.create("order");
    assertTrue(next > last);
    assertEquals(1, Routing.ofKey(next));
  }

  @Test
  void shouldLeapOnceForEachBackupAlsoAfterACheckpoint() {
    // given
    EngineFixture engine = restored(1_000);
    long before = engine.create("order");
    engine.restart();
    engine.pass(Duration.ofHours(1));

    // when
    engine.process(new BackupCommand.SkipKeys(7));

    // then
    assertTrue(engine.create("order") - before < 100);
    engine.process(new BackupCommand.SkipKeys(8));
    assertTrue(engine.create("order") - before > 1_000_000_000);
    engine.work("pay");
  }

  @Test
  void shouldSkipOnlyTheKeysOfANewPartition() {
    // given
    var engine = new EngineFixture();
    engine.setClock(EngineFixture.START_MS + 1_000);

    // when
    engine.process(new BackupCommand.SkipKeys(BackupCommand.SkipKeys.NEW_PARTITION));
    engine.restart();

    // then
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    assertTrue(engine.create("order") > Routing.key(1, 1L << 35));
    assertTrue(engine.engine().position() < 1_000);
    assertEquals(0, engine.engine().state().backupMark().restoredId());
  }

  @Test
  void shouldStayWithinACounterWhateverTheClockSays() {
    assertTrue(KeyLeap.behind(5, 0) > 1L << 35);
    assertTrue(KeyLeap.behind(1L << 50, EngineFixture.START_MS) > 1L << 50);
    assertTrue(KeyLeap.behind(5, Long.MAX_VALUE) < (1L << 51) - (1L << 45));
  }
}
