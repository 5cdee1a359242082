package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static io.skep.bootstrap.cli.Models.timer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Response;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that act on a filter, and `skep operation list`.
@Tag("slow")
@Tag("cli")
class BatchCommandsTest {
  /// Has a filter that selects instances, and so the incidents of called instances too.
  private static final String RETRY_INSTANCES = "incident retry --started-after 2000-01-01";

  @RegisterExtension final CliFixture skep = new CliFixture();

  private static final String READ_OPERATION = "GET /v2/batch-operations/*";

  private List<String> instances;

  @BeforeEach
  void startInstances() {
    skep.deploy(Models.ORDER);
    instances = skep.startThree("order --tag old -s amount=10");
  }

  private void assertNoOperation() {
    assertEquals("No batch operations\n", skep.ok("operation list"));
  }

  @Test
  void shouldCountAskAndShowTheProgress() {
    String small = skep.start("order -s amount=1");
    skep.shell.reply = "y";
    skep.proxy.once(
        READ_OPERATION,
        skep.patched("{'state':'ACTIVE','operationsTotalCount':3,'operationsCompletedCount':1}"));
    skep.proxy.once(READ_OPERATION, _ -> Response.problem(503, "No leader"));

    Result result = skep.run("instance cancel --process order -w amount>5");

    String key = skep.single("operation list", "batchOperationKey");
    List<String> lines = result.out().lines().toList();
    assertEquals(0, result.code(), result::err);
    assertEquals(List.of("Cancel 3 instances? [y/N] "), skep.shell.questions);
    assertEquals(
        List.of(
            "Started operation %s. It continues in the background: see 'skep operation show %s'"
                .formatted(key, key),
            "running: 1 of 3 done"),
        lines.subList(0, 2));
    assertEquals(
        "Operation " + key + ", cancel process instance, is completed: 3 of 3 done",
        lines.getLast());
    assertEquals(
        """
        Filter (all conditions must hold):
          process is "order"
          variable "amount" is greater than the number 5
        """,
        result.err());
    assertEquals(small, skep.single("instance list", "processInstanceKey"));
  }

  @Test
  void shouldCountOnlyRootInstancesThatCanBeCancelled() {
    skep.ok("instance cancel " + instances.get(0));
    skep.ok("instance suspend " + instances.get(1));
    skep.deploy(
        process(
            "parent", element("callActivity", "call", "<zeebe:calledElement processId='order'/>")));
    skep.start("parent");

    assertContains("Cancel 2 instances?", skep.run("instance cancel --process order").err());
  }

  @Test
  void shouldChangeNothingWithoutAYes() {
    for (String reply : List.of("", "n", "yes but")) {
      skep.shell.reply = reply;
      assertEquals(new Result(1, "", "Nothing was changed\n"), skep.run("instance cancel --all"));
    }
    assertNoOperation();
  }

  @ParameterizedTest
  @CsvSource({
    ", cancel, --state terminated, 3",
    ", suspend, --state suspended, 3",
    "suspend, resume, --state active, 3",
    "cancel, delete, --state all, 0",
    ", modify --move pay=ship, --element ship, 3"
  })
  void shouldNeedYesWithoutATerminal(String preparation, String command, String filter, int found) {
    if (preparation != null) skep.ok("instance " + preparation + " " + String.join(" ", instances));

    Result refused = skep.run("instance " + command + " --tag old");
    assertEquals(2, refused.code());
    assertContains("3 instances? Add --yes to confirm", refused.err());
    assertNoOperation();

    skep.ok("instance " + command + " --tag old --yes");
    assertEquals("3", skep.single("operation list", "operationsCompletedCount"));
    eventually(() -> assertEquals(found, skep.list("instance list " + filter, "state").size()));
  }

  @Test
  void shouldModifyOnlyInstancesAtTheSourceElement() {
    skep.ok("instance modify " + instances.getFirst() + " --move pay=ship");

    assertContains("2 of 2 done", skep.ok("instance modify --tag old --move pay=ship -y"));
    assertContains("Nothing to do", skep.ok("instance modify --element ship --move pay=ship -y"));
  }

  @ParameterizedTest
  @CsvSource({", cancel", ", modify --move pay=ship", "cancel, delete", "cancel, erase"})
  void shouldSendTheConfirmedCount(String preparation, String command) {
    if (preparation != null) skep.ok("instance " + preparation + " " + String.join(" ", instances));
    skep.shell.reply = "y";
    // As if a third instance had come while the user read the question.
    String count = command.equals("erase") ? "erasedInstances" : "selectedCount";
    skep.proxy.once("POST */dry-run", skep.patched("{'%s':2}".formatted(count)));

    assertContains("selects 3", skep.fails("instance " + command + " --tag old"));

    assertContains("2 instances?", skep.shell.questions.getLast());
    assertNoOperation();
  }

