package io.skep.domain.engine;

import static io.skep.domain.engine.ModelGenerator.ERROR;
import static io.skep.domain.engine.ModelGenerator.MAX_DEPTH;

import io.skep.domain.engine.ModelGenerator.Option;
import io.skep.domain.engine.ModelGenerator.Surroundings;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.FakeExpression.Visible;
import java.util.List;
import java.util.SplittableRandom;

/// Models of all elements, in which events race with work. Every instance ends if all its work is
/// done: what forks joins, loops end by chance, and an incident needs no more than the variable
/// `ok`. They include combinations that the BPMN reader rejects.
public final class OpenProfile implements ModelProfile {
  static final List<String> JOB_TYPES = List.of("a", "b", "c");
  static final String REPAIR = "{\"ok\":true}";

  /// Names of messages and signals that something stops and waits for.
  public static final List<String> AWAITED = List.of("m", "n");

  /// Names of those that happen beside some work.
  public static final List<String> BESIDES = List.of("x", "y");

  public static final String STARTING = "begin";

  private static final String ESCALATION = "late";

  /// The variable with the correlation key.
  public static final String KEY = "k";

  private static final List<JobKind> EVENTS = List.of(JobKind.START_LISTENER, JobKind.END_LISTENER);
  private static final List<JobKind> EVENTS_OF_SEVERAL =
      List.of(JobKind.START_LISTENER, JobKind.END_LISTENER, JobKind.BEFORE_ALL_LISTENER);
  private static final List<JobKind> PROCESS_EVENTS =
      List.of(JobKind.START_LISTENER, JobKind.END_LISTENER, JobKind.CANCEL_LISTENER);

  /// The process that others may call.
  public static final String CALLED = "two";

  private final ModelGenerator generator;
  private final SplittableRandom random;
  private final Surroundings surroundings;
  private final String processId;

  /// Whether expressions depend on the variable `u` instead of on chance, and loops are counted.
  private final boolean isRepeatable;

  OpenProfile(
      String processId, SplittableRandom random, Surroundings surroundings, boolean isRepeatable) {
    this.isRepeatable = isRepeatable;
    this.processId = processId;
    this.random = random;
    this.surroundings = surroundings;
    generator = new ModelGenerator(random, this);
  }

  ModelBuilder generate() {
    return generator.process(
        processId,
        0,
        () -> {
          generator.sequence(random.nextInt(1, 4), 0);
          model().end(name("end"));
          triggeredStarts();
        });
  }

  private void triggeredStarts() {
    if (generator.oneIn(3))
      started(model().startOnMessage(name("start"), STARTING)).end(name("end"));
    if (generator.oneIn(3))
      started(model().startOnSignal(name("start"), STARTING)).end(name("end"));
    if (generator.oneIn(5)) started(model().startOnCondition(name("start"), changed()));
    if (generator.oneIn(5)) started(model().startOnTimer(name("start"), cycle()));
  }

  private ModelBuilder started(ModelBuilder atStartEvent) {
    block(2);
    return atStartEvent;
  }

  @Override
  public int oneIn(Option option) {
    return switch (option) {
      case EMPTY_BRANCH, AD_HOC_TASK, AD_HOC_SHORT_PATH -> 0;
      case COUNTED_LOOP -> isRepeatable ? 1 : 0;
      case SEVERAL_EVENTS, PASSES_VARIABLES, AD_HOC_ANY_COUNT, AD_HOC_TASK_BEFORE_JOIN -> 1;
      case END_EVENT, INTERRUPTING_HANDLER, DEFAULT_FLOW, RETURNS_VARIABLES -> 2;
      case HANDLERS, BOUNDARY_EVENTS, BOUNDARY_PATH, AD_HOC_JOIN -> 3;
      case EMPTY_HANDLER, LOOSE_BRANCH -> 4;
      case MULTI_INSTANCE -> 6;
    };
  }

  @Override
  public int width() {
    return 3;
  }

