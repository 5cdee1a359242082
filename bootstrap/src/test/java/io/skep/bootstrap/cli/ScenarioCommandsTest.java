package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class ScenarioCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @Test
  void shouldRunTheScenariosOfTheTour() {
    assertContains("4 passed, 0 failed", skep.ok("test ../examples/expense"));
  }
}
