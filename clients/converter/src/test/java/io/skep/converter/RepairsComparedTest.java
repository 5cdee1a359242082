package io.skep.converter;

import static io.skep.converter.Finding.Severity.HANDWORK;
import static io.skep.converter.Models.flows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.converter.ComparedEngine.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs compensations, transactions and the listeners of flows on Operaton and on Skep.
@Tag("slow")
class RepairsComparedTest {
  private static final List<String> HOTELS = List.of("a", "b", "c", "d", "e");
  private static final String TASK = "<serviceTask id='%s' c:type='external' c:topic='work'/>";
  private static final String THROW =
      "<intermediateThrowEvent id='throw'><compensateEventDefinition/></intermediateThrowEvent>";
  private static final String STRAIGHT = flows("s", "book", "throw", "last");

  private final OperatonEngine operaton = new OperatonEngine();
  private final SkepEngine skep = new SkepEngine();

  @ParameterizedTest
  @CsvSource({
    "false, 5, '', 5",
    "true, 5, '', 5",
    "false, 0, '', 0",
    "true, 1, '', 1",
    "false, 5, ${nrOfCompletedInstances == 2}, 2",
    "true, 5, ${nrOfCompletedInstances == 3}, 3"
  })
  void shouldCompensateEachCompletedItem(
      boolean isSequential, int size, String condition, int completed) {
    // given
    Resource model = booking(isSequential, condition, "", STRAIGHT);

    for (ComparedEngine engine : List.of(operaton, skep)) {
      engine.start(model, Map.of(), Map.of("hotels", new ArrayList<>(HOTELS.subList(0, size))));

      // when
      List<Object> booked = completeAll(engine, "book");
      int waiting = ids(engine).stream().filter("undo"::equals).toList().size();
      List<Object> undone = completeAll(engine, "undo");

      // then
      assertEquals(
          List.of(completed, completed, completed), List.of(booked.size(), waiting, undone.size()));
      assertEquals(List.of("last"), ids(engine));
      if (engine == skep) assertEquals(booked, undone);
    }
    assertEquals(List.of(), handwork(model));
  }

  @Test
  void shouldNotCompensateALoopThatAnErrorHasInterrupted() {
    // given
    String caught =
        "<boundaryEvent id='full' attachedToRef='book'><errorEventDefinition/></boundaryEvent>";
    Resource model = booking(true, "", "", STRAIGHT + caught + flows("full", "throw"));

    for (ComparedEngine engine : List.of(operaton, skep)) {
      engine.start(model, Map.of(), Map.of("hotels", new ArrayList<>(HOTELS)));
      engine.complete(engine.tasks().getFirst(), Map.of(), Map.of());

      // when
      engine.throwError(engine.tasks().getFirst(), "full", null, Map.of());

      // then
      assertEquals(List.of("last"), ids(engine));
    }
  }

  @Test
  void shouldCompensateTheItemsOfEachRound() {
    // given
    Resource model = booking(false, "", "", STRAIGHT + flows("last", "book"));

    for (ComparedEngine engine : List.of(operaton, skep)) {
      engine.start(model, Map.of(), Map.of("hotels", new ArrayList<>(HOTELS)));
      completeAll(engine, "book");
      completeAll(engine, "undo");

      // when
      engine.complete(
          engine.tasks().getFirst(), Map.of("hotels", new ArrayList<>(List.of("x"))), Map.of());
      completeAll(engine, "book");

      // then
      assertEquals(List.of("undo"), ids(engine));
    }
    assertEquals(List.of(), handwork(model));
  }

  @Test
  void shouldAskForHandworkWhereEachItemCannotBeCompensated() {
    // given
    String ownLoop =
        "<multiInstanceLoopCharacteristics><loopCardinality>2</loopCardinality></multiInstanceLoopCharacteristics>";
    String cycle = flows("s", "book", "last", "book") + flows("last", "throw");
    String fork = flows("s", "book", "throw") + flows("s", "last", "book");
    String joined =
        "<parallelGateway id='join'/>" + flows("s", "join", "book") + flows("s", "last", "join");

    // when, then
    assertEquals(List.of("book"), handwork(booking(false, "", ownLoop, STRAIGHT)));
    assertEquals(List.of("book"), handwork(booking(false, "", "", cycle)));
    assertEquals(List.of("book"), handwork(booking(false, "", "", fork)));
    assertEquals(List.of(), handwork(booking(false, "", "", joined)));
  }

  @Test
  void shouldReportInputParametersThatAHandlerNoLongerSees() {
    // given
    Resource model =
        Models.around(
            """
            <subProcess id='x'><extensionElements><c:inputOutput><c:inputParameter name='hotel'>a</c:inputParameter></c:inputOutput></extensionElements>
              <startEvent id='s'/><task id='book'/>%s
              <boundaryEvent id='b' attachedToRef='book'><compensateEventDefinition/></boundaryEvent>
              <serviceTask id='undo' c:type='external' c:topic='work' isForCompensation='true'/>
              <association id='a' associationDirection='One' sourceRef='b' targetRef='undo'/></subProcess>"""
                    .formatted(flows("s", "book"))
                + THROW
                + flows("x", "throw"));

    // when
    operaton.start(model, Map.of(), Map.of());
    skep.start(model, Map.of(), Map.of());

    // then
    assertEquals("[undo{hotel=a}]", operaton.tasks().toString());
    assertEquals("[undo{}]", skep.tasks().toString());
    assertEquals(List.of("undo"), handwork(model));
  }

