package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `skep replay` on three partitions. The parts are one test, because masks need a broker of their
/// own.
@Tag("slow")
@Tag("analysis")
class ReplayCommandsTest {
  private static final String IBAN = "DE02120300000000202051";
  private static final String ORDER = order("amount / 10");

  @RegisterExtension
  final CliFixture skep = new CliFixture(() -> Map.of("skep.personalData.variables", "iban"));

  @TempDir Path folder;

  private static String order(String fee) {
    return process(
        "order",
        task("pay"),
        Models.catchEvent("paid", "<messageEventDefinition messageRef='m1'/>"),
        element(
            "scriptTask",
            "charge",
            "<zeebe:script expression='=" + fee + "' resultVariable='fee'/>"));
  }

  private String file(String model) throws IOException {
    return "'" + Files.writeString(folder.resolve("order.bpmn"), model) + "'";
  }

  private String runOrder(String id, int amount) {
    String key = skep.start("order -s id=" + id);
    skep.ok("job complete %s -s amount=%d -s iban=%s".formatted(skep.jobOf(key), amount, IBAN));
    skep.post(
        "/v2/messages/publication",
        "{'name':'paid','correlationKey':'%s','timeToLive':60000,'tenantId':'<default>','variables':{'paid':true}}"
            .formatted(id));
    awaitEnd(key);
    return key;
  }

  private void awaitEnd(String key) {
    Await.within(Duration.ofMinutes(1))
        .until(
            "the end",
            () -> skep.list("instance list --state completed", "processInstanceKey").contains(key));
  }

  @Test
  void shouldReplayWithTheCallersPermissionsAndMasks() throws IOException {
    skep.deploy(ORDER);
    List<String> keys = List.of(runOrder("a", 100), runOrder("b", 200), runOrder("c", 2000));
    skep.start("order -s id=running");

    groupsByFirstDifference(keys);
    acceptsAnIntendedDifference();
    pagesThroughAllInstances(keys);
    continuesWithTheWorkersOfAScenario();
    refusesBadRequests();
    failsIfAFileIsNotTested();
    appliesPermissionsAndMasks();
    saysWhyInstancesCannotBeReplayed();

    assertEquals(List.of("1", "1", "1"), skep.list("process list", "version"));
  }

  private void groupsByFirstDifference(List<String> keys) throws IOException {
    String changed = file(order("min(amount / 10, 50)"));

    assertEquals(
        """
        3 instances of 'order'

        OUTCOME           INSTANCES
        Different result  1
        Same outcome      2

        Different result: 1 instance
          The variable 'fee' differs after 'charge'.
          ID: order/charge/variable/fee
          ################  fee: 50 instead of 200

        CHANGE           ID            NAME  INSTANCES
        element changed  order/charge        3
        """,
        masked(skep.ok("replay " + changed + " --since 30d")));
    assertTrue(skep.fails("replay " + changed + " --fail-on-difference").contains("1 instance"));
    skep.ok("replay " + changed + " --fail-on-difference --instance " + keys.getFirst());
    String withUnknown = "replay %s --instance %s --instance 7".formatted(changed, keys.getFirst());
    assertTrue(skep.ok(withUnknown).contains("--instance names 1 key that no ended instance"));
    assertTrue(skep.fails(withUnknown + " --fail-on-difference").contains("names 1 key"));
    assertEquals(
        "No ended instance of 'order' matches\n", skep.ok("replay " + changed + " --until 1d"));
    assertTrue(skep.ok("replay " + changed + " --version 2").startsWith("No ended"));
    assertTrue(skep.ok("replay " + changed + " --tenant other").startsWith("No ended"));
    assertTrue(
        skep.ok("replay " + changed + " --limit 2").startsWith("2 instances of 'order', the"));
  }

  private void acceptsAnIntendedDifference() throws IOException {
    String fee = order("min(amount / 10, 50)");
    String gate = "replay --fail-on-difference --accept order/charge/variable/fee ";
    assertTrue(skep.ok(gate + file(fee)).contains("ID: order/charge/variable/fee (accepted)"));

    String mistyped = file(fee.replaceAll("type=(['\"])pay", "type=$1pya"));
    assertTrue(skep.fails(gate + mistyped).contains("Not accepted: order/pay/job-type."));
    skep.ok(gate + mistyped + " --accept 'order/pay/*'");

    String stale = "matches no difference: order/charge/variable/fee";
    var unchanged = skep.run(gate + file(ORDER));
    assertEquals(0, unchanged.code());
    assertTrue(unchanged.err().contains(stale), unchanged::toString);
    assertTrue(skep.fails(gate + file(ORDER) + " --strict").contains(stale));
    assertTrue(skep.fails(gate + file(ORDER) + " --accept ' '").contains("accept"));
  }

  private void pagesThroughAllInstances(List<String> keys) {
    String files =
        "'files':[{'name':'a.bpmn','content':'%s'}],'limit':2"
            .formatted(Base64.getEncoder().encodeToString(ORDER.getBytes(UTF_8)));
    var found = new ArrayList<String>();
    for (String after = ""; after != null; ) {
      JsonNode page = skep.post("/v2/process-instances/replay", "{" + files + after + "}");
      found.addAll(page.findValuesAsText("processInstanceKey"));
      after = page.get("endCursor").isNull() ? null : ",'after':" + page.get("endCursor");
    }
    assertEquals(keys.reversed(), found);
  }

