package io.skep.devtools.scenario;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell;
import io.skep.cli.Shell.Result;
import io.skep.cli.Terminal;
import io.skep.devtools.ToolShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

class TestCommandTest {
  private static final Path EXAMPLES = Path.of("../../examples");
  private static final String SMALL =
      "process: expense\nvariables: {amount: 5}\nexpect: {waitsAt: pay-out}\n";

  private final Shell shell = ToolShell.create();
  @TempDir Path folder;

  @BeforeEach
  void copyModels() throws IOException {
    for (String name : List.of("expense.bpmn", "approval.form"))
      Files.copy(EXAMPLES.resolve("expense").resolve(name), folder.resolve(name));
  }

  @Test
  void shouldPassTheExamplesAndCoverTheirModels() {
    Result result = shell.run("test " + EXAMPLES);

    assertEquals(0, result.code(), result::toString);
    assertContains("Coverage of expense: 7 of 7 elements, 7 of 7 sequence flows", result.out());
    assertContains("Coverage of order: 6 of 6 elements, 6 of 6 sequence flows", result.out());
    assertContains("Coverage of support: 5 of 5 elements", result.out());
  }

  @Test
  void shouldPassTheFirstScenarioOfTheManual() throws IOException {
    String page = Files.readString(Path.of("../../docs/develop/scenarios.md"));
    var block = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL).matcher(page);
    assertTrue(block.find());
    write("expense.test.yaml", block.group(1));