  @Test
  void shouldCompensateACanceledTransactionAndThenLeaveItByItsCancelEvent() {
    // given
    Resource model = transaction("");

    for (ComparedEngine engine : List.of(operaton, skep)) {
      engine.start(model, Map.of(), Map.of());

      // when
      var seen = new ArrayList<String>();
      while (!engine.tasks().isEmpty()) {
        seen.add(engine.tasks().toString());
        engine.complete(engine.tasks().getFirst(), Map.of("n", seen.size()), Map.of());
      }

      // then
      assertEquals(List.of("[book{}]", "[undo{n=1}]", "[refund{n=2}]"), seen);
    }
    assertEquals(List.of(), handwork(model));
  }

  @Test
  void shouldAskForHandworkIfACanceledTransactionHasOtherPaths() {
    assertEquals(
        List.of("cancel"), handwork(transaction(TASK.formatted("other") + flows("s", "other"))));
  }

  private static Resource transaction(String more) {
    return Models.around(
        """
        <transaction id='x'><startEvent id='s'/>%s<endEvent id='cancel'><cancelEventDefinition/></endEvent>
          <boundaryEvent id='b' attachedToRef='book'><compensateEventDefinition/></boundaryEvent>
          <serviceTask id='undo' c:type='external' c:topic='work' isForCompensation='true'/>
          <association id='a' associationDirection='One' sourceRef='b' targetRef='undo'/></transaction>
        <boundaryEvent id='failed' attachedToRef='x'><errorEventDefinition/></boundaryEvent>
        <boundaryEvent id='canceled' attachedToRef='x'><cancelEventDefinition/></boundaryEvent>"""
                .formatted(TASK.formatted("book") + flows("s", "book", "cancel") + more)
            + TASK.formatted("refund")
            + flows("canceled", "refund"));
  }

  @ParameterizedTest
  @CsvSource({"2, '[next{n=2, taken=true}]'", "0, '[next{n=0}]'"})
  void shouldRunTheListenerOfAFlowBetweenTwoGateways(int n, String expected) {
    // given
    Resource model =
        Models.around(
            """
            <exclusiveGateway id='x' default='x-merge'/><exclusiveGateway id='merge'/>
            <sequenceFlow id='f' sourceRef='x' targetRef='merge'>
              <extensionElements><c:executionListener event='take' delegateExpression='${audit}'/></extensionElements>
              <conditionExpression>${n > 1}</conditionExpression></sequenceFlow>"""
                + TASK.formatted("next")
                + flows("x", "merge", "next"));
    UnaryOperator<Map<String, Object>> audit = _ -> Map.of("taken", true);

    for (ComparedEngine engine : List.of(operaton, skep)) {
      // when
      engine.start(model, Map.of("audit", audit), Map.of("n", n));

      // then
      assertEquals(expected, engine.tasks().toString());
    }
    assertTrue(Models.text(Models.CONVERTER.convert(model).resource()).contains("\"f_take\""));
  }

  /// @param handlerContent the children of the handler `undo`
  /// @param flows between `s`, the loop `book`, the compensation event `throw`, and `last`
  private static Resource booking(
      boolean isSequential, String condition, String handlerContent, String flows) {
    return Models.process(
        """
        <startEvent id='s'/>%s
        <serviceTask id='book' c:type='external' c:topic='work'>
          <multiInstanceLoopCharacteristics isSequential='%s' c:collection='hotels' c:elementVariable='hotel'>%s</multiInstanceLoopCharacteristics>
        </serviceTask>
        <boundaryEvent id='b' attachedToRef='book'><compensateEventDefinition/></boundaryEvent>
        <serviceTask id='undo' c:type='external' c:topic='work' isForCompensation='true'>%s</serviceTask>
        <association id='a' associationDirection='One' sourceRef='b' targetRef='undo'/>"""
            .formatted(
                THROW + TASK.formatted("last") + flows,
                isSequential,
                condition.isEmpty()
                    ? ""
                    : "<completionCondition>" + condition + "</completionCondition>",
                handlerContent));
  }

  /// Completes tasks of one element while there are any, and returns the sorted items they saw.
  private static List<Object> completeAll(ComparedEngine engine, String id) {
    var items = new ArrayList<String>();
    while (ids(engine).contains(id)) {
      Task task = engine.tasks().getLast();
      items.add(String.valueOf(task.variables().get("hotel")));
      engine.complete(task, Map.of(), Map.of());
    }
    return List.copyOf(items.stream().sorted().toList());
  }

  private static List<String> ids(ComparedEngine engine) {
    return engine.tasks().stream().map(Task::id).toList();
  }

  private static List<String> handwork(Resource model) {
    return Models.findings(Models.CONVERTER.convert(model), HANDWORK).stream()
        .map(Finding::elementId)
        .toList();
  }
}