  private void continuesWithTheWorkersOfAScenario() throws IOException {
    String changed = "replay " + file(ORDER.replaceAll("(['\"])pay\\1", "$1bill$1"));
    Path scenario =
        Files.writeString(
            folder.resolve("order.test.yaml"), "workers:\n  bill: {variables: {amount: 10}}\n");

    String stopped = skep.ok(changed);
    assertTrue(stopped.contains("Waits at 'bill' for a job result."), stopped);
    assertTrue(stopped.contains("add a worker for it with --scenario FILE"), stopped);
    String report = skep.ok(changed + " --scenario '" + scenario + "'");
    assertTrue(report.contains("fee: 1 instead of 200"), report);
    assertTrue(report.matches("(?s).*job +order/bill +bill +3 +from the scenario.*"), report);
  }

  private void refusesBadRequests() throws IOException {
    assertTrue(skep.fails("replay " + file(order("1 +"))).contains("order.bpmn"));
    Path table = Files.writeString(folder.resolve("rate.dmn"), Models.RATE);
    assertTrue(skep.fails("replay '" + table + "'").contains("the files have no process"));
    Path notes = Files.writeString(folder.resolve("notes.txt"), "text");
    assertTrue(skep.fails("replay '" + notes + "'").contains("'notes.txt' is neither"));
  }

  private void failsIfAFileIsNotTested() throws IOException {
    String strict = "replay --process order --fail-on-difference ";
    Path stray = Files.writeString(folder.resolve("child.bpmn"), process("chlid", task("pack")));
    String both = strict + file(ORDER) + " '" + stray + "'";
    assertTrue(skep.ok(both).contains("Not tested: 'chlid' in child.bpmn."));
    assertTrue(skep.fails(both + " --strict").contains("Not tested: 'chlid' in child.bpmn."));
    skep.deploy(process("child", task("pack")));
    assertTrue(skep.fails(both).contains("Did you mean 'child'?"));

    // A folder may have new processes, but not mistyped ones.
    String all = strict + "'" + folder + "'";
    assertTrue(skep.fails(all).contains("Did you mean 'child'?"));
    assertTrue(skep.ok(all + " --accept chlid/new").contains("Not tested: 'chlid' in child.bpmn."));

    // No instance has reached the new call, but it is no mistake.
    String call = element("callActivity", "call", "<zeebe:calledElement processId='chlid'/>");
    Path caller = Files.writeString(folder.resolve("other.bpmn"), process("other", call));
    skep.ok("deploy '" + caller + "'");
    skep.ok(both + " '" + caller + "'");
    assertTrue(skep.fails(strict + "'" + caller + "'").contains("no instance uses"));
  }

  private void appliesPermissionsAndMasks() throws IOException {
    String probing = "replay " + file(order("iban"));
    assertTrue(skep.ok(probing).contains(IBAN));

    skep.ok("access add-member tenant:<default> user:bob");
    assertEquals(1, skep.runAs("bob", probing).code());
    skep.ok("access grant user:bob expression * evaluate");
    assertTrue(skep.runAs("bob", probing).out().startsWith("No ended"));
    skep.ok("access grant user:bob process-definition order read_process_instance");
    assertTrue(skep.runAs("bob", probing).out().contains("you may not read it"));
    skep.ok("access grant user:bob process-definition order read_process_definition");

    String refused = skep.runAs("bob", probing + " --json").out();
    assertTrue(refused.contains("reads the masked variable 'iban'"), refused);
    assertFalse(refused.contains(IBAN), refused);
    // A right guess and a wrong guess get the same response.
    assertEquals(
        skep.runAs("bob", "replay " + file(order("if iban = \"" + IBAN + "\" then 1 else 2")))
            .out(),
        skep.runAs("bob", "replay " + file(order("if iban = \"other\" then 1 else 2"))).out());
    assertTrue(skep.runAs("bob", "replay " + file(ORDER)).out().contains("Same outcome  3"));
    // Only the largest order reads the masked variable, so the others would pass.
    String partly = "replay " + file(order("if amount > 1000 then iban else amount / 10"));
    assertEquals(1, skep.runAs("bob", partly + " --fail-on-difference").code());

    skep.post("/v2/tenants", "{'tenantId':'blue','name':'Blue'}");
    skep.ok("access add-member tenant:blue user:eve");
    skep.ok("access grant user:eve expression * evaluate");
    skep.ok(
        "access grant user:eve process-definition * read_process_instance,read_process_definition");
    assertTrue(skep.runAs("eve", "replay " + file(ORDER)).out().startsWith("No ended"));
  }

  private void saysWhyInstancesCannotBeReplayed() throws IOException {
    String modified = skep.start("order -s id=m -s amount=1");
    skep.ok("instance modify " + modified + " --move pay=charge");
    awaitEnd(modified);
    String placed =
        skep.post(
                "/v2/process-instances",
                "{'processDefinitionId':'order','tenantId':'<default>','startInstructions':[{'elementId':'charge'}]}")
            .get("processInstanceKey")
            .asText();
    awaitEnd(placed);

    assertEquals(
        List.of("MODIFIED", "null"),
        skep.json("replay " + file(ORDER)).findValuesAsText("obstacle").stream().sorted().toList());
    skep.ok("replay " + file(ORDER) + " --fail-on-difference");
  }
}
