package io.skep.domain.engine;

import static io.skep.domain.engine.ModelGenerator.ERROR;
import static io.skep.domain.engine.ModelGenerator.MAX_DEPTH;
import static io.skep.domain.engine.process.element.model.ElementType.EXCLUSIVE_GATEWAY;
import static io.skep.domain.engine.process.element.model.ElementType.INCLUSIVE_GATEWAY;
import static io.skep.domain.engine.process.element.model.ElementType.PARALLEL_GATEWAY;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.ModelGenerator.Option;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.FakeExpression.Visible;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.ValueType;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Models that are valid BPMN, and that the mover can move. The text of each expression is FEEL
/// with the same meaning as its function. The same commands have the same effect whatever the keys
/// are: nothing is random, and no two events compete for a message or are due at the same time.
///
/// Instances need the variables of [#VARIABLES], and `ok` before some incidents can be resolved.
public final class PortableProfile implements ModelProfile {
  /// A format with single quotes whose argument makes an instance's messages and signals unique.
  public static final String VARIABLES = "{'id':'%s','items':[3,4,5],'last':0}";

  private static final Expression LAST = FakeExpression.variable("last");

  private final ModelGenerator generator;
  private final SplittableRandom random;
  private final String processId;
  private final String jobType;
  private final String calledId;

  /// Whether the block may run twice at once. It then waits for no message: either could get it.
  private boolean isRepeated;

  private int timers;

  /// @param jobType of all jobs; `null` for different types
  /// @param calledId the process of all call activities; `null` to generate one for each
  PortableProfile(String processId, SplittableRandom random, String jobType, String calledId) {
    this.processId = processId;
    this.random = random;
    this.jobType = jobType;
    this.calledId = calledId;
    generator = new ModelGenerator(random, this);
  }

  List<ProcessModel> generate() {
    generator.process(processId, 0, () -> content(0));
    return generator.processes();
  }

  private void content(int depth) {
    block(depth);
    block(depth + 1);
    generator.perhapsEnd();
  }

  @Override
  public int oneIn(Option option) {
    return switch (option) {
      case MULTI_INSTANCE,
          EMPTY_HANDLER,
          SEVERAL_EVENTS,
          DEFAULT_FLOW,
          LOOSE_BRANCH,
          AD_HOC_ANY_COUNT,
          AD_HOC_JOIN,
          AD_HOC_TASK_BEFORE_JOIN ->
          0;
      case END_EVENT, BOUNDARY_PATH, COUNTED_LOOP, PASSES_VARIABLES, AD_HOC_TASK -> 1;
      case BOUNDARY_EVENTS, RETURNS_VARIABLES, AD_HOC_SHORT_PATH -> 2;
      case INTERRUPTING_HANDLER, EMPTY_BRANCH -> 3;
      // None in multi-instance and ad-hoc sub-processes.
      case HANDLERS -> model().pen().scopes.peek().outer == null ? 3 : 0;
    };
  }

  @Override
  public int width() {
    return 2;
  }

  @Override
  public void block(int depth) {
    if (depth >= MAX_DEPTH) {
      waitState();
      return;
    }
    switch (random.nextInt(12)) {
      case 0, 1 -> generator.branches(PARALLEL_GATEWAY, depth + random.nextInt(2));
      case 2 -> generator.branches(INCLUSIVE_GATEWAY, depth + random.nextInt(2));
      case 3 -> generator.branches(EXCLUSIVE_GATEWAY, depth + random.nextInt(2));
      case 4 -> generator.activity(depth, () -> subProcess(depth + 1));
      case 5, 6 -> generator.activity(depth, () -> repeatedActivity(depth + 2));
      case 7 -> generator.activity(depth, () -> call(depth + 2));
      case 8 -> compensation(depth + 2);
      case 9 -> generator.loop(depth);
      case 10 -> generator.adHoc(depth);
      default -> generator.sequence(2, depth + 1);
    }
  }

  private void waitState() {
    switch (random.nextInt(10)) {
      case 0, 1 -> generator.activity(MAX_DEPTH, () -> generator.userTask(name("person")));
      case 2 -> model().waitFor(name("wait"), event(false));
      case 3 -> generator.race(MAX_DEPTH);
      case 4 -> incident();
      case 5, 6 -> generator.activity(MAX_DEPTH, this::task);
      default -> task();
    }
  }

  @Override
  public void sidePath(int depth) {
    task();
  }

  private void task() {
    generator.task(name("task"));
  }

  private void subProcess(int depth) {
    generator.subProcess(name("sub"), depth, () -> content(depth));
  }

  private void repeatedActivity(int depth) {
    Each each = multiInstance();
    model().each(each);
    if (random.nextBoolean()) {
      task();
      return;
    }
    boolean before = isRepeated;
    isRepeated |= !each.sequential();
    subProcess(depth);
    isRepeated = before;
  }

  private void call(int depth) {
    String called = calledId != null ? calledId : name(processId + "-");
    if (calledId == null) generator.process(called, depth, () -> content(depth));
    generator.call(StaticText.string(called));
  }

  private void compensation(int depth) {
    for (int i = generator.oneIn(3) ? 2 : 1; i > 0; i--) {
      task();
      generator.compensable(name("handler"));
    }
    block(depth);
    model().undo(name("undo"));
  }

