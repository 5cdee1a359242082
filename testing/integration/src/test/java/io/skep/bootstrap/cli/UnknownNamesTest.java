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
      job pause --type %s  | shp | ship
      job resume --type %s  | shp | ship
      worker set-limit %s --max-active 1 | shp | ship
      worker set-policy %s --backoff 1s | shp | ship
      job list --type %s | shp | ship
      worker show %s | shp | ship
      job resume --process %s  | ordr | order
      start %s | ordr | order
      instance list %s | ordr | order
      incident list --process %s | ordr | order
      task list --process %s | ordr | order
      timer list %s | ordr | order
      process durations %s | ordr | order
      process throughput %s | ordr | order
      process list-files %s | ordr | order
      incident retry --process %s -y | ordr | order
      instance cancel --process %s -y --json | ordr | order
      instance restart --process %s -y | ordr | order
      instance erase --process %s --dry-run | ordr | order
      timer fire --process %s -y | ordr | order
      timer pause %s        | ordr | order
      instance suspend --process order --element %s -y | shpi | ship
      instance modify --process order --move %s=wait --dry-run | shpi | ship
      message publish %s | payd | paid
      message list %s | piad | paid
      message broadcast %s | hatl | halt
      evaluate %s | rat | rate
      decision list --decision %s | rat | rate
      task list --assignee %s | dmeo | demo
      access explain user:%s | dmeo | demo
      access explain role:%s | admn | admin
      instance list --tenant %s | <defalt> | <default>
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
    var result = skep.run("job pause --type ship");

    assertEquals(0, result.code());
    assertEquals("Paused the jobs of type ship\n", result.out());
    assertEquals("Warning: found no model or job with the type 'ship'.\n", result.err());
    assertEquals("ship", skep.single("worker list-limits", "jobType"));
  }

  @Test
  void shouldSayThatAChangeHadNothingToDo() {
    skep.deploy(process("order", Models.element("userTask", "check", "<zeebe:userTask/>")));
    skep.start("order");
    skep.ok("job pause --type pay");

    assertContains("jobs of type pay are already paused", skep.ok("job pause --type pay"));
    assertContains("jobs of type ship are not paused", skep.ok("job resume --type ship"));
    assertContains("jobs of process order are not paused", skep.ok("job resume --process order"));
    assertContains("pay has no limit", skep.ok("worker delete-limit pay"));
    assertContains("pay has no retry policy", skep.ok("worker delete-policy pay"));
    assertContains(
        "has no assignee", skep.ok("task unassign " + skep.single("task list", "userTaskKey")));
    assertContains("no scheduled start timer", skep.run("timer pause order").err());
  }
}