    assertContains("2 passed, 0 failed", test().out());
  }

  @Test
  void shouldOnlyWarnOfLeftoverWorkersAndMocksUnlessStrict() throws IOException {
    write(
        "expense.test.yaml",
        SMALL
            + "workers: {archive: complete}\n"
            + "mocks: {processes: {shipping: complete}, decisions: {risk: {result: 1}}}\n");

    Result usual = test();
    Result strict = shell.run(List.of("test", folder.toString(), "--strict"));

    assertEquals(0, usual.code(), usual::toString);
    assertEquals(1, strict.code(), strict::toString);
    for (String stub : List.of("worker 'archive'", "mock 'shipping'", "mock 'risk'")) {
      assertContains("expense.test.yaml: Expected the " + stub + " to match", usual.out());
      assertContains("expense.test.yaml:1: Expected the " + stub + " to match", strict.out());
    }
  }

  @Test
  void shouldReadJsonWithTabsAndOtherEncodings() throws IOException {
    write(
        "a.test.json", "\uFEFF{\n\t\"process\": \"expense\",\n\t\"variables\": {\"amount\": 5}\n}");
    Files.writeString(folder.resolve("b.test.yml"), SMALL, UTF_16);
    Files.writeString(folder.resolve("c.test.yaml"), SMALL + "name: Größe", ISO_8859_1);

    Result result = test();

    assertEquals(Terminal.FAILED, result.code());
    assertContains("c.test.yaml:4: This line is not UTF-8", result.out());
    assertContains("2 passed, 0 failed, 1 file has an error", result.out());
  }

  @Test
  void shouldWriteJUnitXml() throws Exception {
    // given
    write("a.test.yaml", SMALL);
    write("b.test.yaml", "name: \"<b> & \\\"\\e\\uFFFF\"\nprocess: expense");
    write("c.test.yaml", "proces: expense");
    Path xml = folder.resolve("reports/junit.xml");

    // when
    Result result = test("--junit", xml.toString());

    // then
    assertFalse(result.out().contains("\u001b"));
    Document report = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(xml.toFile());
    Element all = report.getDocumentElement();
    assertEquals(
        List.of("3", "1", "1"),
        List.of(
            all.getAttribute("tests"), all.getAttribute("failures"), all.getAttribute("errors")));
    var failure = (Element) report.getElementsByTagName("failure").item(0);
    assertContains("More than 100?", failure.getTextContent());
    assertContains("<b> & \"", ((Element) failure.getParentNode()).getAttribute("name"));
    assertContains("c.test.yaml:1:", report.getElementsByTagName("error").item(0).getTextContent());
  }

  @Test
  void shouldDrawCoverageInOnePage() throws IOException {
    // given
    write("a.test.yaml", SMALL);
    String model = Files.readString(folder.resolve("expense.bpmn"));
    write("expense.bpmn", model.replace("Approve expense", "&lt;script&gt;"));
    Path page = folder.resolve("coverage.html");

    // when
    Result result = test("--coverage", page.toString());

    // then
    assertContains("3 of 7 elements, 2 of 7 sequence flows", result.out());
    String html = Files.readString(page);
    assertContains("<g class=\"covered\" data-id=\"small\">", html);
    assertContains("<g class=\"missed\" data-id=\"approve\">", html);
    assertContains("<code>approve</code> &lt;script&gt;", html);
    assertFalse(Pattern.compile("<script|src=|href=|url\\(").matcher(html).find());
  }

  @Test
  void shouldDrawAModelWithoutADiagram() throws IOException {
    // given
    write("a.test.yaml", SMALL);
    String model = Files.readString(folder.resolve("expense.bpmn"));
    write("expense.bpmn", model.replaceAll("(?s)<bpmndi:BPMNDiagram.*</bpmndi:BPMNDiagram>", ""));
    Path page = folder.resolve("coverage.html");

    // when
    test("--coverage", page.toString());

    // then
    String html = Files.readString(page);
    assertContains("<g class=\"covered\" data-id=\"small\"><title>small</title><polyline", html);
    assertContains("<g class=\"missed\" data-id=\"approve\"><title>approve</title><rect", html);
    List<String> boxes =
        html.lines()
            .filter(line -> line.contains("<rect"))
            .map(line -> line.replaceAll(".*(<rect[^>]*>).*", "$1"))
            .toList();
    assertEquals(2, boxes.stream().distinct().count(), html);
  }

  @Test
  void shouldLeaveOutAnInvalidModelWithAWarning() throws IOException {
    write("a.test.yaml", SMALL);
    write("broken.bpmn", "<definitions");

    Result result = test();

    assertEquals(0, result.code());
    assertContains("broken.bpmn is left out, because it cannot be deployed", result.out());
  }

  @Test
  void shouldLeaveOutATableWithAMissingCell() throws IOException {
    write("a.test.yaml", SMALL);
    write(
        "ragged.dmn",
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="r" name="r" namespace="n">
          <decision id="ragged" name="Ragged"><decisionTable><output name="a"/><output name="b"/>
            <rule><outputEntry><text>1</text></outputEntry></rule>
          </decisionTable></decision>
        </definitions>""");

    Result result = test();

    assertContains("ragged.dmn is left out, because it cannot be deployed", result.out());
    assertContains("Rule 1 of 'ragged' must have one output entry", result.out());
  }

  @Test
  void shouldNameASketchAsSuchWhenItIsLeftOut() throws IOException {
    // given
    write("a.test.yaml", SMALL);
    write(
        "idea.bpmn",
        "<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'><process id='idea' isExecutable='false'><startEvent id='start'/></process></definitions>");

    // when
    Result result = test();

    // then
    assertEquals(0, result.code());
    assertContains("idea.bpmn is left out, because no process in it is executable", result.out());
    assertFalse(result.out().contains("cannot be deployed"), result::out);
  }

  @Test
  void shouldSayWhereModelsAreMissing() throws IOException {
    Files.createDirectory(folder.resolve("tests"));
    write("tests/a.test.yaml", SMALL);
    write("tests/b.test.yaml", SMALL + "models: [.., gone.bpmn]");
    write("tests/c.test.yaml", SMALL + "models: ..");

    String out = test().out();

    assertContains("a.test.yaml:1: Found no .bpmn, .dmn or .form files in", out);
    assertContains("b.test.yaml:4: Cannot read the models in 'gone.bpmn'", out);
    assertContains("1 passed, 0 failed, 2 files have errors", out);
  }

  @Test
  void shouldSelectScenariosByName() throws IOException {
    write("a.test.yaml", SMALL + "name: A small one");
    write("b.test.yaml", "process: expense");

    assertEquals("1 passed, 0 failed\n", test("--name", "SMALL", "-q").out());
    assertEquals(Terminal.MISUSED, test("--name", "large").code());
  }

  @Test
  void shouldNotPassWithoutScenarios() {
    assertContains("Found no .test.yaml, .test.yml or .test.json files in", test().err());
    assertEquals(Terminal.MISUSED, test("missing.yaml").code());
    assertContains("is a model", test(folder.resolve("expense.bpmn").toString()).err());
  }

  @Test
  void shouldSeeAChangedModelInTheNextRun() throws IOException {
    write("a.test.yaml", SMALL);
    var runner = new TestRunner(ToolShell.READER);
    assertTrue(runner.run(List.of(folder)).passed());

    write(
        "expense.bpmn",
        Files.readString(folder.resolve("expense.bpmn")).replace("&gt; 100", "&gt; 1"));

    assertFalse(runner.run(List.of(folder)).passed());
  }

  private Result test(String... options) {
    var arguments = new ArrayList<>(List.of("test", folder.toString()));
    arguments.addAll(List.of(options));
    return shell.run(arguments);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private static void assertContains(String expected, String actual) {
    assertTrue(actual.contains(expected), () -> "Expected '" + expected + "' in:\n" + actual);
  }
}
