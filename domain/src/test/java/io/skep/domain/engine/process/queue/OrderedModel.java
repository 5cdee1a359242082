package io.skep.domain.engine.process.queue;

import static io.skep.domain.expression.FakeExpression.mapping;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EscalationDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.FakeExpression.Visible;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Draws processes in which the order of any two steps shows. Every result writes `x`, gateways and
/// conditions read it, and scripts and mappings fold it into `log`.
final class OrderedModel {
  static final String ROOT = "p0";
  static final String JOB_TYPE = "work";
  static final String ERROR = "failed";
  static final List<String> MESSAGES = List.of("m0", "m1", "m2");
  static final List<String> SIGNALS = List.of("s0", "s1");

  /// The timers are due within this many seconds.
  static final int SECONDS = 60;

  private static final int PROCESSES = 3;
  private static final Assignment NO_ONE = new Assignment(null, null, null, null, null, null, null);

  private final SplittableRandom random;
  private final boolean hasSignals;

  /// Whether the timers are durations. Such a model has no work, which would get its whole time.
  private final boolean onlyWaits;

  private final int level;
  private final ModelBuilder model;
  private int elements;

  /// The IDs of the tasks in the process's own scope, at which a modification can put a token.
  private final List<String> outerTasks = new ArrayList<>();

  private int scopes;

  private OrderedModel(int level, boolean hasSignals, boolean onlyWaits, SplittableRandom random) {
    this.random = random;
    this.hasSignals = hasSignals;
    this.onlyWaits = onlyWaits;
    this.level = level;
    model = ModelBuilder.process("p" + level);
    model.start(id("start"));
    scope(3 - level);
  }

  /// The root process first, and then those that it calls.
  static List<OrderedModel> family(boolean hasSignals, boolean onlyWaits, SplittableRandom random) {
    return IntStream.range(0, PROCESSES)
        .mapToObj(level -> new OrderedModel(level, hasSignals, onlyWaits, random))
        .toList();
  }

  ModelBuilder model() {
    return model;
  }

  List<String> outerTasks() {
    return outerTasks;
  }

  private String id(String kind) {
    return "%s%d_%d".formatted(kind, level, elements++);
  }

