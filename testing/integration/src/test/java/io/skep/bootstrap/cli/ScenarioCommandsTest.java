package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("analysis")
class ScenarioCommandsTest {
  private static final Path EXPENSE = Path.of("../../examples/expense");

  @RegisterExtension final CliFixture skep = new CliFixture();

  @Test
  void shouldSaveAnEndedInstanceAsAScenarioThatPasses(@TempDir Path folder) throws IOException {
    // given an instance with an incident, its repair, a user task and a job
    for (String name : List.of("expense.bpmn", "approval.form"))
      Files.copy(EXPENSE.resolve(name), folder.resolve(name));
    skep.ok("deploy '" + folder + "'");
    String key = skep.start("expense -s employee=Ada");
    String save = "--from %s --to '%s'".formatted(key, folder);
    assertContains("still running", skep.fails("test " + save));
    skep.ok("instance set " + key + " -s amount=250");
    skep.ok("incident retry " + key);
    skep.ok("task complete " + skep.single("task list", "userTaskKey") + " -s approved=true");
    skep.ok("job complete " + skep.jobOf(key));
    eventually(
        () ->
            assertEquals(
                key, skep.single("instance list --state completed", "processInstanceKey")));

    // when
    String output = skep.ok("test " + save);

    // then
    Path file = folder.resolve("expense-" + key + ".test.yaml");
    assertEquals("Saved " + file + "\n", output);
    assertContains("- set: {amount: 250}\n  - retry: is-large\n", Files.readString(file));
    assertContains("1 passed, 0 failed", skep.ok("test '" + folder + "'"));
    assertContains("already exists", skep.fails("test " + save));
  }

  @Test
  void shouldRefuseWhatItCannotSave() {
    assertContains("2251799813699999", skep.fails("test --from 2251799813699999"));
    for (String line :
        List.of("test --to a.test.yaml", "test . --from 1", "test --from 1 --to a.txt"))
      assertEquals(Terminal.MISUSED, skep.run(line).code(), line);
  }
}
