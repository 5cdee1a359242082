package io.skep.simulation;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The ways in which a correct process takes more memory than a broker has. Each creates about
/// [#DEMAND] jobs, instances and large values while its worker is away. Its outcome depends neither
/// on time nor on order.
enum Greed {
  LOOPS,
  TIMERS,
  SIGNALS,
  CALLS,
  MESSAGES,
  LARGE_VALUES;

  static final int DEMAND = 8_000;
  static final int LARGE_VALUE_BYTES = 300;
  static final String JOB_TYPE = "greedy";

  /// @param starts what clients send. A message has an ID, so it can be sent again
  record Plan(List<ModelBuilder> processes, List<Command> starts) {}

  Plan draw(SplittableRandom random) {
    int instances = random.nextInt(1, 4);
    int width = random.nextInt(25, 60);
    int times = DEMAND / width;
    return switch (this) {
      case LOOPS -> new Plan(List.of(loop(started(), DEMAND / instances)), creations(instances));
      case TIMERS -> {
        ModelBuilder timed =
            ModelBuilder.process("greedy")
                .startOnTimer("start", Events.every("R%d/PT0.05S".formatted(times)))
                .waitFor("wait", Events.after("PT0.2S"));
        yield new Plan(List.of(loop(timed, width)), List.of());
      }
      case SIGNALS -> {
        ModelBuilder sender =
            started()
                .each(Each.times(times))
                .subProcess("item")
                .start("item-start")
                .broadcast("send", Events.signal("go"))
                .endSubProcess();
        ModelBuilder receiver = ModelBuilder.process("receiver").startOnSignal("start", "go");
        yield new Plan(List.of(sender, loop(receiver, width)), creations(1));
      }
      case CALLS -> {
        ModelBuilder caller = started().each(Each.times(times / instances)).call("call", "called");
        ModelBuilder called = ModelBuilder.process("called").start("start");
        yield new Plan(List.of(caller, loop(called, width)), creations(instances));
      }
      case MESSAGES ->
          new Plan(
              List.of(loop(ModelBuilder.process("greedy").startOnMessage("start", "go"), width)),
              IntStream.range(0, times).mapToObj(Greed::message).toList());
      case LARGE_VALUES -> {
        String text = "x".repeat(LARGE_VALUE_BYTES);
        ModelBuilder process =
            started()
                .each(Each.times(DEMAND / 3 / instances))
                .subProcess("item")
                .start("item-start")
                .task("work")
                .type(JOB_TYPE)
                .inputs(FakeExpression.mapping("text", seen -> text + seen.number("loopCounter")))
                .endSubProcess();
        yield new Plan(List.of(process), creations(instances));
      }
    };
  }

  private static ModelBuilder started() {
    return ModelBuilder.process("greedy").start("start");
  }

  private static ModelBuilder loop(ModelBuilder begun, int items) {
    return begun.each(Each.times(items)).task("work").type(JOB_TYPE);
  }

  private static List<Command> creations(int count) {
    return Stream.<Command>generate(() -> EngineFixture.createCommand("greedy", "{}"))
        .limit(count)
        .toList();
  }

  private static Command message(int number) {
    return new PublishMessage(
        "go", "key-" + number, 3_600_000, "id-" + number, JsonObject.empty(), Clients.TENANT);
  }
}