  @Override
  public void block(int depth) {
    switch (random.nextInt(depth >= MAX_DEPTH ? 10 : 17)) {
      case 0 -> generator.mapped(this::passOrDecide);
      case 1 -> model().waitFor(name("timer"), timer());
      case 2, 3 -> task(depth);
      case 4 -> generator.mapped(() -> model().waitFor(name("wait"), awaited()));
      case 5 -> {
        generator.mapped(() -> model().receive(name("receive"), message(AWAITED)));
        generator.boundaryEvents(depth);
      }
      // A non-interrupting signal event would receive its own signal again and again.
      case 6 -> model().broadcast(name("broadcast"), Events.signal(generator.oneOf(AWAITED)));
      case 7 -> model().escalate(name("escalate"), constant(ESCALATION));
      case 8 -> {
        if (random.nextBoolean()) generator.link();
        else model().undo(name("undo"));
      }
      case 9 -> {
        if (processId.equals(CALLED)) task(depth);
        else generator.activity(depth, () -> generator.call(constant(CALLED)));
      }
      case 10 -> generator.branches(ElementType.EXCLUSIVE_GATEWAY, depth);
      case 11 -> generator.branches(ElementType.PARALLEL_GATEWAY, depth);
      case 12 -> generator.loop(depth);
      case 13 -> generator.race(depth);
      case 14 -> generator.branches(ElementType.INCLUSIVE_GATEWAY, depth);
      case 15 -> generator.activity(depth, () -> anyAdHoc(depth));
      default -> subProcess(depth);
    }
  }

  private void passOrDecide() {
    if (surroundings.decisionId() == null || random.nextBoolean()) model().pass(name("pass"));
    else model().decision(name("decide"), surroundings.decisionId(), Binding.LATEST, "decided");
  }

  private void task(int depth) {
    if (generator.oneIn(6)) {
      generator.activity(depth, () -> generator.userTask(name("person")));
      return;
    }
    generator.repeated(() -> generator.task(name("task")));
    if (generator.oneIn(8)) model().type(constant(surroundings.jobTypes().getFirst()));
    if (generator.oneIn(8)) model().retries(constant(2));
    if (generator.oneIn(8)) model().priority(constant(random.nextInt(-1, 2)));
    if (generator.oneIn(6)) generator.compensable(name("handler"));
    generator.boundaryEvents(depth);
  }

  private void anyAdHoc(int depth) {
    Runnable path = () -> generator.adHocPath(() -> block(depth + 1));
    if (generator.oneIn(3))
      generator.adHocOfWorker(name("chosen"), depth, constant(jobType()), path);
    else generator.adHoc(depth);
  }

  private void subProcess(int depth) {
    String sub = name("sub");
    boolean fails = generator.oneIn(4);
    Runnable content =
        () -> {
          generator.sequence(random.nextInt(1, 4), depth + 1);
          if (fails) model().fail(name("fail"), ERROR);
          else generator.perhapsEnd();
        };
    generator.activity(depth, () -> generator.subProcess(sub, depth + 1, content));
    if (!fails) return;
    // An error that nothing catches would need more than a repair.
    String merge = generator.gateway(ElementType.EXCLUSIVE_GATEWAY);
    generator.mapped(() -> model().at(sub).interruptedBy(name("failed"), anyError()));
    model().to(merge).at(merge);
  }

  @Override
  public void configureProcess() {
    if (generator.oneIn(6))
      model().processHeardBy(generator.oneOf(PROCESS_EVENTS), constant(jobType()));
  }

  @Override
  public void configureTask() {
    model().type(jobType());
  }

  @Override
  public void addListeners() {
    if (!generator.oneIn(8)) return;
    JobKind kind = generator.oneOf(generator.isMultiInstance() ? EVENTS_OF_SEVERAL : EVENTS);
    model().heardBy(kind, constant(jobType()));
  }

  @Override
  public void addMappings() {
    if (generator.oneIn(5)) model().inputs(mapping());
    if (generator.oneIn(5)) model().outputs(mapping());
  }

  @Override
  public Assignment assignment() {
    Expression assignee = random.nextBoolean() ? constant("ada") : null;
    return new Assignment(assignee, null, null, null, null, null, null);
  }

  @Override
  public Expression taskListener(JobKind kind) {
    return generator.oneIn(4) ? constant(jobType()) : null;
  }