  /// Adds an element that has an incident until `ok` is set.
  private void incident() {
    if (generator.oneIn(3)) {
      generator.gateway(EXCLUSIVE_GATEWAY);
      model().when(FakeExpression.variable("ok"));
      task();
      return;
    }
    Expression mapping = mapping("checked", FakeExpression.variable("ok"));
    Expression checked =
        FakeExpression.of(
            "{checked: assert(ok, ok != null)}",
            v ->
                v.has("ok")
                    ? mapping.evaluate(v.context())
                    : new Evaluation.Failure("not ok", List.of()));
    model().task(name("task")).type(type("work"));
    if (random.nextBoolean()) model().inputs(checked);
    else model().outputs(checked);
  }

  @Override
  public void configureTask() {
    Expression byVariable =
        FakeExpression.of("\"work-\" + string(last)", v -> "work-" + v.number("last"));
    model()
        .type(jobType == null ? byVariable : StaticText.string(jobType))
        .headers("{\"a\":\"b\"}");
    if (generator.oneIn(3)) {
      Expression pair = numbers("[seen, last]", v -> List.of(v.number("seen"), v.number("last")));
      model().inputs(mapping("seen", LAST)).outputs(mapping("pair", pair));
    }
    if (generator.isMultiInstance() || !generator.oneIn(4)) return;
    // Two listeners of one event must have different types.
    if (jobType == null) model().heardBy(JobKind.START_LISTENER, "first");
    model()
        .heardBy(JobKind.START_LISTENER, type("hear"))
        .heardBy(JobKind.END_LISTENER, type("hear"));
  }

  /// Only tasks have listeners, which [#configureTask] adds.
  @Override
  public void addListeners() {}

  @Override
  public void addMappings() {
    if (model().pen().current.type == ElementType.SUB_PROCESS)
      model().inputs(mapping("local", LAST));
  }

  @Override
  public Assignment assignment() {
    Expression assignee = random.nextBoolean() ? FakeExpression.variable("id") : null;
    Expression groups = FakeExpression.texts("[\"a\", \"b\"]", List.of("a", "b"));
    return new Assignment(assignee, groups, null, null, null, null, null);
  }

  @Override
  public Expression taskListener(JobKind kind) {
    return kind != JobKind.UPDATING_LISTENER && generator.oneIn(4) ? type("ask") : null;
  }

  @Override
  public Each multiInstance() {
    String completed = "numberOfCompletedInstances";
    return new Each(
        random.nextBoolean(),
        FakeExpression.variable("items"),
        "item",
        name("results"),
        random.nextBoolean()
            ? FakeExpression.variable("result")
            : FakeExpression.of("item * 2", v -> v.number("item") * 2),
        generator.oneIn(3)
            ? FakeExpression.of(completed + " = 2", v -> v.number(completed) == 2)
            : null);
  }

  @Override
  public AdHocDraft adHoc(List<String> first) {
    String text = first.stream().collect(Collectors.joining("\", \"", "[\"", "\"]"));
    return new AdHocDraft(
        FakeExpression.texts(text, first), name("outcomes"), LAST, null, true, null);
  }

  /// Takes a number or a boolean.
  @Override
  public Expression constant(Object value) {
    return FakeExpression.of(value.toString(), _ -> value);
  }

  @Override
  public Expression condition(int branch) {
    return FakeExpression.of(
        "even(last + " + branch + ")", v -> (v.number("last") + branch) % 2 == 0);
  }

  @Override
  public EventDefinition racingEvent(String elementId, boolean isLast) {
    return isLast ? event(false) : timer(false);
  }

  @Override
  public EventDefinition handlerEvent(boolean interrupting) {
    return event(!interrupting);
  }

  @Override
  public EventDefinition boundaryEvent(boolean interrupting) {
    return interrupting && generator.oneIn(4) ? Events.error(ERROR) : event(!interrupting);
  }

  private EventDefinition event(boolean mayRepeat) {
    if (isRepeated || random.nextBoolean()) return timer(mayRepeat);
    String name = name("event");
    if (generator.oneIn(4))
      return new SignalDefinition(FakeExpression.of("id + \"" + name + '"', v -> id(v) + name));
    Expression key = FakeExpression.of("id + string(last)", v -> id(v) + v.number("last"));
    return new MessageDefinition(StaticText.string(name), key);
  }

  private EventDefinition timer(boolean mayRepeat) {
    String time = "PT%dH%dS".formatted(random.nextInt(1, 6), ++timers);
    return mayRepeat && random.nextBoolean() ? Events.every("R2/" + time) : Events.after(time);
  }

  private Expression type(String own) {
    return StaticText.string(jobType == null ? own : jobType);
  }

  private static String id(Visible visible) {
    return new String(visible.context().variable("id"), UTF_8).replace("\"", "");
  }

  private static Expression numbers(String text, Function<Visible, List<Long>> items) {
    return FakeExpression.of(
        text,
        v ->
            new Evaluation.Value(
                ValueType.ARRAY,
                items.apply(v).toString().replace(" ", "").getBytes(UTF_8),
                List.of()));
  }

  /// A mapping of one variable, with the text that [BpmnWriter] expects.
  private static Expression mapping(String target, Expression source) {
    Expression mapping = FakeExpression.mapping(target, v -> source.evaluate(v.context()));
    return FakeExpression.of(
        "{%s: %s}".formatted(target, source.text()), v -> mapping.evaluate(v.context()));
  }

  private ModelBuilder model() {
    return generator.model;
  }

  private String name(String kind) {
    return generator.name(kind);
  }
}
