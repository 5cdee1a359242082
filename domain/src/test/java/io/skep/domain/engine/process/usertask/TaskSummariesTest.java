package io.skep.domain.engine.process.usertask;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.ElementEvent.TaskSummarized;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskSummariesTest {
  private final EngineFixture engine = new EngineFixture();

  /// The value of a variable, which it also names.
  private record Variable(String text) implements Expression {
    @Override
    public Evaluation evaluate(EvaluationContext context) {
      byte[] json = context.variable(text);
      if (json == null)
        return new Evaluation.Value(ValueType.NULL, "null".getBytes(UTF_8), List.of("No " + text));
      ValueType type =
          switch (json[0]) {
            case '"' -> ValueType.STRING;
            case '[' -> ValueType.ARRAY;
            case 'n' -> ValueType.NULL;
            default -> ValueType.NUMBER;
          };
      return new Evaluation.Value(type, json, List.of());
    }

    @Override
    public List<List<String>> paths() {
      return List.of(List.of(text));
    }
  }

  private static Assignment with(Expression summary) {
    return new Assignment(null, null, null, null, null, null, null, summary);
  }

  private static ModelBuilder process(String id, boolean isNative, Expression summary) {
    Assignment assignment = with(summary);
    ModelBuilder start = ModelBuilder.process(id).start("start");
    return isNative ? start.userTask("check", assignment) : start.ask("check", assignment);
  }

  private TaskSummary summary() {
    return engine.element("check").taskSummary();
  }

  private TaskSummary summaryOf(String value) {
    engine.deploy(process("invoice", true, new Variable("supplier")));
    engine.create("invoice", "{\"supplier\":%s}".formatted(value));
    return summary();
  }

  private static TaskSummary of(String text) {
    return new TaskSummary(text, "", List.of("supplier"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldFollowItsVariablesAndSurviveARestart(boolean isNative) {
    // given
    engine.deploy(process("invoice", isNative, new Variable("supplier")));
    long instance = engine.create("invoice", "{\"supplier\":\"Acme\"}");
    assertEquals(of("Acme"), summary());

    // when
    engine.restart();
    engine.setVariables(instance, "{\"supplier\":\"Globex\"}");
    engine.restart();

    // then
    assertEquals(of("Globex"), summary());
  }

  @Test
  void shouldKeepAFailureWithoutAnIncidentUntilTheVariableIsSet() {
    // given
    engine.deploy(process("invoice", true, new Variable("supplier")));
    long instance = engine.create("invoice");
    assertEquals("The expression gave null: No supplier", summary().error());
    assertEquals(List.of(), engine.incidents());
    assertTrue(engine.element("check").isActive());

    // when
    engine.setVariables(instance, "{\"supplier\":7}");

    // then
    assertEquals(of("7"), summary());
  }

  @Test
  void shouldTakeNullForNoSummary() {
    assertEquals(of(""), summaryOf("null"));
  }

  @Test
  void shouldReportAList() {
    assertEquals("The expression must give a text, a number or a date.", summaryOf("[1]").error());
  }

  @Test
  void shouldMakeOneLine() {
    assertEquals(of("Acme Inc."), summaryOf("\" Acme\\r\\n\\t Inc. \""));
  }

  @Test
  void shouldCutALongTextBetweenCodePoints() {
    assertEquals(of("😀".repeat(199) + "…"), summaryOf('"' + "😀".repeat(201) + '"'));
  }

  @Test
  void shouldKeepATextOfTheMaximumLength() {
    assertEquals(of("a".repeat(200)), summaryOf('"' + "a".repeat(200) + '"'));
  }

  @Test
  void shouldTakeTheSummaryOfTheTargetOfAMigration() {
    // given
    engine.deploy(process("none", true, null));
    long withSummary = engine.deploy(process("some", true, new Variable("supplier"))).key();
    long without = engine.deploy(process("other", true, null)).key();
    long instance = engine.create("none", "{\"supplier\":\"Acme\"}");
    var mappings = List.of(new Mapping("check", "check"));

    // when
    engine.process(new MigrateProcessInstance(instance, withSummary, mappings));
    TaskSummary first = summary();
    engine.process(new MigrateProcessInstance(instance, without, mappings));

    // then
    assertEquals(List.of(of("Acme"), TaskSummary.NONE), List.of(first, summary()));
  }

  @Test
  void shouldMarkTheSummariesThatOneChangeHasNoRoomFor() {
    // given
    int count = TaskSummaries.MAX_UPDATES + 2;
    engine.deploy(
        ModelBuilder.process("invoice")
            .start("start")
            .each(Each.times(count))
            .userTask("check", with(new Variable("supplier"))));
    long instance = engine.create("invoice", "{\"supplier\":\"Acme\"}");
    engine.settle();

    // when
    engine.setVariables(instance, "{\"supplier\":\"Globex\"}");

    // then
    List<TaskSummary> all =
        engine.elements("check").stream().map(ElementInstance::taskSummary).toList();
    var outdated = new TaskSummary("Acme", TaskSummaries.OUTDATED, List.of("supplier"));
    assertEquals(TaskSummaries.MAX_UPDATES, Collections.frequency(all, of("Globex")));
    assertEquals(2, Collections.frequency(all, outdated));
  }

  @Test
  void shouldAddNoEventWithoutASummaryOrToAnEarlierLog() {
    // given
    var events = new ArrayList<Event>();
    engine.onStep(step -> events.addAll(step.events()));
    engine.follow(Replayed.NO_TASK_SUMMARIES.replacedInLogic() - 1);
    engine.deploy(process("plain", true, null));
    engine.deploy(process("invoice", true, new Variable("supplier")));

    // when
    engine.setVariables(engine.create("invoice"), "{\"supplier\":\"Acme\"}");
    engine.follow(Replayed.NO_TASK_SUMMARIES.replacedInLogic());
    engine.create("plain", "{\"supplier\":\"Acme\"}");

    // then
    assertEquals(2, engine.elements("check").size());
    assertEquals(List.of(), events.stream().filter(TaskSummarized.class::isInstance).toList());
  }
}
