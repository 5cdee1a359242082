package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Response;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Commands for user tasks.
@Tag("slow")
@Tag("cli")
class TaskCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private static final String MODEL =
      process(
          "order",
          """
      <userTask id='approve' name='Approve'><documentation>Look.
      Then sign.</documentation><extensionElements><zeebe:userTask/>
        <zeebe:assignmentDefinition candidateGroups='=[group]'/><zeebe:taskSchedule dueDate='2020-01-01T00:00:00Z'/>
      </extensionElements></userTask>""");

  private String task;

  @BeforeEach
  void createATask() {
    skep.deploy(MODEL);
    task = createTask("-b A-1 -s amount=1200 -s group=sales");
  }

  private String createTask(String options) {
    String instance = skep.start("order " + options);
    return skep.json("task list")
        .get("items")
        .valueStream()
        .filter(item -> item.get("processInstanceKey").asText().equals(instance))
        .findFirst()
        .orElseThrow()
        .get("userTaskKey")
        .asText();
  }

  private String field(String name) {
    return skep.json("task show " + task).get(name).asText();
  }

  @Test
  void shouldFilterAndShowVariablesAsColumns() {
    // Each of these fails one condition of the filter.
    createTask("-b B-1 -s amount=1200 -s group=sales");
    createTask("-b A-2 -s amount=900 -s group=sales");
    createTask("-b A-3 -s amount=1200 -s group=it");
    skep.ok("task assign " + createTask("-b A-4 -s amount=1200 -s group=sales") + " bob");
    skep.ok("task set " + createTask("-b A-5 -s amount=1200 -s group=sales") + " --due 2100-01-01");
    skep.ok("task complete " + createTask("-b A-6 -s amount=1200 -s group=sales"));

    assertEquals(
        """
        KEY               TASK     ASSIGNEE  GROUPS  PRIORITY  SINCE                    DUE                      INSTANCE          BUSINESS ID  amount
        ################  Approve            sales   50        ####-##-## ##:##:## UTC  2020-01-01 00:00:00 UTC  ################  A-1          1200
        """,
        masked(
            skep.ok(
                "task list --unassigned --group sales --business-id A-* -w amount>1000 --due-before 2020-03-01T09:30Z --show amount")));
  }

  @Test
  void shouldShowWhatWasEnteredAndByWhom() {
    skep.ok("task complete " + task + " --as demo -s approved=true");

    assertEquals(
        """
        Approve: COMPLETED
          Process       order
          Instance      ################
          Business ID   A-1
          Groups        sales
          Priority      50
          Created       ####-##-## ##:##:## UTC
          Due           2020-01-01 00:00:00 UTC
          Ended         ####-##-## ##:##:## UTC
          Completed by  demo

        Documentation
          Look.
          Then sign.

        Entered
          {
            "approved" : true
          }
        """,
        masked(skep.ok("task show " + task)));
  }

  @Test
  void shouldAssignClaimAndUnassign() {
    assertEquals("Assigned to bob\n", skep.ok("task assign " + task + " bob"));
    assertEquals("bob", field("assignee"));

    assertContains("assigned", skep.fails("task claim " + task + " ada"));
    assertEquals("Assigned to ada\n", skep.ok("task claim " + task + " ada --force"));
    assertEquals("ada", field("assignee"));

    assertEquals("Unassigned\n", skep.ok("task unassign " + task));
    assertEquals(task, skep.single("task list --unassigned", "userTaskKey"));
  }

  @Test
  void shouldChangeDatesAndPriority() {
    skep.ok("task set " + task + " --follow-up 2100-01-01");
    assertContains("Follow-up     2100-01-01 23:59:59", skep.ok("task show " + task));

    assertEquals(
        "Changed\n",
        skep.ok(
            "task set " + task + " --due 2100-03-01T09:30+01:00 --follow-up none --priority 80"));

    assertEquals(Instant.parse("2100-03-01T08:30:00Z"), Instant.parse(field("dueDate")));
    assertEquals("null", field("followUpDate"));
    assertEquals("80", field("priority"));
  }

  @Test
  void shouldSayWhyATaskWithAJobDoesNotTakeAChange() {
    skep.deploy(process("order", "<userTask id='approve'/>"));
    String job = createTask("");

    assertContains(job + " is job-based", skep.fails("task set " + job + " --priority 80"));
  }

  @Test
  void shouldCompleteATaskWhereTheServerCannotSearch() {
    skep.proxy.once("POST /v2/tasks/search", _ -> Response.problem(501, "no history"));

    assertEquals(new Result(0, "Completed\n", ""), skep.run("task complete " + task));

    assertEquals("COMPLETED", field("state"));
  }

  @Test
  void shouldCompleteATaskOfAnyAssigneeUnlessAUserIsNamed() {
    skep.ok("task assign " + task + " bob");

    assertContains("bob", skep.fails("task complete " + task + " --as demo"));
    skep.ok("task complete " + task + " -s ok=true");

    assertContains(
        "\"completedBy\":null", skep.proxy.sent("POST /v2/tasks/*/completion").getLast().body());
    assertEquals(parse("{'ok':true}"), skep.json("task show " + task).get("completionVariables"));
  }
}
