package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Commands for notes, and the reason of a cancellation.
@Tag("slow")
@Tag("cli")
class NoteCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private String instance;

  @BeforeEach
  void start() {
    skep.deploy(process("order", task("pay"), element("userTask", "approve", "<zeebe:userTask/>")));
    instance = skep.start("order");
  }

  @Test
  void shouldAddListAndDeleteNotesByAnyKey() {
    // given
    String job = skep.jobOf(instance);
    skep.post("/v2/jobs/" + job + "/failure", "{\"retries\":0}");
    String incident = skep.single("incident list", "incidentKey");

    // when
    skep.ok("note add " + instance + " 'A large order'");
    skep.ok("note add " + incident + " 'The bank is down'");
    skep.ok("incident retry " + incident);
    skep.ok("job complete " + job);
    String task = skep.single("task list", "userTaskKey");
    String note = skep.json("note add " + task + " Called").path("noteKey").asText();

    // then
    assertEquals(
        List.of("A large order", "The bank is down", "Called"),
        skep.json("note list " + instance).findValuesAsText("text"));
    assertEquals(List.of("The bank is down"), skep.list("note list " + incident, "text"));
    assertContains("task approve  Called", skep.ok("note list " + task));
    assertContains("incident at pay  The bank is down", skep.ok("instance show " + instance));
    assertContains(
        "add the note to its process instance", skep.fails("note add " + incident + " Late"));
    assertEquals("Deleted note " + note + "\n", skep.ok("note delete " + task + " " + note));
    assertContains("No notes", skep.ok("note list " + task));
    assertContains("No instance, incident or task has the key 7", skep.fails("note list 7"));
  }

  @Test
  void shouldShowWhyAnInstanceWasCanceled() {
    // given
    String other = skep.start("order");

    // when
    skep.ok("instance cancel " + instance + " --reason 'Ordered twice'");
    skep.ok("instance cancel --process order --yes --reason 'Test data'");

    // then
    assertContains("Reason, by demo:\n  Ordered twice\n", skep.ok("instance show " + instance));
    String reason = "Reason, by demo:\n  Test data\n";
    eventually(() -> assertContains(reason, skep.ok("instance show " + other)));
  }
}