  private <T> T any(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  private static long fold(Visible visible, int salt) {
    return (visible.number("log") * 31 + visible.number("x") + salt) % 1_000_003;
  }

  private Expression test() {
    int divisor = 2 + random.nextInt(2);
    String name = random.nextBoolean() ? "x" : "log";
    return FakeExpression.of(name, visible -> visible.number(name) % divisor == 0);
  }

  private void scope(int depth) {
    if (depth > 0 && random.nextBoolean()) parallel(depth);
    sequence(depth);
    if (depth == 0 || random.nextInt(4) != 0) return;
    EventDefinition event = attachedEvent();
    model.handler(id("handler"), event, event instanceof ErrorDefinition || random.nextInt(3) == 0);
    scopes++;
    handling(event, depth);
    scopes--;
    model.endHandler();
  }

  private void sequence(int depth) {
    for (int left = 1 + random.nextInt(2); left > 0; left--) block(depth);
  }

  private void block(int depth) {
    switch (random.nextInt(depth == 0 ? 9 : 17)) {
      case 0, 1, 2 -> activity(depth, this::job);
      case 3 -> activity(depth, this::userTask);
      case 4, 5 -> script();
      case 6, 7 -> model.waitFor(id("catch"), awaitedEvent());
      case 8 -> throwOrReceive();
      case 9 -> choice(depth);
      case 10, 11 -> parallel(depth);
      case 12 -> race(depth);
      case 13, 14 -> activity(depth, () -> subProcess(depth));
      default -> activity(depth, level + 1 < PROCESSES ? this::call : this::job);
    }
  }

  private void script() {
    int salt = elements;
    boolean mayFail = random.nextInt(8) == 0 && !onlyWaits;
    Expression script =
        FakeExpression.of(
            "fold",
            visible ->
                mayFail && visible.number("x") % 3 == 0
                    ? new Evaluation.Failure("x is a multiple of 3", List.of())
                    : (Object) fold(visible, salt));
    model.script(id("script"), script, "log");
  }

  private String job() {
    if (onlyWaits) return receive();
    String id = id("job");
    model.task(id).type(JOB_TYPE);
    int salt = elements;
    if (random.nextBoolean()) model.inputs(mapping("own", visible -> fold(visible, salt)));
    if (random.nextInt(4) == 0) model.outputs(mapping("log", visible -> fold(visible, salt)));
    if (random.nextInt(6) == 0)
      model.heardBy(any(List.of(JobKind.START_LISTENER, JobKind.END_LISTENER)), JOB_TYPE);
    if (scopes == 0) outerTasks.add(id);
    return id;
  }

  private String userTask() {
    if (onlyWaits) return receive();
    String id = id("task");
    model.userTask(id, NO_ONE);
    if (random.nextInt(4) == 0)
      model.heardBy(any(List.of(JobKind.CREATING_LISTENER, JobKind.COMPLETING_LISTENER)), JOB_TYPE);
    return id;
  }

  private String receive() {
    String id = id("receive");
    model.receive(id, Events.message(any(MESSAGES), "key"));
    return id;
  }

  private String call() {
    String id = id("call");
    model.call(id, "p" + (level + 1));
    return id;
  }

  private String subProcess(int depth) {
    String id = id("sub");
    model.subProcess(id).start(id("start"));
    scopes++;
    scope(depth - 1);
    scopes--;
    model.endSubProcess();
    return id;
  }

  private void throwOrReceive() {
    switch (random.nextInt(3)) {
      case 0 -> receive();
      case 1 -> model.escalate(id("escalate"), "late");
      default -> {
        // No handler waits for it, so it cannot lead to itself.
        if (hasSignals && !onlyWaits) model.broadcast(id("throw"), Events.signal("thrown"));
        else script();
      }
    }
  }

  private void activity(int depth, Supplier<String> draw) {
    if (depth > 0 && random.nextInt(5) == 0) {
      Each each = Each.times(2 + random.nextInt(2));
      if (random.nextInt(3) == 0) each = each.inSequence();
      if (random.nextInt(4) == 0) each = each.until(test());
      model.each(random.nextBoolean() ? each.collecting("own", "results") : each);
    }
    String id = draw.get();
    if (depth == 0 || random.nextInt(5) >= 2) return;
    EventDefinition event = attachedEvent();
    if (event instanceof ErrorDefinition || random.nextBoolean())
      model.interruptedBy(id("on"), event);
    else model.accompaniedBy(id("on"), event);
    handling(event, depth);
    model.at(id);
  }

  /// A condition's handler has no step that could make the condition true again without a cause.
  private void handling(EventDefinition event, int depth) {
    script();
    if (event instanceof ConditionDefinition) job();
    else if (!(event instanceof EscalationDefinition) && random.nextBoolean()) block(depth - 1);
  }

  private void choice(int depth) {
    String split = id("xor");
    String merge = id("merge");
    model.exclusive(split).when(test());
    sequence(depth - 1);
    model.exclusive(merge).at(split).otherwise();
    script();
    switch (random.nextInt(8)) {
      case 0 -> model.terminate(id("terminate"));
      case 1 -> {
        // An error that nothing catches is an incident, and so work for an operator.
        if (onlyWaits) model.to(merge);
        else model.fail(id("fail"), ERROR);
      }
      default -> model.to(merge);
    }
    model.at(merge);
  }

  private void parallel(int depth) {
    boolean isInclusive = random.nextInt(4) == 0;
    String fork = id("fork");
    String join = id("join");
    Consumer<String> gateway = isInclusive ? model::inclusive : model::parallel;
    gateway.accept(fork);
    sequence(depth - 1);
    gateway.accept(join);
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      model.at(fork);
      if (isInclusive) model.when(test());
      sequence(depth - 1);
      if (random.nextInt(8) == 0) model.terminate(id("terminate"));
      else model.to(join);
    }
    model.at(join);
  }

  private void race(int depth) {
    String gateway = id("race");
    String merge = id("merge");
    model.firstOf(gateway).waitFor(id("catch"), Events.message(any(MESSAGES), "key"));
    sequence(depth - 1);
    model
        .exclusive(merge)
        .at(gateway)
        .waitFor(id("catch"), random.nextBoolean() ? timer() : awaitedEvent());
    script();
    model.to(merge).at(merge);
  }

  private EventDefinition awaitedEvent() {
    return random.nextInt(8) == 0 && hasSignals ? Events.signal("thrown") : outsideEvent();
  }

  private EventDefinition attachedEvent() {
    return switch (random.nextInt(6)) {
      case 0 -> Events.error(ERROR);
      case 1 -> Events.escalation("late");
      default -> outsideEvent();
    };
  }

  private EventDefinition outsideEvent() {
    return switch (random.nextInt(7)) {
      case 0, 1 -> timer();
      case 2 -> Events.condition("x", visible -> visible.number("x") % 4 == 0);
      case 3, 4 -> hasSignals ? Events.signal(any(SIGNALS)) : timer();
      default -> Events.message(any(MESSAGES), "key");
    };
  }

  private EventDefinition timer() {
    if (onlyWaits) return Events.after(Duration.ofMillis(random.nextInt(500, 20_000)).toString());
    long atMs =
        EngineFixture.START_MS + random.nextInt(SECONDS) * 1_000L + 100 + elements + level * 300L;
    return Events.on(Instant.ofEpochMilli(atMs).toString());
  }
}
