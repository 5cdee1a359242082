package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The commands and options that users of other tools try first.
@Tag("slow")
@Tag("cli")
class DailyCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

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
