package io.skep.devtools.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.cli.Shell;
import io.skep.devtools.ToolShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckTest {
  @TempDir Path folder;

  private Shell.Result check(String... options) {
    var arguments = new ArrayList<>(List.of("check", folder.toString()));
    arguments.addAll(List.of(options));
    return ToolShell.create().run(arguments);
  }

  private void write(String name, Sketch sketch) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), sketch.xml("main", ""));
  }

  private static Sketch deadlock() {
    return Sketch.of("s>x>t?a, x>p!, t>p>e")
        .with("p", "parallelGateway name='All&#10;done&#x9b;'", "");
  }

  private void writeOutputs(String rules, String first, String second) throws IOException {
    String start = "isExecutable='true'>";
    Files.writeString(
        folder.resolve("order.bpmn"),
        Sketch.of("s>t>e")
            .with(
                "t",
                "serviceTask",
                "<extensionElements><zeebe:taskDefinition type='io.camunda:http-json:1'/><zeebe:ioMapping><zeebe:output target='order.net' source='=%s'/><zeebe:output target='order.other' source='=%s'/></zeebe:ioMapping></extensionElements>"
                    .formatted(first, second))
            .xml("main", "")
            .replace(
                start,
                rules.isEmpty()
                    ? start
                    : start
                        + "<extensionElements><zeebe:properties><zeebe:property name='skep.rules' value='%s'/></zeebe:properties></extensionElements>"
                            .formatted(rules)));
  }

  private void assertStrict(int code, List<String> findings, String... options) throws IOException {
    var arguments = new ArrayList<>(List.of("--strict", "--json"));
    arguments.addAll(List.of(options));
    Shell.Result result = check(arguments.toArray(String[]::new));
    assertEquals(code, result.code(), result::toString);
    assertEquals(
        findings,
        new ObjectMapper()
            .readTree(result.out())
            .get("findings")
            .valueStream()
            .map(each -> each.get("severity").asText() + " " + each.get("rule").asText())
            .toList());
  }

  @Test
  void shouldWarnOfAMappingThatComputesWithTheOuterValue() throws IOException {
    writeOutputs("", "discounted", "order.net * 1.19");
    assertStrict(1, List.of("warning outer-value"));
    assertTrue(check().out().contains("'order.other' reads 'order.net'"));

    writeOutputs("0.4", "discounted", "order.net * 1.19");
    assertStrict(0, List.of());
  }

  @Test
  void shouldOnlyNoteAMappingThatSavesTheFormerValue() throws IOException {
    writeOutputs("", "discounted", "order.net");

    assertStrict(0, List.of("note outer-value"));
    assertStrict(0, List.of(), "--ignore", "outer-value");
    assertTrue(check().out().contains(": note: t: The output mapping"));
  }

  @Test
  void shouldWarnOfAWrongValueOnlyIfTheFileSelectsEarlierRules() throws IOException {
    writeOutputs("", "duration(\"P1D\") * 0.5", "1");
    assertStrict(0, List.of());

    writeOutputs("0.5", "duration(\"P1D\") * 0.5", "1");
    assertStrict(1, List.of("warning earlier-rules"));
  }

  @Test
  void shouldCompareWithTheRulesOfARelease() throws IOException {
    writeOutputs("", "duration(\"P1D\") * 0.5", "order.net");

    assertStrict(0, List.of("note outer-value"), "--compare-rules", "0.6");
    assertStrict(
        1, List.of("note outer-value", "warning changed-result"), "--compare-rules", "0.5");
    assertStrict(
        1,
        List.of("warning changed-result", "warning changed-result", "note changed-result"),
        "--compare-rules",
        "0.4");
    assertEquals(2, check("--compare-rules", "0.3").code());
  }

  @Test
  void shouldPrintWarningsWithFileAndLine() throws IOException {
    // given
    String form = "<zeebe:userTask/><zeebe:formDefinition formId='aproval'/>";
    String decision = "<zeebe:calledDecision decisionId='rate' resultVariable='r'/>";
    write(
        "typos.bpmn",
        Sketch.of("s>x>u?uper case(kind) = \"A\", x>c?knid = \"b\", c>d")
            .with("u", "userTask", "<extensionElements>" + form + "</extensionElements>")
            .with("c", "callActivity", Sketch.calls("chlid"))
            .with(
                "d",
                "businessRuleTask",
                "<extensionElements>" + decision + "</extensionElements>"));
    write("target/typos.bpmn", deadlock());
    Files.writeString(folder.resolve("a.form"), "{\"id\": \"approval\", \"components\": []}");

    // when
    Shell.Result result = check();

    // then
    assertEquals(
        """
        typos.bpmn:6: warning: u: The form 'aproval' is not in the checked files. Did you mean 'approval'? [missing-form]
        typos.bpmn:7: warning: c: The process 'chlid' is not in the checked files. [missing-process]
        typos.bpmn:8: warning: d: The decision 'rate' is not in the checked files. [missing-decision]
        typos.bpmn:10: warning: f_x_u_1: The FEEL function 'uper case' does not exist. Did you mean 'upper case'? [unknown-function]
        typos.bpmn:11: warning: f_x_c_2: The model does not set the variable 'knid', and uses a similar name. Did you mean 'kind'? [misspelled-variable]
        Checked 2 files: no errors, 5 warnings.
        """,
        result.out().replace(folder + "/", ""));
    assertEquals(0, result.code());
  }

  @Test
  void shouldPrintThePathOfADeadlock() throws IOException {
    write("a.bpmn", deadlock());

    assertEquals(
        """
        a.bpmn:7: warning: p: The gateway 'All done\\u009b' can wait forever for a token from 'x'. If not all of its incoming flows get a token, use an inclusive or exclusive gateway. [deadlock]
            1. start at 's' (line 4)
            2. 'x' takes the flow to 't' (line 10)
            3. complete 't' (line 6)
        Checked 1 file: no errors, 1 warning.
        """,
        check().out().replace(folder + "/", ""));
  }

  @Test
  void shouldFailForErrorsAndIfStrictForWarnings() throws IOException {
    write("a.bpmn", deadlock());
    assertEquals(1, check("--strict").code());
    assertEquals(0, check("--strict", "--ignore", "missing-form,deadlock").code());

    write("b.bpmn", deadlock());
    assertEquals(1, check().code());
  }

  @Test
  void shouldFailForTheWarningsOfATableOnlyOnRequest() throws IOException {
    var table = TableText.table("UNIQUE", "n => r", "1 => 1", "1 => 2");
    Files.write(folder.resolve(table.name()), table.content());

    assertStrict(0, List.of("warning table-overlap"));
    assertTrue(check("--strict").err().contains("--fail-on-warning"));
    assertEquals(1, check("--fail-on-warning").code());
    assertEquals(0, check("--fail-on-warning", "--ignore", "table-overlap").code());
  }

  @Test
  void shouldPrintTheLineOfMalformedXmlOnce() throws IOException {
    Files.writeString(folder.resolve("a.bpmn"), "");

    String out = check().out();

    assertTrue(out.contains("a.bpmn:1: error: Expected a BPMN model, but the file is empty"), out);
  }

  @Test
  void shouldPrintTheCauseOfAMalformedFormInOneLine() throws IOException {
    Files.writeString(folder.resolve("a.form"), "{\n  \"id\": \"ask\",\n}");

    String out = check().out();

    assertTrue(out.contains("a.form:2: error: Invalid JSON: Expected no comma before '}'"), out);
  }

  @Test
  void shouldRejectWrongArguments() throws IOException {
    assertEquals(2, check().code());
    write("a.bpmn", deadlock());

    for (String wrong :
        List.of("--ignore=deployment", "--max-steps=0", "--format=xml", "none.bpmn")) {
      Shell.Result result = check(wrong);
      assertEquals(2, result.code(), wrong);
      assertTrue(result.err().contains(wrong.replaceFirst(".*=", "")), result.err());
    }
  }

  @Test
  void shouldWriteJson() throws IOException {
    write("a.bpmn", deadlock());

    JsonNode report = new ObjectMapper().readTree(check("--json").out());

    assertEquals(1, report.at("/warnings").asInt());
    assertEquals("deadlock", report.at("/findings/0/rule").asText());
    assertEquals(7, report.at("/findings/0/line").asInt());
    assertEquals("TAKE_FLOW", report.at("/findings/0/path/1/action").asText());
    assertTrue(report.at("/searches/0/complete").asBoolean());
  }

  @Test
  void shouldWriteSarif() throws IOException {
    write("my order.bpmn", deadlock());

    JsonNode run = new ObjectMapper().readTree(check("--format=sarif").out()).at("/runs/0");

    JsonNode location = run.at("/results/0/locations/0/physicalLocation");
    assertEquals("deadlock", run.at("/results/0/ruleId").asText());
    assertTrue(location.at("/artifactLocation/uri").asText().endsWith("/my%20order.bpmn"));
    assertEquals(7, location.at("/region/startLine").asInt());
    assertEquals(3, run.at("/results/0/codeFlows/0/threadFlows/0/locations").size());
  }

  @Test
  void shouldSayInEveryFormatThatTheSearchStoppedEarly() throws IOException {
    write("a.bpmn", deadlock());

    for (String format : List.of("text", "json", "sarif")) {
      String out = check("--max-steps=1", "--format", format).out();
      assertTrue(out.contains("it reached the limit of 1 steps"), out);
    }
  }
}
