package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.Models.catchEvent;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Commands that match nothing or change nothing say so.
@Tag("slow")
@Tag("cli")
class UnknownNamesTest {
  /// A command, the mistyped name for its `%s`, and the name that was meant.
  private static final String TYPOS =
      """
      pause-jobs --type %s | shp | ship
      resume-jobs --type %s | shp | ship
      limit %s --max-active 1 | shp | ship
      retry-policy %s --backoff 1s | shp | ship
      jobs --type %s | shp | ship
      workers %s | shp | ship
      resume-jobs --process %s | ordr | order
      start %s | ordr | order
      instances %s | ordr | order
      incidents --process %s | ordr | order
      tasks --process %s | ordr | order
      timers %s | ordr | order
      durations %s | ordr | order
      throughput %s | ordr | order
      resources %s | ordr | order
      retry --process %s -y | ordr | order
      cancel --process %s -y --json | ordr | order
      restart --process %s -y | ordr | order
      erase --process %s --dry-run | ordr | order
      fire --process %s -y | ordr | order
      start-timers pause %s | ordr | order
      suspend --process order --element %s -y | shpi | ship
      modify --process order --move %s=wait --dry-run | shpi | ship
      publish %s | payd | paid
      messages %s | piad | paid
      broadcast %s | hatl | halt
      evaluate %s | rat | rate
      decisions %s | rat | rate
      tasks --assignee %s | dmeo | demo
      why user:%s | dmeo | demo
      why role:%s | admn | admin
      instances --tenant %s | <defalt> | <default>
      """;

  @RegisterExtension final CliFixture skep = new CliFixture();

  @Test
  void shouldSuggestTheNearestNameOnlyForAMistypedOne() {
    skep.deploy(
        process(
            "order",
            task("ship"),
            catchEvent("wait", "<messageEventDefinition messageRef='m1'/>")));
    skep.deploy(Models.RATE);

    assertAll(TYPOS.lines().map(line -> () -> check(line.split(" \\| ", -1))));
  }

  private void check(String[] row) {
    String mistyped = row[0].formatted(row[1]);
    assertContains(
        "'%s'. Did you mean '%s'?".formatted(row[1], row[2]),
        mistyped + ": " + skep.run(mistyped).err());
    String correct = row[0].formatted(row[2]);
    assertFalse(skep.run(correct).err().contains("Did you mean"), correct);
  }

  @Test
  void shouldPauseATypeBeforeItsModelIsDeployed() {
    var result = skep.run("pause-jobs --type ship");

    assertEquals(0, result.code());
    assertEquals("Paused the jobs of type ship\n", result.out());
    assertEquals("Warning: found no model or job with the type 'ship'.\n", result.err());
    assertEquals("ship", skep.single("limit", "jobType"));
  }

  @Test
  void shouldSayThatAChangeHadNothingToDo() {
    skep.deploy(process("order", Models.element("userTask", "check", "<zeebe:userTask/>")));
    skep.start("order");
    skep.ok("pause-jobs --type pay");

    assertContains("jobs of type pay are already paused", skep.ok("pause-jobs --type pay"));
    assertContains("jobs of type ship are not paused", skep.ok("resume-jobs --type ship"));
    assertContains("jobs of process order are not paused", skep.ok("resume-jobs --process order"));
    assertContains("pay has no limit", skep.ok("limit pay --remove"));
    assertContains("pay has no retry policy", skep.ok("retry-policy pay --remove"));
    assertContains("has no assignee", skep.ok("unassign " + skep.single("tasks", "userTaskKey")));
    assertContains("no scheduled start timer", skep.run("start-timers pause order").err());
  }
}
