package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The commands and options that users of other tools try first.
@Tag("slow")
@Tag("cli")
class DailyCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @Test
  void shouldSortByEveryOfferedColumn() {
    skep.deploy(Models.ORDER);
    skep.start("order -b B");
    skep.start("order -b A");
    skep.start("order -b C");

    assertEquals(
        List.of("A", "B", "C"),
        skep.json("instance list --sort business-id").findValuesAsText("businessId"));
    for (String noun : List.of("instance", "incident", "job", "task", "process")) {
      String offered = skep.run(noun + " list --sort none").err().split("one of |;", -1)[1];
      for (String column : offered.split(", ", -1)) skep.ok(noun + " list --sort " + column);
    }
  }

  @Test
  void shouldClaimAndListTasksAsTheCaller() {
    // given
    skep.deploy(process("review", element("userTask", "approve", "<zeebe:userTask/>")));
    skep.start("review");
    String task = skep.single("task list", "userTaskKey");

    // when
    skep.ok("task claim " + task);

    // then
    assertContains("demo at ", skep.ok("whoami"));
    assertEquals("demo", skep.single("task list --assignee @me", "assignee"));
  }
}
