package io.skep.domain.engine.process.element.multiinstance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Repairs;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.variable.VariableEvent.VariableUpdated;
import io.skep.domain.expression.FakeExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The input and output collections of multi-instance activities.
class LoopListsTest {
  private final EngineFixture partition = new EngineFixture();

  private void deploy(Each each) {
    partition.deploy(ModelBuilder.process("order").start("start").each(each).task("work"));
  }

  private static String itemOf(ActivatedJob job) {
    return new String(job.variables().value(job.variables().indexOf("item")), UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "[2,3]", "[1,2,3,4,5]", "null"})
  void shouldRunOverTheListOfItsEntry(String changed) {
    // given
    deploy(Each.of("items").inSequence());
    partition.create("order", "{\"items\":[1,2,3]}");

    for (String item : List.of("1", "2", "3")) {
      // when
      partition.restart();
      ActivatedJob job = partition.activate("work");
      partition.complete(job, "{\"items\":%s}".formatted(changed));

      // then
      assertEquals(item, itemOf(job));
    }
    partition.assertNothingLeft();
  }

  @Test
  void shouldCollectUnderTheNameOfItsInput() {
    // given
    deploy(Each.of("items").inSequence().collecting("twice", "items"));
    long request = partition.createAwaiting("order", "{\"items\":[1,2,3]}", "items");

    // when
    for (int i = 0; i < 3; i++) {
      ActivatedJob job = partition.activate("work");
      partition.complete(job, "{\"twice\":%d}".formatted(2 * Integer.parseInt(itemOf(job))));
    }

    // then
    assertEquals("{\"items\":[2,4,6]}", partition.resultOf(request));
  }

  @Test
  void shouldShowEachResultOfALongListWithoutWritingTheList() {
    // given
    var rewritten = new AtomicInteger();
    partition.onStep(
        step ->
            step.events().stream()
                .filter(VariableUpdated.class::isInstance)
                .forEach(_ -> rewritten.incrementAndGet()));
    deploy(Each.times(130).collecting("item", "all"));
    long request = partition.createAwaiting("order", "{}", "all");
    partition.settle();
    List<ActivatedJob> jobs = partition.activate("work", 130, "item");

    // when
    partition.complete(jobs.getLast(), "{}");

    // then
    long whole = partition.elements("work").getFirst().key();
    assertEquals("{\"all\":[" + "null,".repeat(129) + "129]}", partition.variables(whole));
    assertEquals(0, rewritten.get());

    // when
    for (ActivatedJob job : jobs.subList(0, 129)) partition.complete(job, "{}");

    // then
    String all = IntStream.range(0, 130).mapToObj(Integer::toString).collect(joining(","));
    assertEquals("{\"all\":[" + all + "]}", partition.resultOf(request));
    assertEquals(1, rewritten.get());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldWriteALongListOnceWhenTheLoopIsTerminated(boolean isCanceled) {
    // given
    var written = new ArrayList<String>();
    deploy(Each.times(200).inSequence().collecting("item", "all"));
    long instance = partition.create("order");
    partition.work("work", "work");
    partition.restart();
    partition.onStep(
        step -> {
          for (var event : step.events())
            if (event instanceof VariableUpdated updated)
              written.add(new String(updated.value(), UTF_8));
        });

    // when
    if (isCanceled) partition.cancel(instance);
    else new Repairs(partition).terminate(partition.elements("work").getFirst().key());

    // then
    assertEquals(List.of("[0,1" + ",null".repeat(198) + "]"), written);
    partition.assertNothingLeft();
  }

  @Test
  void shouldLetTheCompletionConditionReadALongList() {
    // given
    var hasThird =
        FakeExpression.of(
            "all[3] != null",
            visible -> new String(visible.context().variable("all"), UTF_8).startsWith("[0,1,2,"));
    deploy(Each.times(200).inSequence().collecting("item", "all").until(hasThird));
    long request = partition.createAwaiting("order", "{}", "all");

    // when
    for (int i = 0; i < 3; i++) partition.work("work");

    // then
    assertEquals("{\"all\":[0,1,2" + ",null".repeat(197) + "]}", partition.resultOf(request));
  }

  @Test
  void shouldRaiseAnIncidentIfALongOutputCollectionWasReplaced() {
    // given
    deploy(Each.times(200).inSequence().collecting("item", "all"));
    partition.create("order");
    partition.work("work");

    // when
    partition.setLocalVariables(partition.elements("work").getFirst().key(), "{\"all\":[0]}");
    partition.work("work");

    // then
    assertTrue(partition.incident().message().contains("a place for result 2"));
  }
}
