package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.Shell.Result;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// `skep instance migrate` and `skep instance modify`.
@Tag("slow")
@Tag("cli")
class ChangeCommandsTest {
  /// The task `ship` under another ID.
  private static final String SEND =
      Models.element("serviceTask", "send", "<zeebe:taskDefinition type='ship'/>");

  @RegisterExtension final CliFixture skep = new CliFixture();

  @Test
  void shouldMapElementsWithTheSameIdInAdditionToTheNamedOnes() {
    String other =
        "<process id='other' isExecutable='true'><startEvent id='elsewhere'/></process></definitions>";
    UnaryOperator<String> withOthers =
        model ->
            model
                .replace("</process>", "<dataObject id='data'/></process>")
                .replace("</definitions>", other);
    skep.deploy(
        withOthers.apply(process("order", task("pay"), task("ship"), task("late"), task("gone"))));
    String key = skep.start("order");
    skep.ok("instance modify " + key + " --activate ship");
    skep.deploy(withOthers.apply(process("order", task("pay"), SEND, task("late"))));

    Result result = skep.run("instance migrate " + key + " --map ship=send -m late=");

    assertEquals(new Result(0, "Migrated the instance to order, version 2\n", ""), result);
    assertEquals(List.of("pay", "send"), skep.activeElements(key));
    assertEquals(
        List.of("ship", "pay", "start"),
        parse(skep.proxy.sent("POST */migration").getFirst().body())
            .findValuesAsText("sourceElementId"));
  }

  @Test
  void shouldMigrateToAStagedVersionOnlyIfItIsNamed() {
    skep.deploy(process("order", task("pay")));
    String key = skep.start("order");
    skep.deploy(process("order", task("pay"), task("ship")));
    skep.deploy(process("order", task("pay"), task("send")), "--staged");

    assertContains("to order, version 2", skep.ok("instance migrate " + key));
    assertContains("to order, version 3", skep.ok("instance migrate " + key + " --to-version 3"));
  }

  @Test
  void shouldSuggestAMappingForAnUnmappedElement() {
    skep.deploy(process("order", task("ship")));
    String key = skep.start("order");
    skep.deploy(process("order", task("send")));

    assertContains("--map SOURCE=TARGET", skep.fails("instance migrate " + key));
    assertContains(
        "--map SOURCE=TARGET",
        skep.run("instance migrate --process order --version 1 --dry-run").err());
  }

  @Test
  void shouldShowTheEffectsOfADryRunAndChangeNothing() {
    skep.deploy(process("order", task("ship")));
    String key = skep.start("order");
    skep.deploy(process("order", SEND));

    assertEquals(
        """
        WHAT     WOULD BE  AT            DETAILS
        element  migrated  order         PROCESS
        element  migrated  ship -> send  SERVICE_TASK
        job      migrated  send          ship
        Instance ################ would be active. Nothing was changed.
        """,
        masked(skep.ok("instance migrate " + key + " --map ship=send --dry-run")));
    assertEquals(List.of("ship"), skep.activeElements(key));
  }

  @Test
  void shouldShowAnIncidentThatAChangeWouldRaise() {
    skep.deploy(
        process(
            "order",
            task("pay"),
            element("serviceTask", "send", "<zeebe:taskDefinition type='=missing'/>")));

    assertEquals(
        """
        WHAT      WOULD BE   AT    DETAILS
        element   activated  send  SERVICE_TASK
        incident  created    send  EXTRACT_VALUE_ERROR
        Incident at send: Expected result of the expression 'missing' to be 'STRING', but was 'NULL'. The evaluation reported the following warnings:\\n[NO_VARIABLE_FOUND] No variable found with name 'missing'
        Instance ################ would be active. Nothing was changed.
        """,
        masked(skep.ok("instance modify " + skep.start("order") + " --activate send --dry-run")));
  }

  @Test
  void shouldFailADryRunOfABatchInWhichSomeWouldBeRefused() {
    skep.deploy(process("order", task("pay")));
    List<String> refused = List.of(skep.start("order"), skep.start("order"));
    skep.deploy(Models.ORDER);
    skep.start("order");

    Result result = skep.run("instance modify --process order --move pay=ship --dry-run");

    assertEquals(1, result.code());
    for (String key : refused) assertContains(key, result.out());
    assertContains("2 of 3 instances would be rejected", result.err());
    assertContains("tenant is \"<default>\"", result.err());
    assertEquals(
        """
        Of 3 instances, 1 would be changed. Of these, 0 would complete, 0 would terminate and 0 would get an incident.
        WHAT     WOULD BE    COUNT
        element  activated   1
        element  terminated  1
        job      created     1
        job      canceled    1
        2 rejected, such as ################, ################: Expected to modify instance of process 'order' but it contains one or more activate instructions with an element that could not be found: 'ship'
        Nothing was changed.
        """,
        masked(result.out().substring(result.out().indexOf("Of 3 instances"))));
    for (String key : refused) assertContains(key + "  order", result.out());
  }

  @Test
  void shouldDistinguishKeysFromIdsInAModification() {
    skep.deploy(process("order", task("pay"), task("ship"), task("late"), task("gone")));
    String key = skep.start("order");
    skep.ok("instance modify " + key + " --activate late --activate gone");
    String pay = skep.single("job list --type pay", "elementInstanceKey");
    String gone = skep.single("job list --type gone", "elementInstanceKey");

    String out =
        skep.ok(
            "instance modify %s --move %s=ship --activate pay@%s --terminate late --terminate %s -s a=1"
                .formatted(key, pay, key, gone));

    assertEquals("Modified the instance\n", out);
    assertEquals(List.of("pay", "ship"), skep.activeElements(key));
    assertEquals(List.of("a=1"), skep.variables(key));
    JsonNode sent = parse(skep.proxy.sent("POST */modification").getLast().body());
    assertEquals(key, sent.at("/activateInstructions/0/ancestorElementInstanceKey").asText());
    assertEquals(
        "inferred",
        sent.at("/moveInstructions/0/ancestorScopeInstruction/ancestorScopeType").asText());
  }

  @Test
  void shouldMigrateAllInstancesOfAVersion() {
    skep.deploy(process("order", task("pay")));
    skep.startThree("order");
    skep.deploy(Models.ORDER);

    skep.ok("instance migrate --process order --version 1 --yes");

    assertEquals(List.of("2", "2", "2"), skep.list("instance list", "processDefinitionVersion"));
  }
}
