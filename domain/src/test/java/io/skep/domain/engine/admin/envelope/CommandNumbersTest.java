package io.skep.domain.engine.admin.envelope;

import static io.skep.domain.engine.admin.envelope.CommandNumbers.IDLE_MS;
import static io.skep.domain.engine.admin.envelope.CommandNumbers.KEPT_GATEWAYS;
import static io.skep.domain.engine.admin.envelope.CommandNumbers.WINDOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import java.util.HashSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CommandNumbersTest {
  private final CommandNumbers numbers = new CommandNumbers();

  private static NumberedCommand command(long gateway, long number) {
    return new NumberedCommand(new CancelProcessInstance(1), gateway, number);
  }

  private static byte[] stored(CommandNumbers numbers) {
    var out = new StateWriter();
    numbers.write(out);
    return out.toBytes();
  }

  @Test
  void shouldKeepTheNumbersOfGatewaysApart() {
    assertTrue(numbers.use(command(1, 0), 0));
    assertTrue(numbers.use(command(2, 0), 0));
    assertFalse(numbers.use(command(1, 0), 0));
  }

  @Test
  void shouldRefuseANumberThatIsTooOldToTell() {
    numbers.use(command(1, 10L * WINDOW), 0);

    assertFalse(numbers.use(command(1, 9L * WINDOW - 1), 0));
    assertTrue(numbers.use(command(1, 9L * WINDOW), 0));
    assertFalse(numbers.use(command(1, -1), 0));
  }

  @Test
  void shouldForgetOnlyIdleGatewaysBeyondTheKeptOnes() {
    for (int gateway = 0; gateway <= KEPT_GATEWAYS; gateway++)
      numbers.use(command(gateway, 0), gateway);
    assertFalse(numbers.use(command(0, 0), 0), "none is idle yet");

    numbers.use(command(100, 0), 2 * IDLE_MS);

    assertFalse(numbers.use(command(2, 0), 2 * IDLE_MS));
    assertTrue(numbers.use(command(0, 0), 2 * IDLE_MS));
  }

  @Test
  void shouldAcceptEachRecentNumberOnceInAnyOrderAndAcrossSnapshots() {
    Seeds.of(Integer.getInteger("seeds", 20), CommandNumbersTest::run);
  }

  private static void run(SplittableRandom random) {
    var numbers = new CommandNumbers();
    var used = new HashSet<Long>();
    long highest = 0;
    for (int step = 0; step < 2_000; step++) {
      int reach = random.nextInt(20) == 0 ? 3 * WINDOW : 8;
      long number = Math.max(0, highest + random.nextInt(-reach, reach));
      boolean isAccepted = numbers.use(command(7, number), step);
      if (number >= highest - WINDOW) assertEquals(!used.contains(number), isAccepted);
      if (isAccepted) assertTrue(used.add(number), "accepted twice");
      highest = Math.max(highest, number);
      if (random.nextInt(50) > 0) continue;
      byte[] bytes = stored(numbers);
      assertTrue(bytes.length < WINDOW / 4 + 100, "two windows of bits at most");
      numbers = new CommandNumbers();
      numbers.read(new StateReader(bytes));
    }
  }
}
