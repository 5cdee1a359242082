package io.skep.domain.engine.admin.notification;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.NotificationProgressRead;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.notification.NotificationCommand.ReadNotificationProgress;
import io.skep.domain.engine.admin.notification.NotificationCommand.StartNotification;
import io.skep.domain.engine.admin.notification.NotificationProgress.Mark;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.queue.ProcessName;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NotificationsTest {
  private static final String EVENT = "TASK_OVERDUE";

  private final EngineFixture partition = new EngineFixture();

  @BeforeEach
  void deploy() {
    partition.deploy(ModelBuilder.process("mail").start("start").task("send"));
    partition.deploy(ModelBuilder.process("notify").start("start").call("call", "mail"));
  }

  private Answer start(String processId, long fromMs, long untilMs) {
    var mark = new Mark(TENANT, EVENT, untilMs);
    return partition
        .process(new StartNotification(mark, fromMs, processId, json("{\"notification\":1}")))
        .answer();
  }

  private NotificationProgressRead read() {
    return assertInstanceOf(
        NotificationProgressRead.class, partition.process(new ReadNotificationProgress()).answer());
  }

  private long markMs() {
    return read().progress().untilMs(TENANT, EVENT);
  }

  @Test
  void shouldStartOneInstanceForAPeriodAlsoAfterARestart() {
    // given
    long key = assertInstanceOf(Answer.Done.class, start("notify", 0, 100)).key();
    partition.restart();

    // when
    Answer repeated = start("notify", 0, 100);
    Answer ofFormerLeader = start("notify", 0, 120);

    // then
    assertEquals(
        List.of(new Answer.Done(-1), new Answer.Done(-1)), List.of(repeated, ofFormerLeader));
    assertEquals(key, partition.element("notify").key());
    assertEquals("{\"notification\":1}", partition.variables(key));
    assertEquals(100, markMs());
    assertEquals(0, read().progress().untilMs("other", EVENT));
    assertEquals(0, read().progress().untilMs(TENANT, "TASK_ASSIGNED"));
  }

  @Test
  void shouldTagTheInstanceAndThoseThatItCalls() {
    start("notify", 0, 100);

    for (String process : List.of("notify", "mail"))
      assertEquals(List.of(Notifications.TAG), partition.element(process).details().tags());
  }

  @Test
  void shouldKeepTheMarkWhileTheProcessCannotStart() {
    // given
    partition.deploy(ModelBuilder.process("waiting").startOnMessage("asked", "ask"));
    var process = new ProcessName(TENANT, "notify");
    partition.process(new SetProcessPaused(process, true));

    // when
    assertRejected(Reason.NOT_FOUND, start("unknown", 0, 100));
    assertRejected(Reason.INVALID_STATE, start("waiting", 0, 100));
    assertRejected(Reason.INVALID_STATE, start("notify", 0, 100));

    // then
    assertEquals(0, markMs());
    partition.process(new SetProcessPaused(process, false));
    start("notify", 0, 200);
    assertEquals(1, partition.elements("notify").size());
    assertEquals(200, markMs());
  }

  @Test
  void shouldMoveTheMarkWithoutAnInstanceAndForgetItInAPurge() {
    start("", 0, 100);
    assertEquals(100, markMs());
    assertEquals(List.of(), partition.elements("notify"));

    partition.process(new PurgePartition(List.of()));

    assertEquals(0, markMs());
  }

  @Test
  void shouldReportTheTimeOfTheHistoryWhateverTheTestClockSays() {
    partition.process(new MoveClock(new ClockSetting(true, 5)));

    assertEquals(EngineFixture.START_MS, read().timeMs());
  }
}
