package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.DmnText.decision;
import static io.skep.adapter.bpmn.decision.DmnText.evaluate;
import static io.skep.adapter.bpmn.decision.DmnText.file;
import static io.skep.adapter.bpmn.decision.DmnText.literal;
import static io.skep.adapter.bpmn.decision.DmnText.read;
import static io.skep.adapter.bpmn.decision.DmnText.requires;
import static io.skep.adapter.bpmn.decision.DmnText.requiresKnowledge;
import static io.skep.adapter.bpmn.decision.DmnText.table;
import static io.skep.adapter.bpmn.decision.DmnText.textOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.Scope;
import io.skep.domain.expression.DecisionOutcome.Failed;
import io.skep.domain.expression.EvaluatedDecision;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionEvaluationTest {
  private static final String GROSS =
      """
      <businessKnowledgeModel id="gross" name="gross">
        <encapsulatedLogic>
          <formalParameter name="net" typeRef="number"/>
          <literalExpression><text>net * 1.2</text></literalExpression>
        </encapsulatedLogic>
      </businessKnowledgeModel>""";

  @Test
  void shouldEvaluateWhatIsRequiredFirst() {
    // given
    var model =
        read(
            file(
                decision("total", requires("price"), requires("tax"), literal("price + tax")),
                decision("tax", requires("price"), literal("price * 0.5")),
                decision("price", literal("amount * 2"))));

    // when
    var outcome = model.evaluate("total", Scope.of("{\"amount\":10}"));

    // then
    assertEquals("30", textOf(outcome));
    assertEquals(List.of("price", "price", "tax", "total"), ids(outcome.evaluated()));
  }

  @Test
  @Tag("slow")
  void shouldEndWhatTakesTooLongAltogether() {
    // given: each of them takes half of what there is
    String search = literal("every i in 1..500000 satisfies i > 0");
    var model =
        read(
            file(
                decision("all", requires("first"), requires("second"), search),
                decision("first", search),
                decision("second", search)));

    // when
    var outcome = model.evaluate("all", Scope.of("{}"));

    // then
    assertEquals(
        "it takes more than 3000000 steps", assertInstanceOf(Failed.class, outcome).message());
    assertEquals("true", textOf(model.evaluate("first", Scope.of("{}"))));
  }

  @Test
  void shouldReportInputsOutputsAndMatchedRulesOfATable() {
    // given
    var model = read(file(decision("pick", table("COLLECT", "> 9 | 1 | 2", "> 1 | x | \"b\""))));

    // when
    var evaluated = model.evaluate("pick", Scope.of("{\"x\":5}")).evaluated().getFirst();

    // then
    assertEquals(EvaluatedDecision.Type.DECISION_TABLE, evaluated.type());
    assertEquals("PICK", evaluated.name());
    assertEquals("[{\"o1\":5,\"o2\":\"b\"}]", text(evaluated.output()));
    var input = evaluated.inputs().getFirst();
    assertEquals("in x 5", input.id() + " " + input.name() + " " + text(input.value()));
    var rule = evaluated.matchedRules().getFirst();
    assertEquals("rule2 2", rule.id() + " " + rule.index());
    assertEquals(
        List.of("out1 Output 1 5", "out2 Output 2 \"b\""),
        rule.outputs().stream()
            .map(output -> output.id() + " " + output.name() + " " + text(output.value()))
            .toList());
  }

  @Test
  void shouldDistinguishIdenticalRulesByIndex() {
    // given
    var table =
        table("COLLECT", "> 1 | 1", "> 1 | 1")
            .replace(" id=\"rule1\"", "")
            .replace(" id=\"rule2\"", "");

    // when
    var outcome = read(file(decision("pick", table))).evaluate("pick", Scope.of("{\"x\":5}"));

    // then
    assertEquals(
        List.of(1, 2),
        outcome.evaluated().getFirst().matchedRules().stream()
            .map(EvaluatedDecision.MatchedRule::index)
            .toList());
  }

  @Test
  void shouldCallKnowledgeModelsAsFunctions() {
    // given
    var model =
        read(
            file(
                GROSS,
                decision("price", requiresKnowledge("gross"), literal("gross(net: 10) + x"))));

    // when
    var outcome = model.evaluate("price", Scope.of("{\"x\":1}"));

    // then
    assertEquals("13", textOf(outcome));
    assertEquals(List.of("gross", "price"), ids(outcome.evaluated()));
  }

  @ParameterizedTest
  @CsvSource({
    "<binding><parameter name=\"net\"/><literalExpression><text>5</text></literalExpression></binding>, 6",
    "'', 12"
  })
  void shouldInvokeKnowledgeModels(String binding, String expected) {
    // given
    var invocation =
        "<invocation><literalExpression><text>gross</text></literalExpression>"
            + binding
            + "</invocation>";
    var file = file(GROSS, decision("price", requiresKnowledge("gross"), invocation));

    // when
    var output = evaluate(file, "price", "{\"net\":10}");

    // then
    assertEquals(expected, output);
  }

  @Test
  void shouldEvaluateBoxedExpressions() {
    // given
    var entry = "<contextEntry><variable name=\"%s\"/>%s</contextEntry>";
    var context =
        "<context>"
            + entry.formatted("a", literal("x"))
            + entry.formatted("b", literal("a + 1"))
            + "</context>";
    var last =
        "<context>"
            + entry.formatted("a", literal("x"))
            + "<contextEntry>"
            + literal("a * 3")
            + "</contextEntry></context>";
    var list = "<list>" + literal("x") + literal("\"end\"") + "</list>";
    var relation =
        "<relation><column name=\"c\"/><column name=\"d\"/><row>"
            + literal("1")
            + literal("x")
            + "</row></relation>";
    var file =
        file(
            decision("context", context),
            decision("last", last),
            decision("list", list),
            decision("relation", relation));

    // when / then
    assertEquals("{\"a\":5,\"b\":6}", evaluate(file, "context", "{\"x\":5}"));
    assertEquals("15", evaluate(file, "last", "{\"x\":5}"));
    assertEquals("[5,\"end\"]", evaluate(file, "list", "{\"x\":5}"));
    assertEquals("[{\"c\":1,\"d\":5}]", evaluate(file, "relation", "{\"x\":5}"));
  }

  @Test
  void shouldReportWhichDecisionFailed() {
    // given
    var model =
        read(
            file(
                decision("outer", requires("fine"), requires("inner"), literal("inner")),
                decision("fine", literal("1")),
                decision("inner", literal("assert(x, x > 3, \"x is too small\")"))));

    // when
    var outcome = assertInstanceOf(Failed.class, model.evaluate("outer", Scope.of("{\"x\":1}")));

    // then
    assertEquals("inner", outcome.decisionId());
    assertTrue(outcome.message().endsWith("x is too small"), outcome.message());
    assertEquals(List.of("fine", "inner"), ids(outcome.evaluated()));
    assertEquals("null", text(outcome.evaluated().getLast().output()));
  }

  @Test
  void shouldGiveTheSameOnEveryReplica() {
    // given
    var file =
        file(
            decision("both", requires("one"), literal("[one, now(), random number(), uuid()]")),
            decision("one", literal("random number()")));

    // when
    var first = textOf(read(file).evaluate("both", Scope.of("{}", 7)));

    // then
    assertEquals(first, textOf(read(file).evaluate("both", Scope.of("{}", 7))));
    assertNotEquals(first, textOf(read(file).evaluate("both", Scope.of("{}", 8))));
  }

  @Test
  @Tag("slow")
  void shouldEndAnEvaluationThatTakesTooMuch() {
    // given
    var endless = literal("count(for i in 1..100000, j in 1..100000 return i * j)");
    var file = file(decision("all", requires("part"), literal("part")), decision("part", endless));

    // when
    var first = read(file).evaluate("all", Scope.of("{}"));

    // then
    assertInstanceOf(Failed.class, first);
    assertEquals(textOf(first), textOf(read(file).evaluate("all", Scope.of("{}"))));
  }

  @Test
  void shouldComeToItsEndOnAnInterruptedThread() {
    // given
    var model = read(file(decision("pick", table("FIRST", "> 1 | random number()"))));
    var expected = textOf(model.evaluate("pick", Scope.of("{\"x\":5}")));

    // when
    Thread.currentThread().interrupt();
    var outcome = textOf(model.evaluate("pick", Scope.of("{\"x\":5}")));

    // then
    assertTrue(Thread.interrupted());
    assertEquals(expected, outcome);
  }

  private static List<String> ids(List<EvaluatedDecision> evaluated) {
    return evaluated.stream().map(EvaluatedDecision::id).toList();
  }

  private static String text(byte[] json) {
    return new String(json, UTF_8);
  }
}
