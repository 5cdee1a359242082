package io.skep.devtools.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.devtools.ToolShell;
import io.skep.devtools.scenario.TestRunner;
import io.skep.devtools.scenario.TextReport;
import io.skep.port.in.dev.FolderException;
import io.skep.port.in.dev.TestReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderTestsTest {
  private static final String SCENARIOS =
      """
      process: order
      scenarios:
        - {name: Small, variables: {amount: 1}, expect: {visited: small}}
        - {name: Medium, variables: {amount: 50}, expect: {visited: small}}
      """;

  @TempDir Path folder;
  private FolderFiles files;

  @BeforeEach
  void createFolder() throws IOException {
    files = new FolderFiles(folder, ToolShell.READER);
    Files.writeString(folder.resolve("order.test.yaml"), SCENARIOS);
    Files.createDirectory(folder.resolve("models"));
  }

  private static String model(String id, int limit) {
    return """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
          <process id="%s" isExecutable="true">
            <startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="size"/>
            <exclusiveGateway id="size" default="b"/><sequenceFlow id="b" sourceRef="size" targetRef="small"/>
            <sequenceFlow id="c" sourceRef="size" targetRef="large"><conditionExpression>=amount > %d</conditionExpression></sequenceFlow>
            <endEvent id="small"/><endEvent id="large"/>
          </process>
        </definitions>
        """
        .formatted(id, limit);
  }

  private TestReport test(String name, String draft) {
    return files.test(new LinkedHashMap<>(Map.of(name, draft.getBytes(UTF_8))), () -> false);
  }

  @Test
  void shouldReportTheFiguresOfTheCommandForADraftWithoutAFile() throws IOException {
    // when
    TestReport report = test("models/order.bpmn", model("order", 100));

    // then
    Files.writeString(folder.resolve("models/order.bpmn"), model("order", 100));
    var printed = new StringWriter();
    TextReport.print(
        new TestRunner(ToolShell.READER).run(List.of(folder)), new PrintWriter(printed));
    TestReport.Coverage coverage = report.coverage().getFirst();
    assertEquals(
        List.of("Coverage of order: " + coverage.summary(), report.summary()),
        printed.toString().lines().toList().subList(4, 6));
    assertEquals("2 passed, 0 failed", report.summary());
    assertEquals(
        Map.of("start", 2, "a", 2, "size", 2, "b", 2, "small", 2, "c", 0, "large", 0),
        coverage.visits());
  }

  @Test
  void shouldRunTheDraftInPlaceOfItsFileAndLeaveTheFileAlone() throws IOException {
    // given
    Path file = Files.writeString(folder.resolve("models/order.bpmn"), model("order", 100));
    Files.writeString(folder.resolve("zero.test.yaml"), "proces: order");

    // when
    TestReport report = test("models/order.bpmn", model("order", 10));

    // then
    assertEquals("1 passed, 1 failed, 1 file has an error", report.summary());
    TestReport.Outcome failed = report.scenarios().get(1);
    assertTrue(
        failed.details().startsWith("order.test.yaml:4: Expected an instance to visit 'small'"),
        failed.details());
    assertEquals(Map.of("start", 1, "a", 1, "size", 1, "c", 1, "large", 1), failed.visits());
    assertNull(report.scenarios().get(2).name());
    assertEquals(model("order", 100), Files.readString(file));
  }

  @Test
  void shouldNotCountTheEqualIdsOfAnotherFile() throws IOException {
    // given
    Files.writeString(folder.resolve("models/order.bpmn"), model("order", 100));

    // when
    TestReport report = test("other.bpmn", model("other", 100));

    // then
    assertEquals("2 passed, 0 failed", report.summary());
    assertEquals(List.of(), report.coverage());
    assertEquals(Map.of(), report.scenarios().getFirst().visits());
  }

  @Test
  void shouldNameAnInvalidModelRelativeToTheFolder() throws IOException {
    Files.writeString(folder.resolve("models/broken.dmn"), "<definitions");

    TestReport report = test("models/order.bpmn", model("order", 100));

    String warning = report.warnings().getFirst();
    assertTrue(warning.startsWith("models/broken.dmn is left out"), warning);
  }

  @Test
  void shouldRefuseADraftThatIsNoModelOfTheFolder() {
    for (String name : List.of("../order.bpmn", "order.test.yaml"))
      assertEquals(
          FolderException.Reason.INVALID_NAME,
          assertThrows(FolderException.class, () -> test(name, "")).reason());
  }
}
