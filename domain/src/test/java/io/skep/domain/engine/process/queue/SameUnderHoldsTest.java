package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.expression.FakeExpression.mapping;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.FakeExpression.Visible;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Generated loops that are larger than their hold end under it. Each job gets the variables that
/// it would get without the hold, although every result changes shared ones.
class SameUnderHoldsTest extends HeldPartition {
  private static final int ITEMS = 260;

  /// Under a smaller hold, not even the first iteration reaches its job.
  private static final int ROOM_FOR_AN_ITERATION = 4;

  private final EngineFixture plain = Partitions.unchecked(1).get(1);

  SameUnderHoldsTest() {
    super(Partitions.unchecked(1).get(1));
  }

  @Test
  void shouldEndLoopsUnderTheHoldWithTheSameValues() {
    Seeds.of(Integer.getInteger("seeds", 12), random -> new SameUnderHoldsTest().compare(random));
  }

  private void compare(SplittableRandom random) {
    List<ModelBuilder> models =
        List.of(steps(ModelBuilder.process("called").start("start"), random), loopOf(random));
    int limit = Math.max(ROOM_FOR_AN_ITERATION, random.nextInt(2, 40));
    for (EngineFixture each : List.of(plain, partition)) models.forEach(each::deploy);
    hold("loop", limit);
    for (EngineFixture each : List.of(plain, partition)) each.create("loop", "{\"x\":1,\"log\":1}");

    var taken = new ArrayList<ActivatedJob>();
    do {
      if (taken.isEmpty() || random.nextBoolean()) partition.settle();
      for (int tries = 0; tries < (taken.isEmpty() ? 2 : 1); tries++) {
        for (ActivatedJob job : partition.activate("work", random.nextInt(1, 6))) {
          assertEquals(
              visible(plain, twinOf(job)),
              visible(partition, partition.engine().state().jobs().get(job.key())));
          taken.add(job);
        }
        if (taken.isEmpty()) partition.settle();
      }
      if (taken.isEmpty()) break;
      ActivatedJob job = taken.remove(random.nextInt(taken.size()));
      JsonObject result =
          json("{\"x\":%d,\"new%d\":1}".formatted(random.nextInt(1_000), random.nextInt(3)));
      plain.process(new CompleteJob(twinOf(job).key(), result));
      partition.process(new CompleteJob(job.key(), result));
      assertTrue(elementsOf("loop") <= 3 * limit + MARGIN, () -> elementsOf("loop") + " elements");
    } while (true);

    partition.settle();
    plain.assertNothingLeft();
    partition.assertNothingLeft();
  }

  private static ModelBuilder loopOf(SplittableRandom random) {
    Each each = Each.times(ITEMS);
    ModelBuilder model =
        ModelBuilder.process("loop")
            .start("start")
            .each(random.nextBoolean() ? each.collecting("own", "results") : each);
    switch (random.nextInt(3)) {
      case 0 -> job("only", model, random);
      case 1 -> model.call("call", "called");
      default -> steps(model.subProcess("item").start("item-start"), random).endSubProcess();
    }
    return job("after", model, random);
  }

  private static ModelBuilder steps(ModelBuilder model, SplittableRandom random) {
    job("first", model, random);
    if (random.nextBoolean())
      model.script("script", FakeExpression.of("fold", SameUnderHoldsTest::fold), "log");
    return random.nextBoolean() ? job("second", model, random) : model;
  }

  private static ModelBuilder job(String id, ModelBuilder model, SplittableRandom random) {
    model.task(id).type("work").inputs(mapping("own", SameUnderHoldsTest::fold));
    return random.nextBoolean() ? model.outputs(mapping("log", SameUnderHoldsTest::fold)) : model;
  }

  private static long fold(Visible visible) {
    return (visible.number("log") * 31 + visible.number("x")) % 1_000_003;
  }

  /// The job of the same element and iteration in the run without a hold.
  private Job twinOf(ActivatedJob activated) {
    plain.settle();
    Job job = partition.engine().state().jobs().get(activated.key());
    String counter = visible(partition, job).get("loopCounter");
    State state = plain.engine().state();
    return LongStream.of(state.elements().sortedKeys())
        .mapToObj(key -> state.jobs().get(state.elements().get(key).part(PartKind.JOB)))
        .filter(
            each -> each != null && each.place().element().id().equals(job.place().element().id()))
        .filter(each -> Objects.equals(counter, visible(plain, each).get("loopCounter")))
        .findFirst()
        .orElseThrow();
  }

  private static Map<String, String> visible(EngineFixture partition, Job job) {
    State state = partition.engine().state();
    var values = new TreeMap<String, String>();
    for (long key = job.elementInstanceKey();
        key != 0;
        key = state.elements().get(key).scopeKey()) {
      VariableScope scope = state.variables().get(key);
      for (int i = 0; scope != null && i < scope.size(); i++)
        values.putIfAbsent(scope.name(i), new String(scope.value(i), UTF_8));
    }
    return values;
  }
}