  @Override
  public Each multiInstance() {
    String results = results();
    return new Each(
        random.nextBoolean(),
        FakeExpression.list("items", random.nextInt(4)),
        "item",
        results,
        results.isEmpty() ? null : constant(7),
        generator.oneIn(3) ? condition(0) : null);
  }

  /// Its first activities end it, unless there is a condition: then the client activates others.
  @Override
  public AdHocDraft adHoc(List<String> first) {
    String results = results();
    return new AdHocDraft(
        FakeExpression.texts("first", first),
        results,
        results.isEmpty() ? null : constant(7),
        generator.oneIn(3) ? condition(0) : null,
        random.nextBoolean(),
        null);
  }

  /// A called process returns its variables by name, so its output collections have other names.
  private String results() {
    return random.nextBoolean() ? name(processId.equals(CALLED) ? "called" : "results") : "";
  }

  @Override
  public Expression constant(Object value) {
    boolean isCounter = isRepeatable && value.equals(0);
    return FakeExpression.of("ok", visible -> isCounter || visible.has("ok") ? value : null);
  }

  @Override
  public Expression condition(int branch) {
    return FakeExpression.of("chance", visible -> draw(visible, branch, 3) == 0);
  }

  private long draw(Visible visible, int salt, int bound) {
    if (!isRepeatable) return visible.random(bound);
    return ((visible.has("u") ? visible.number("u") : 0) + salt) % bound;
  }

  @Override
  public EventDefinition racingEvent(String elementId, boolean isLast) {
    return generator.oneIn(3) ? timer() : awaited();
  }

  @Override
  public EventDefinition handlerEvent(boolean interrupting) {
    if (!generator.oneIn(4)) return beside();
    return interrupting ? anyError() : cycle();
  }

  @Override
  public EventDefinition boundaryEvent(boolean interrupting) {
    if (!generator.oneIn(3)) return beside();
    return interrupting ? anyError() : cycle();
  }

  private EventDefinition anyError() {
    return Events.error(random.nextBoolean() ? ERROR : "");
  }

  private EventDefinition awaited() {
    return random.nextBoolean() ? message(AWAITED) : Events.signal(generator.oneOf(AWAITED));
  }

  private EventDefinition beside() {
    return switch (random.nextInt(5)) {
      case 0 -> message(BESIDES);
      case 4 -> changed();
      case 3 -> Events.escalation(random.nextBoolean() ? ESCALATION : "");
      case 1 -> Events.signal(generator.oneOf(BESIDES));
      default -> timer();
    };
  }

  private MessageDefinition message(List<String> names) {
    String name = generator.oneOf(names);
    return random.nextInt(4) == 0
        ? new MessageDefinition(constant(name), FakeExpression.variable(KEY))
        : Events.message(name, KEY);
  }

  private static ConditionDefinition changed() {
    return Events.condition("u", visible -> visible.number("u") == 1);
  }

  private String jobType() {
    return generator.oneOf(surroundings.jobTypes());
  }

  private Expression mapping() {
    String target = String.valueOf((char) ('u' + random.nextInt(4)));
    boolean fails = random.nextInt(3) == 0;
    // If `u` wrapped around to 1, a conditional event whose path maps `u` could trigger itself
    // forever.
    int bound = isRepeatable && target.equals("u") ? Integer.MAX_VALUE : 5;
    return FakeExpression.of(
        "{" + target + "}",
        visible ->
            fails && !visible.has("ok")
                ? new Evaluation.Failure("not ok", List.of())
                : EngineFixture.json("{\"" + target + "\":" + draw(visible, 1, bound) + "}"));
  }

  private TimerDefinition timer() {
    return switch (random.nextInt(4)) {
      case 0 -> Events.on("2020-01-01T00:00:00Z");
      case 1 -> Events.after("PT0S");
      case 2 -> Events.after(constant("PT" + surroundings.longestSeconds() / 4 + "S"));
      default -> Events.after("PT" + random.nextInt(surroundings.longestSeconds()) + "S");
    };
  }

  private TimerDefinition cycle() {
    return Events.every(
        "R"
            + random.nextInt(4)
            + "/PT"
            + random.nextInt(1, surroundings.longestSeconds() / 2)
            + "S");
  }

  private ModelBuilder model() {
    return generator.model;
  }

  private String name(String kind) {
    return generator.name(kind);
  }
}