  @ParameterizedTest
  @CsvSource({", suspend", "cancel, restart", "cancel, erase"})
  void shouldListTheMatchesAndChangeOnlyTheExpectedCount(String preparation, String command) {
    if (preparation != null) skep.ok("instance " + preparation + " " + String.join(" ", instances));

    String listed = skep.ok("instance " + command + " --tag old --dry-run");
    String fewer = skep.fails("instance " + command + " --tag old --expect 2 -y");
    String none = skep.fails("instance " + command + " --tag new --expect 2 -y");

    for (String key : instances) assertContains(key + "  order", listed);
    assertContains("selects 3", fewer);
    assertContains("selects 0", none);
    assertNoOperation();
    skep.ok("instance " + command + " --tag old --expect 3 -y");
  }

  @Test
  void shouldRefuseADryRunOfKeys() {
    assertEquals(2, skep.run("instance cancel --dry-run " + instances.getFirst()).code());
    assertEquals(instances, skep.list("instance list", "processInstanceKey"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "instance cancel",
        "instance suspend",
        "instance resume",
        "instance delete",
        "incident retry",
        "instance erase",
        "instance restart",
        "instance modify --move pay=ship",
        "timer fire",
        "timer reschedule --by 1d"
      })
  void shouldRepeatHowTheFilterWasReadHoweverItIsConfirmed(String command) {
    // One instance in each state that a command applies to, and one timer.
    skep.ok("job fail " + skep.jobOf(instances.get(0)));
    skep.ok("instance suspend " + instances.get(1));
    skep.ok("instance cancel " + instances.get(2));
    skep.deploy(
        process(
            "order",
            task("pay"),
            task("ship"),
            "<boundaryEvent id='late' attachedToRef='pay'>"
                + timer("timeDate", "2100-01-01T00:00:00Z")
                + "</boundaryEvent>"));
    skep.start("order");
    String line = command + " --process ord* --detach";

    String unattended = skep.run(line).err();
    skep.shell.reply = "n";
    String declined = skep.fails(line);
    String confirmed = skep.run(line + " --yes").err();

    assertContains("Add --yes to confirm", unattended);
    for (String error : List.of(unattended, declined, confirmed))
      assertContains("process matches the pattern \"ord*\"", error);
    assertContains("element is \"nowhere\"", skep.run(command + " --element nowhere --yes").err());
  }

  @Test
  void shouldNotIgnoreTheValueOfIncidents() {
    skep.ok("job fail " + skep.jobOf(instances.getFirst()));

    skep.ok("instance suspend -y --incidents --tag old");
    assertEquals(
        instances.getFirst(), skep.single("instance list --state suspended", "processInstanceKey"));

    skep.ok("instance cancel -y --tag old --incidents=false");
    assertEquals(
        instances.subList(1, 3),
        skep.list("instance list --state terminated", "processInstanceKey"));
  }

  @Test
  void shouldBeginNothingIfNothingIsFound() {
    assertContains("Nothing to do", skep.ok("instance cancel --tag new -y"));
    assertNoOperation();
  }

  @Test
  void shouldFailWithTheItemsThatHaveFailed() {
    skep.deploy(process("order", task("pay")));
    String refused = skep.start("order --tag old");

    Result text = skep.run("instance modify --tag old --move pay=ship -y");
    Result json = skep.run("instance modify --tag old --element pay --move pay=ship -y --json");

    assertEquals(List.of(1, 1), List.of(text.code(), json.code()));
    assertContains(
        "3 of 4 done, 1 failed\nFAILED INSTANCE   WHY\n" + refused + "  Expected", text.out());
    assertEquals(refused, parse(json.out()).at("/failedItems/0/processInstanceKey").asText());
  }

  @Test
  void shouldFailIfItsOperationIsStopped() {
    skep.proxy.on(READ_OPERATION, skep.patched("{'state':'CANCELED'}"));

    assertContains("It is stopped", skep.fails("instance cancel --all -y"));

    String key = skep.single("operation list", "batchOperationKey");
    skep.fails("operation wait " + key);
    assertContains("is stopped", skep.ok("operation show " + key));
  }

  @Test
  void shouldNotWaitIfDetached() {
    skep.ok("instance cancel --all -y --detach");

    assertEquals(List.of(), skep.proxy.sent(READ_OPERATION));
    skep.ok("operation wait " + skep.single("operation list", "batchOperationKey"));
    assertEquals(instances, skep.list("instance list --state terminated", "processInstanceKey"));
  }

  @Test
  void shouldRetryTheIncidentsThatContainALiteralText() {
    skep.ok("job fail " + skep.jobOf(instances.get(0)) + " -m 'Status 50* again'");
    skep.ok("job fail " + skep.jobOf(instances.get(1)) + " -m 'Status 503'");

    assertContains("1 of 1 done", skep.ok("incident retry --error 50* -y"));

    assertEquals("Status 503", skep.single("incident list", "errorMessage"));
  }

  @Test
  void shouldRetryTheIncidentsOfCalledInstancesOnce() {
    skep.deploy(
        process(
            "child", element("callActivity", "call", "<zeebe:calledElement processId='order'/>")));
    skep.deploy(
        process(
            "parent", element("callActivity", "call", "<zeebe:calledElement processId='child'/>")));
    skep.startThree("parent");
    List<String> jobs = skep.list("job list", "jobKey");
    jobs.forEach(job -> skep.ok("job fail " + job));

    assertContains("3 of 3 done", skep.ok(RETRY_INSTANCES + " --process parent -y"));
    assertEquals(instances, skep.list("incident list", "processInstanceKey"));

    List<String> stillFailed = skep.list("incident list", "jobKey");
    jobs.stream()
        .filter(job -> !stillFailed.contains(job))
        .forEach(job -> skep.ok("job fail " + job));
    assertContains("6 of 6 done", skep.ok(RETRY_INSTANCES + " -y"));
  }

  @Test
  void shouldFailIfAllIncidentsAreInCalledInstancesThatTheUserMayNotUpdate() {
    skep.deploy(
        process(
            "parent", element("callActivity", "call", "<zeebe:calledElement processId='order'/>")));
    skep.start("parent");
    skep.list("job list", "jobKey").forEach(job -> skep.ok("job fail " + job));
    skep.ok(
        "access grant user:bob process-definition parent read_process_instance,update_process_instance");
    skep.ok("access grant user:bob batch * create,read");
    skep.ok("access add-member tenant:<default> user:bob");

    CliFixture.eventually(
        () -> {
          Result result = skep.runAs("bob", RETRY_INSTANCES + " --process parent -y");
          assertContains("No incident was retried", result.err());
          assertEquals(1, result.code());
        });
  }

  @Test
  void shouldWarnIfSomeIncidentsAreInCalledInstancesThatTheUserMayNotRead() {
    skep.deploy(
        process(
            "parent", element("callActivity", "call", "<zeebe:calledElement processId='order'/>")));
    skep.deploy(process("own", Models.task("t")));
    skep.start("parent");
    skep.start("own");
    skep.list("job list", "jobKey").forEach(job -> skep.ok("job fail " + job));
    skep.ok("access add-member tenant:<default> user:bob");
    skep.ok("access grant user:bob batch * create,read");
    for (String id : List.of("parent", "own"))
      skep.ok(
          "access grant user:bob process-definition %s read_process_instance,update_process_instance"
              .formatted(id));
    CliFixture.eventually(
        () -> assertContains("incidents of 2 instances", skep.runAs("bob", RETRY_INSTANCES).err()));

    Result result = skep.runAs("bob", RETRY_INSTANCES + " -y");

    assertEquals(0, result.code(), result::toString);
    assertContains("Incidents remain in 1 instance.", result.err());
  }

  @Test
  void shouldNameTheTenantOfAnErasureInTheAuditLog() {
    String filter = "{'filter':{'tenantId':'<default>','processDefinitionId':'gone'}}";

    skep.post("/v2/process-instances/erasure/dry-run", filter);
    skep.post("/v2/process-instances/erasure", filter);

    CliFixture.eventually(
        () -> {
          String entries = skep.ok("access audit");
          for (String action : List.of("ERASURE DRY RUN", "ERASURE START", "ERASURE"))
            assertTrue(
                entries.matches("(?s).* " + action + "  [^\\n]*, tenant: <default>\\n.*"), entries);
        });
  }

  @Test
  void shouldFailIfRetriedIncidentsComeAgain() {
    skep.deploy(
        process(
            "broken", element("serviceTask", "send", "<zeebe:taskDefinition type='=missing'/>")));
    skep.deploy(
        process(
            "parent",
            element("callActivity", "call", "<zeebe:calledElement processId='broken'/>")));
    skep.start("broken");
    skep.start("parent");

    assertContains("Retry all incidents of 3 instances?", skep.run(RETRY_INSTANCES).err());
    assertContains("The retry failed in 2 instances", skep.fails(RETRY_INSTANCES + " -y"));
  }

  @Test
  void shouldControlAnOperation() {
    skep.ok("instance cancel --all -y");
    String key = skep.single("operation list", "batchOperationKey");
    String route = "POST /v2/batch-operations/" + key + "/";

    assertContains(key, skep.fails("operation pause " + key));
    // A test cannot keep a real operation from completing.
    skep.proxy.on(route + "*", _ -> Response.json(204, ""));
    assertContains("Operation " + key, skep.ok("operation pause " + key));
    assertContains("Operation " + key, skep.ok("operation resume " + key));
    assertContains("Operation " + key, skep.ok("operation cancel " + key));

    assertEquals(2, skep.proxy.sent(route + "suspension").size());
    assertEquals(1, skep.proxy.sent(route + "resumption").size());
    assertEquals(1, skep.proxy.sent(route + "cancellation").size());
  }

  @Test
  void shouldListOperations() {
    skep.ok("instance cancel --all -y");

    assertEquals(
        """
        KEY               WHAT                     STATE      ITEMS  DONE  FAILED  STARTED                  BY
        ################  cancel process instance  completed  3      3     0       ####-##-## ##:##:## UTC  demo
        """,
        masked(skep.ok("operation list")));

    skep.proxy.on(
        "POST /v2/batch-operations/search",
        skep.patched("{'items':[{'state':'SUSPENDED','operationsCompletedCount':1}]}"));
    assertContains("cancel process instance  paused  3      1     0", skep.ok("operation list"));
  }
}
