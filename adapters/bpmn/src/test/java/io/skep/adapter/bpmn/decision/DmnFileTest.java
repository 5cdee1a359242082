package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.DmnText.decision;
import static io.skep.adapter.bpmn.decision.DmnText.evaluate;
import static io.skep.adapter.bpmn.decision.DmnText.file;
import static io.skep.adapter.bpmn.decision.DmnText.literal;
import static io.skep.adapter.bpmn.decision.DmnText.read;
import static io.skep.adapter.bpmn.decision.DmnText.requires;
import static io.skep.adapter.bpmn.decision.DmnText.table;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.expression.DecisionModel.Decision;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DmnFileTest {

  @Test
  void shouldReadTheMetadataAndDecisionsOfAFile() {
    // given
    var tag =
        "<extensionElements><zeebe:versionTag xmlns:zeebe=\"http://camunda.org/schema/zeebe/1.0\" value=\"v7\"/></extensionElements>";

    // when
    var model = read(file(decision("b", tag, literal("1")), decision("a", literal("2"))));

    // then
    assertEquals("rules", model.id());
    assertEquals("Rules", model.name());
    assertEquals("test", model.namespace());
    assertEquals(
        List.of(new Decision("b", "B", "v7"), new Decision("a", "A", "")), model.decisions());
  }

  @Test
  void shouldReadAFileWithoutDecisions() {
    assertEquals(List.of(), read(file()).decisions());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://www.omg.org/spec/DMN/20151101/dmn.xsd",
        "http://www.omg.org/spec/DMN/20180521/MODEL/",
        "https://www.omg.org/spec/DMN/20191111/MODEL/",
        "https://www.omg.org/spec/DMN/20211108/MODEL/",
        "https://www.omg.org/spec/DMN/20230324/MODEL/"
      })
  void shouldReadEachVersionOfDmn(String namespace) {
    // given
    var file =
        file(decision("a", literal("1 + 1")))
            .replace("https://www.omg.org/spec/DMN/20191111/MODEL/", namespace);

    // when / then
    assertEquals("2", evaluate(file, "a", "{}"));
  }

  @Test
  void shouldNameEveryFaultWithItsElement() {
    // given
    var file =
        file(
            decision("one", literal("1 +")),
            decision("two", table("FIRST", "> | \"a\"", "> 1 | a +")));

    // when
    var message = refusal(file);

    // then
    assertTrue(message.contains("- Element: one > literalExpression\n"), message);
    assertTrue(message.contains("failed to parse expression '1 +'"), message);
    assertTrue(message.contains("- Element: rule1 > inputEntry\n"), message);
    assertTrue(message.contains("failed to parse expression '>'"), message);
    assertTrue(message.contains("- Element: rule2 > outputEntry\n"), message);
    assertTrue(message.contains("failed to parse expression 'a +'"), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-"})
  void shouldRefuseAnEmptyOutputEntryButNotAnEmptyInputEntry(String cell) {
    // when
    var message = refusal(file(decision("pick", table("FIRST", "%s | %1$s ".formatted(cell)))));

    // then
    assertTrue(message.contains("rule1 > outputEntry\n    - ERROR: Must have an expr"), message);
    assertFalse(message.contains("inputEntry"), message);
  }

  @Test
  void shouldRefuseADecisionWithoutLogic() {
    var message = refusal(file(decision("none")));
    assertTrue(
        message.contains("- Element: none\n    - ERROR: Must have a decision table"), message);
  }

  @Test
  void shouldSayInWhichLineTheXmlIsWrong() {
    var message = refusal("<definitions>\n<decision");
    assertTrue(message.contains("Line") || message.contains("line"), message);
  }

  @Test
  void shouldRefuseReferencesToNothingAndToOtherKinds() {
    // given
    var unknown = file(decision("a", requires("nowhere"), literal("1")));
    var service =
        file(decision("a", requires("s"), literal("1")), "<decisionService id=\"s\" name=\"S\"/>");

    // when / then
    assertTrue(refusal(unknown).contains("nowhere"), refusal(unknown));
    assertTrue(refusal(service).contains("a decision of this file, but it is '#s'"));
  }

  @Test
  void shouldSayTheSameOnEveryReplica() {
    // given
    var function = "<functionDefinition><list/></functionDefinition>";
    var file = file(decision("a", "<list>" + function + "</list>"));

    // when
    var message = refusal(file);

    // then
    assertFalse(message.contains("@"), message);
    assertEquals(message, refusal(file));
  }

  @Test
  void shouldRefuseDecisionsThatRequireThemselves() {
    // given
    var file =
        file(
            decision("a", requires("b"), literal("1")), decision("b", requires("a"), literal("1")));

    // when
    var message = refusal(file);

    // then
    assertTrue(message.contains("Must not require itself: a > b > a"), message);
  }

  @Test
  void shouldRefuseMoreEvaluationsThanWouldEverEnd() {
    // given
    var decisions = new ArrayList<String>();
    decisions.add(decision("a0", literal("1")));
    decisions.add(decision("b0", literal("1")));
    for (int i = 1; i <= 50; i++) {
      var both = requires("a" + (i - 1)) + requires("b" + (i - 1));
      decisions.add(decision("a" + i, both, literal("1")));
      decisions.add(decision("b" + i, both, literal("1")));
    }

    // when
    var message = refusal(file(decisions.toArray(String[]::new)));

    // then
    assertTrue(message.contains("Must not need more than 10000 evaluations"), message);
  }

  @Test
  void shouldRefuseTooManyDecisionsInARow() {
    // given
    var decisions = new ArrayList<String>();
    for (int i = 0; i < 3_000; i++)
      decisions.add(decision("a" + i, i < 2_999 ? requires("a" + (i + 1)) : "", literal("1")));

    // when
    var message = refusal(file(decisions.toArray(String[]::new)));

    // then
    assertTrue(message.contains("Must have at most 100 decisions"), message);
  }

  @Test
  void shouldNameTheDecisionAndTheColumnThatLacksSomething() {
    // given
    String table =
        """
        <decisionTable>
          <input><inputExpression><text>age</text></inputExpression></input>
          <input><inputExpression><text></text></inputExpression></input>
          <output name="rate"/><output/>
        </decisionTable>
        """;

    // when
    var message = refusal(file(decision("price", table)));

    // then
    assertTrue(message.contains("Input column 2 of 'price' must have an expression"), message);
    assertTrue(message.contains("Output column 2 of 'price' must have a name"), message);
  }

  private static String refusal(String file) {
    return assertThrows(UnreadableModelException.class, () -> DmnFile.read(file.getBytes(UTF_8)))
        .getMessage();
  }
}
