package io.skep.domain.engine.process.element.multiinstance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MultiInstanceTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldRunAnActivityForEachItem() {
    // given
    deploy(Each.of("items"));

    // when
    long request = partition.createAwaiting("order", "{\"items\":[\"a\",\"b\"]}");
    List<ActivatedJob> jobs = partition.activate("work", 5);

    // then
    assertEquals(
        List.of(
            "{\"item\":\"a\",\"loopCounter\":1,\"items\":[\"a\",\"b\"]}",
            "{\"item\":\"b\",\"loopCounter\":2,\"items\":[\"a\",\"b\"]}"),
        jobs.stream().map(job -> job.variables().toString()).toList());
    jobs.forEach(job -> partition.complete(job, "{}"));
    assertEquals("{\"items\":[\"a\",\"b\"]}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldCollectResultsInTheOrderOfItems() {
    // given
    deploy(Each.of("items").collecting("answer", "answers"));
    long request = partition.createAwaiting("order", "{\"items\":[1,2,3]}", "answers");
    List<ActivatedJob> jobs = partition.activate("work", 5);

    // when
    for (int i : new int[] {2, 0, 1}) partition.complete(jobs.get(i), "{\"answer\":\"" + i + "\"}");

    // then
    assertEquals("{\"answers\":[\"0\",\"1\",\"2\"]}", partition.resultOf(request));
  }

  @Test
  void shouldRunOneAfterTheOther() {
    // given
    deploy(Each.of("items").inSequence().collecting("answer", "answers"));
    long request = partition.createAwaiting("order", "{\"items\":[1,2]}", "answers");

    // when
    List<ActivatedJob> first = partition.activate("work", 5);
    partition.complete(first.getFirst(), "{\"answer\":1}");
    List<ActivatedJob> second = partition.activate("work", 5);
    partition.complete(second.getFirst(), "{\"answer\":2}");

    // then
    assertEquals(1, first.size());
    assertEquals(1, second.size());
    assertEquals("{\"answers\":[1,2]}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunItemsThatWereAddedMeanwhileIfItBeganUnderLogic3() {
    // given
    partition.follow(3);
    deploy(Each.of("items").inSequence());
    long instance = partition.create("order", "{\"items\":[1]}");
    partition.follow(Engine.LOGIC_VERSION);

    // when
    partition.setVariables(instance, "{\"items\":[1,2]}");
    partition.work("work");

    // then
    assertEquals(1, partition.activate("work", 5).size());
  }

  @Test
  void shouldCompleteAtOnceWithoutItems() {
    // given
    deploy(Each.of("items").collecting("answer", "answers"));

    // when
    long request = partition.createAwaiting("order", "{\"items\":[]}");

    // then
    assertEquals("{\"items\":[],\"answers\":[]}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndTheRestWhenItsConditionHolds() {
    // given
    Expression twoAreDone =
        FakeExpression.of(
            "two are done",
            visible ->
                visible.number("numberOfCompletedInstances") == 2
                    && visible.number("numberOfActiveInstances") == 1
                    && visible.number("numberOfInstances") == 3);
    deploy(Each.of("items").collecting("answer", "answers").until(twoAreDone));
    long request = partition.createAwaiting("order", "{\"items\":[1,2,3]}", "answers");
    List<ActivatedJob> jobs = partition.activate("work", 5);

    // when
    partition.complete(jobs.get(2), "{\"answer\":3}");
    partition.complete(jobs.get(0), "{\"answer\":1}");

    // then
    assertEquals("{\"answers\":[1,null,3]}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndAllByAnEventOnItsEdge() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .each(Each.of("items"))
            .task("work")
            .interruptedBy("late", Events.after("PT1M"))
            .task("after"));
    partition.create("order", "{\"items\":[1,2]}");

    // when
    partition.pass(Duration.ofMinutes(1));

    // then
    assertEquals(List.of(), partition.activate("work", 5));
    partition.work("after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitForAList() {
    // given
    deploy(Each.of("items"));
    long instance = partition.create("order", "{\"items\":\"a\"}");
    assertEquals(IncidentType.EXTRACT_VALUE_ERROR, partition.incident().type());

    // when
    partition.setVariables(instance, "{\"items\":[1]}");
    partition.resolve(partition.incident().key());
    partition.work("work");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldRaiseAnIncidentForAShrunkCollectionIfTheLoopBeganUnderLogic3() {
    // given
    partition.follow(3);
    deploy(Each.of("items").inSequence());
    long instance = partition.create("order", "{\"items\":[1,2]}");
    partition.follow(Engine.LOGIC_VERSION);

    // when
    partition.work("work");
    partition.setVariables(instance, "{\"items\":[]}");
    partition.work("work");

    // then
    assertEquals(IncidentType.EXTRACT_VALUE_ERROR, partition.incident().type());
    partition.setVariables(instance, "{\"items\":[1,2]}");
    partition.resolve(partition.incident().key());
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunSubProcessesWithVariablesOfTheirOwn() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .each(Each.of("rows").collecting("cells", "table"))
            .subProcess("row")
            .start("row-start")
            .each(
                new Each(
                    false,
                    FakeExpression.variable("item"),
                    "item",
                    "cells",
                    FakeExpression.variable("item"),
                    null))
            .task("work")
            .endSubProcess()
            .end("end"));

    // when
    long request = partition.createAwaiting("order", "{\"rows\":[[1,2],[],[3]]}", "table");
    partition.work("work");

    // then
    assertEquals("{\"table\":[[1,2],[],[3]]}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldLetOthersInBetweenManyItems() {
    // given
    deploy(Each.of("items"));
    String items =
        IntStream.range(0, 3_000).mapToObj(Integer::toString).collect(Collectors.joining(","));

    // when
    partition.create("order", "{\"items\":[" + items + "]}");
    int turns = partition.settle();

    // then
    assertTrue(turns > 3, "turns: " + turns);
    assertEquals(3_000, partition.state().jobs().size());
  }

  private void deploy(Each how) {
    partition.deploy(
        ModelBuilder.process("order").start("start").each(how).task("work").end("end"));
  }
}
