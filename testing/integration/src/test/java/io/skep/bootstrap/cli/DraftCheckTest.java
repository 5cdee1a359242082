package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.Models.definitions;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.flow;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `POST /v2/drafts/check`.
@Tag("slow")
@Tag("analysis")
class DraftCheckTest {
  private static final String DEADLOCK =
      definitions(
          "stuck",
          "<startEvent id='start'/><exclusiveGateway id='split' default='split-b'/><parallelGateway id='join'/>"
              + task("a")
              + task("b")
              + flow("start", "split")
              + "<sequenceFlow id='split-a' sourceRef='split' targetRef='a'><conditionExpression>=x</conditionExpression></sequenceFlow>"
              + flow("split", "b")
              + flow("a", "join")
              + flow("b", "join"));
  private static final String CALLER =
      process(
          "caller",
          call("order"),
          element(
              "businessRuleTask",
              "decide",
              "<zeebe:calledDecision decisionId='rate' resultVariable='r'/>"),
          element("userTask", "ask", "<zeebe:userTask/><zeebe:formDefinition formId='review'/>"));
  private static final String FORM = "{\"id\":\"review\",\"type\":\"default\",\"components\":[]}";
  private static final List<String> ALL_MISSING =
      List.of("missing-decision", "missing-form", "missing-process");

  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  private static String call(String processId) {
    return element("callActivity", "call", "<zeebe:calledElement processId='" + processId + "'/>");
  }

  /// @param files names and contents in turn
  private static String body(String options, String... files) {
    var list = new StringJoiner(",");
    for (int i = 0; i < files.length; i += 2)
      list.add(
          "{\"name\":\"%s\",\"content\":\"%s\"}"
              .formatted(
                  files[i], Base64.getEncoder().encodeToString(files[i + 1].getBytes(UTF_8))));
    return "{\"files\":[" + list + "]" + options.replace('\'', '"') + "}";
  }

  private JsonNode check(String options, String... files) {
    return skep.post("/v2/drafts/check", body(",'tenantId':'<default>'" + options, files));
  }

  private JsonNode checkAs(String user, String tenantId) throws IOException {
    String body = body(",'tenantId':'" + tenantId + "'", "caller.bpmn", CALLER);
    return CliFixture.parse(skep.postAs(user, "/v2/drafts/check", body));
  }

  private static List<String> rules(JsonNode report) {
    return report.get("findings").findValuesAsText("rule").stream().sorted().toList();
  }

  @Test
  void shouldReportWhatTheCommandReportsAndStoreNothing() throws IOException {
    String broken = process("broken", "<serviceTask id='untyped'/>");
    Path first = Files.writeString(folder.resolve("a.bpmn"), DEADLOCK);
    Path second = Files.writeString(folder.resolve("b.bpmn"), broken);
    Path third = Files.writeString(folder.resolve("c.bpmn"), CALLER);

    JsonNode report =
        check(
            ",'includeDeployed':false",
            first.toString(),
            DEADLOCK,
            second.toString(),
            broken,
            third.toString(),
            CALLER);

    String printed = skep.run("check --json '%s' '%s' '%s'".formatted(first, second, third)).out();
    assertEquals(CliFixture.parse(printed), report);
    assertTrue(rules(report).containsAll(List.of("deadlock", "deployment")), report::toString);
    assertEquals(List.of(), skep.list("process list", "version"));
  }

  @Test
  void shouldWarnIfAnEditWouldChangeAResultOfEarlierRules() throws IOException {
    String script = "<zeebe:script expression='=duration(\"P1D\") * 0.5' resultVariable='r'/>";
    String deployed = process("half", element("scriptTask", "compute", script));
    skep.deploy(deployed, "--rules 0.5");
    String options = ",'fileName':'half.bpmn'";

    JsonNode ofEdited = check(options, "half.bpmn", deployed + " ");

    assertEquals(List.of("changed-result"), rules(ofEdited));
    assertTrue(ofEdited.toString().contains("PT12H"), ofEdited::toString);
    assertEquals(List.of(), rules(check(options, "half.bpmn", deployed)));
  }

  @Test
  void shouldWarnIfAFormLosesAFieldOfItsDeployedVersion() throws IOException {
    String withField = FORM.replace("[]", "[{\"type\":\"textfield\",\"key\":\"reason\"}]");
    skep.ok("deploy '%s'".formatted(Files.writeString(folder.resolve("review.form"), withField)));
    String reader =
        process(
            "reader",
            element("userTask", "ask", "<zeebe:userTask/><zeebe:formDefinition formId='review'/>"),
            element(
                "scriptTask", "note", "<zeebe:script expression='=reason' resultVariable='r'/>"));
    String options = ",'fileName':'review.form'";

    JsonNode report = check(options, "review.form", FORM, "reader.bpmn", reader);

    assertEquals(List.of("missing-variable"), rules(report));
    assertTrue(report.toString().contains("no longer sets it"), report::toString);
    assertEquals(List.of(), rules(check(options, "review.form", withField, "reader.bpmn", reader)));
  }

