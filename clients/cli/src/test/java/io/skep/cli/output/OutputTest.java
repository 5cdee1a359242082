package io.skep.cli.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class OutputTest {
  @Test
  void shouldLoseNothingOfATextInAWholeRow() {
    var random = new SplittableRandom(Long.getLong("seed", Long.getLong("firstSeed", 1)));
    for (int i = 0; i < 300; i++) {
      var text = new StringBuilder();
      for (int n = random.nextInt(400); n > 0; n--)
        text.append(
            random.nextInt(60) > 0 ? (random.nextBoolean() ? "a" : "😀") : n % 2 == 0 ? " " : "\n");
      var table = new Table("");
      table.wholeRow(text.toString());
      var out = new StringWriter();
      table.print(new PrintWriter(out));
      assertEquals(text.toString().replaceAll("\\s", ""), out.toString().replaceAll("\\s", ""));
      assertTrue(
          out.toString().lines().allMatch(line -> line.matches("[a 😀]{0,80}")), out::toString);
    }
  }

  @Test
  void shouldShowProgressAndRemainingTime() {
    assertEquals(
        "Moving [#####---------------] 25 of 100, 1:30 left",
        ProgressBar.line("Moving", 25, 100, Duration.ofSeconds(30)));
    assertEquals("Moving: 25", ProgressBar.line("Moving", 25, -1, Duration.ofSeconds(30)));
  }
}
