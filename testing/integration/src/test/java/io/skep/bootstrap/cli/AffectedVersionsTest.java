package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.Models.catchEvent;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static io.skep.bootstrap.cli.Models.timer;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The warnings of a deployment about model rules, and `skep process list-affected`.
@Tag("slow")
@Tag("cli")
class AffectedVersionsTest {
  private static final String PRICE =
      element(
          "serviceTask",
          "price",
          """
          <zeebe:taskDefinition type='price'/><zeebe:ioMapping>
            <zeebe:output source='=discounted' target='order.net'/>
            <zeebe:output source='=order.net * 1.19' target='order.gross'/>
          </zeebe:ioMapping>""");
  private static final String WAIT =
      catchEvent("wait", timer("timeDuration", "=duration(\"P1D\") * 0.5"));
  private static final String HOURS =
      """
      <definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' id='times' name='%s' namespace='t'>
        <decision id='hours' name='Hours'><literalExpression><text>duration(span) / duration("PT1H")</text></literalExpression></decision>
        <decision id='one' name='One'><literalExpression><text>1</text></literalExpression></decision>
      </definitions>""";

  @RegisterExtension final CliFixture skep = new CliFixture();
  @TempDir Path folder;

  /// Returns the warnings.
  private List<String> deploy(String model, String options) throws IOException {
    String name = model.contains("<decision ") ? "model.dmn" : "model.bpmn";
    Path file = Files.writeString(folder.resolve(name), model);
    Result result = skep.run(("deploy '" + file + "' " + options).strip());
    assertEquals(0, result.code(), result::toString);
    return result.err().lines().filter(line -> line.startsWith("Warning:")).toList();
  }

  @Test
  void shouldWarnOnceWhereAnEditedFileChangesAResult() throws IOException {
    assertEquals(List.of(), deploy(process("order", PRICE), "--rules 0.4"));
    assertEquals(List.of(), deploy(process("order", PRICE), ""));

    List<String> edited = deploy(process("order", PRICE, task("ship")), "");

    assertEquals(
        List.of(
            "Warning: element price of order: Version 2 has the rules of 0.6, and version 1 has those of 0.4."
                + " The output mapping to 'order.gross' reads 'order.net', which a mapping above it sets."
                + " The rules of 0.4 give the new value, but later rules give the value from before the mappings."
                + " To read the new value, write 'net' alone. To read the former one, move this mapping above the other."
                + " If you need the results of version 1, set the property skep.rules to 0.4."),
        edited);
    assertEquals(List.of(), deploy(process("order", PRICE, task("ship")), ""));
    assertEquals(List.of(), deploy(process("order", PRICE, task("send")), ""));
  }

  @Test
  void shouldCompareWithTheDefaultVersionAndNotWithAStagedOne() throws IOException {
    deploy(process("order", PRICE), "--rules 0.4");

    List<String> staged = deploy(process("order", PRICE, task("a")), "--staged");
    List<String> next = deploy(process("order", PRICE, task("b")), "");

    assertContains("Version 2 has the rules of 0.6, and version 1 has", staged.toString());
    assertContains("Version 3 has the rules of 0.6, and version 1 has", next.toString());
  }

  @Test
  void shouldWarnOfAWrongValueAsLongAsAVersionKeepsEarlierRules() throws IOException {
    assertEquals(List.of(), deploy(process("fresh", WAIT, PRICE), ""));

    List<String> selected = deploy(process("half", WAIT), "--rules 0.5");
    List<String> unchanged = deploy(process("half", WAIT), "");
    List<String> corrected = deploy(process("half", WAIT), "--rules 0.6");

    assertEquals(
        List.of(
            "Warning: element wait of half: Version 1 has the rules of 0.5."
                + " The expression 'duration(\"P1D\") * 0.5' gives \"PT0S\" under the rules of 0.4 and 0.5, and \"PT12H\" under later rules."
                + " For the correct result, set the property skep.rules to 0.6."),
        selected);
    assertEquals(selected, unchanged);
    assertContains("Version 2 has the rules of 0.6, and version 1 has", corrected.toString());
  }

  @Test
  void shouldWarnOfDecisions() throws IOException {
    List<String> earlier = deploy(HOURS.formatted("Times"), "--rules 0.5");
    List<String> edited = deploy(HOURS.formatted("Edited"), "");

    assertEquals(1, earlier.size(), earlier::toString);
    assertContains("decision hours: Version 1 has the rules of 0.5. ", earlier.getFirst());
    assertEquals(1, edited.size(), edited::toString);
    assertContains("decision hours: Version 2 has the rules of 0.6, and", edited.getFirst());
  }

  @Test
  void shouldListTheAffectedVersionsWithThoseInUseFirst() throws IOException {
    // given
    assertContains("No matching version has earlier rules", skep.ok("process list-affected"));
    deploy(process("order", PRICE), "--rules 0.4");
    skep.startThree("order");
    deploy(process("order", PRICE, task("a")), "--rules 0.4");
    deploy(process("order", PRICE, task("b")), "--rules 0.5");
    deploy(process("plain", task("a")), "--rules 0.4");
    deploy(process("fresh", WAIT, PRICE), "");
    deploy(HOURS.formatted("Times"), "--rules 0.5");

    // when
    String text = skep.ok("process list-affected");
    JsonNode json = skep.json("process list-affected --limit 2");

    // then
    assertEquals(
        List.of(
            "Process order, version 3 (default): rules of 0.5, 0 running instances",
            "Decision hours, version 1 (default): rules of 0.5",
            "Process order, version 1: rules of 0.4, 3 running instances",
            "Process order, version 2: rules of 0.4, 0 running instances",
            "Affected: 4 of 6 versions with earlier rules"),
        text.lines().filter(line -> !line.startsWith(" ")).toList());
    assertContains("\n  price: The output mapping to 'order.gross' reads", text);
    assertEquals(List.of("order", "hours"), json.findValuesAsText("id"));
    assertEquals(List.of("0.5", "0.6"), json.findValuesAsText("changedIn"));
    assertEquals(List.of("false", "true"), json.findValuesAsText("isWrong"));
    assertEquals(3, json.get("notExamined").asInt());
    assertEquals(
        List.of("1", "2", "3"), skep.list("process list-affected --process or*", "version"));
    assertEquals(List.of("hours"), skep.list("process list-affected --decision h*", "id"));
    assertEquals(List.of(), skep.list("process list-affected --tenant other", "id"));
  }
}