  @Test
  void shouldExplainASyntaxErrorInARejectedDeployment() throws IOException {
    String script = "<zeebe:script expression='=amount &gt;' resultVariable='r'/>";
    Path file =
        Files.writeString(
            folder.resolve("a.bpmn"), process("a", element("scriptTask", "s", script)));
    String reason = "failed to parse expression 'amount >': a value is missing after '>'";

    CliFixture.assertContains(reason, skep.fails("deploy '%s'".formatted(file)));
  }

  @Test
  void shouldFindOnlyDeployedDefinitionsThatTheCallerMayRead() throws IOException {
    assertEquals(ALL_MISSING, rules(check("", "caller.bpmn", CALLER)));
    skep.ok("access add-member tenant:<default> user:bob");
    skep.ok("access grant user:bob expression * evaluate");
    JsonNode before = checkAs("bob", "<default>");
    assertEquals(ALL_MISSING, rules(before));

    skep.deploy(Models.ORDER);
    skep.deploy(Models.RATE);
    skep.ok("deploy '" + Files.writeString(folder.resolve("review.form"), FORM) + "'");

    assertEquals(List.of(), rules(check("", "caller.bpmn", CALLER)));
    assertEquals(ALL_MISSING, rules(check(",'includeDeployed':false", "caller.bpmn", CALLER)));
    assertEquals(before, checkAs("bob", "<default>"));
    assertEquals(403, checkAs("bob", "blue").get("status").asInt());
    skep.ok("access grant user:bob process-definition order read_process_definition");
    assertEquals(List.of("missing-decision", "missing-form"), rules(checkAs("bob", "<default>")));
    String inOtherTenant = body(",'tenantId':'blue'", "caller.bpmn", CALLER);
    assertEquals(ALL_MISSING, rules(skep.post("/v2/drafts/check", inOtherTenant)));
  }

  private String file(String name, String content) throws IOException {
    return " '" + Files.writeString(folder.resolve(name), content) + "'";
  }

  @Test
  void shouldNotCountAStagedVersionAsDeployed() throws IOException {
    String targets =
        file("order.bpmn", Models.ORDER) + file("rate.dmn", Models.RATE) + file("r.form", FORM);
    String caller = file("caller.bpmn", CALLER);
    String tagged = CALLER.replace("='order'", "='order' bindingType='versionTag' versionTag='a'");
    skep.ok("deploy --staged" + targets);

    assertEquals(ALL_MISSING, rules(check("", "caller.bpmn", CALLER)));
    assertEquals(List.of("missing-decision", "missing-form"), rules(check("", "c.bpmn", tagged)));
    assertEquals(
        List.of("missing-decision", "missing-form"),
        rules(check("", "caller.bpmn", CALLER, "order.bpmn", Models.ORDER)));
    CliFixture.eventually(
        () -> {
          String warnings = skep.run("deploy" + caller).err();
          for (String each : List.of("process 'order'", "decision 'rate'", "form 'review'"))
            CliFixture.assertContains(each + " has only staged or rolled-back versions", warnings);
        });

    skep.ok("process promote order");

    assertEquals(List.of(), rules(check("", "caller.bpmn", CALLER)));
    assertEquals("", skep.run("deploy" + caller).err());
  }

  @Test
  void shouldNotWarnOfWhatIsStagedTogetherWithItsCaller() throws IOException {
    String all =
        file("order.bpmn", Models.ORDER)
            + file("rate.dmn", Models.RATE)
            + file("r.form", FORM)
            + file("caller.bpmn", CALLER);

    assertEquals("", skep.run("deploy --staged" + all).err());
  }

  @Test
  void shouldSearchOnlyTheNamedFileAndWhatItCalls() {
    String sketch = Models.ORDER.replace("isExecutable='true'", "");

    JsonNode report =
        check(
            ",'fileName':'a.bpmn'",
            "a.bpmn",
            process("a", call("b")),
            "b.bpmn",
            process("b", call("a")),
            "stuck.bpmn",
            DEADLOCK,
            "sketch.bpmn",
            sketch);

    assertEquals(List.of("no-end"), rules(report));
    assertEquals(List.of("a", "b"), report.get("searches").findValuesAsText("processId"));
  }

  @Test
  void shouldReplayAProcessWithTheFormThatItBinds() {
    String bound =
        process(
            "order",
            element(
                "userTask",
                "ask",
                "<zeebe:userTask/><zeebe:formDefinition formId='review' bindingType='deployment'/>"));

    JsonNode page =
        skep.post(
            "/v2/process-instances/replay", body("", "order.bpmn", bound, "review.form", FORM));

    assertEquals("order", page.get("processDefinitionId").asText());
  }
}
