package io.skep.partition.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.partition.resources.FakeDisk;
import io.skep.port.out.PressureMarker;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.UncleanExits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CrashLoopGuardTest {
  private static final List<Hold> HELD = List.of(new Hold(new ProcessName("", "mailing"), 1, 0));

  private final SimulatedTime time = new SimulatedTime();
  private final World world = new World();
  private CrashLoopGuard guard = start(UncleanExits.NONE);
  private int kills;

  private final class World implements PressureMarker, Scheduler {
    private Note note;

    @Override
    public Optional<Note> read() {
      return Optional.ofNullable(note);
    }

    @Override
    public void write(Note written) {
      note = written;
    }

    @Override
    public void delete() {
      note = null;
    }

    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
      return time.schedule(delayMs, task);
    }

    @Override
    public void runBlocking(String name, Runnable task) {
      task.run();
    }
  }

  private CrashLoopGuard start(UncleanExits exits) {
    return new CrashLoopGuard(world, exits, time, world, new FakeDisk.Told());
  }

  private void kill(int times) {
    for (int i = 0; i < times; i++) {
      kills++;
      guard = start(new UncleanExits(kills, kills));
    }
  }

  private void see(List<Hold> holds, long endedAtMs) {
    guard.look(Map.of(1, new Holds(holds, false, endedAtMs)), false, true);
  }

  private void assertNoRequest() {
    assertEquals(SafeMode.NOT_REQUESTED, guard.requestFor(1));
  }

  @Test
  void shouldRequestSafeModeAtTheThirdExitAlsoIfRunsEndDuringTheirReplay() {
    see(HELD, 7);

    kill(2);
    assertNoRequest();
    time.pass(2 * CrashLoopGuard.CALM_MS);
    guard.look(Map.of(1, Holds.NONE), false, false);
    kill(1);

    assertEquals(7, guard.requestFor(1));
    assertEquals("process 'mailing'", world.note.held());
  }

  @Test
  void shouldCountExitsUnderAShortHeapWithoutAHold() {
    guard.look(Map.of(1, Holds.NONE), true, true);

    kill(3);

    assertEquals(0, guard.requestFor(1));
  }

  @Test
  void shouldNotCountPowerCutsAfterThePressureHasEnded() {
    see(HELD, 0);
    time.pass(CrashLoopGuard.CALM_MS);
    see(List.of(), 0);

    kill(5);

    assertNoRequest();
    assertTrue(world.read().isEmpty());
  }

  @Test
  void shouldNotCountPowerCutsThatAreFarApart() {
    see(HELD, 0);

    for (int i = 1; i <= 5; i++) guard = start(new UncleanExits(i, 1));

    assertNoRequest();
  }

  @Test
  void shouldCountFromZeroAfterACleanStop() {
    see(HELD, 0);
    kill(2);

    guard = start(new UncleanExits(0, 2));
    see(HELD, 0);
    kill(2);

    assertNoRequest();
  }

  @Test
  void shouldCountFromZeroAfterAnOperatorHasEndedSafeMode() {
    see(HELD, 0);
    kill(3);

    see(HELD, 7);
    kill(2);
    assertNoRequest();
    kill(1);

    assertEquals(7, guard.requestFor(1));
  }
}
