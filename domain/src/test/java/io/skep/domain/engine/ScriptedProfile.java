package io.skep.domain.engine;

import static io.skep.domain.engine.ModelGenerator.ERROR;
import static io.skep.domain.engine.ModelGenerator.MAX_DEPTH;
import static io.skep.domain.engine.Script.MAYBE;
import static io.skep.domain.engine.Script.STUCK;
import static io.skep.domain.engine.process.element.model.ElementType.EXCLUSIVE_GATEWAY;
import static io.skep.domain.engine.process.element.model.ElementType.INCLUSIVE_GATEWAY;
import static io.skep.domain.engine.process.element.model.ElementType.PARALLEL_GATEWAY;

import io.skep.domain.engine.ModelGenerator.Option;
import io.skep.domain.engine.Script.After;
import io.skep.domain.engine.Script.Chosen;
import io.skep.domain.engine.Script.Cue;
import io.skep.domain.engine.Script.Last;
import io.skep.domain.engine.Script.Modified;
import io.skep.domain.engine.Script.Soon;
import io.skep.domain.engine.Script.WhenStill;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Models with a [Script] under which every order of steps has the same outcome. An event
/// interrupts only elements that are stuck.
final class ScriptedProfile implements ModelProfile {
  static final String ROOT = "root";

  private final ModelGenerator generator;
  private final SplittableRandom random;

  /// Draws the listeners, so that the rest is the same without them. `null` if there are none.
  private final SplittableRandom hearing;

  private final boolean isShifted;
  private final AtomicInteger names;
  private final Script script = new Script();
  private int listeners;

  /// Generates the process [#ROOT] and those that it calls.
  ///
  /// @param isShifted whether elements and flows have other indexes, as in a file in another order
  /// @param names counts the names of signals and correlation keys: each subscription has its own
  ScriptedProfile(long seed, boolean hasListeners, boolean isShifted, AtomicInteger names) {
    this.random = new SplittableRandom(seed);
    this.hearing = hasListeners ? new SplittableRandom(~seed) : null;
    this.isShifted = isShifted;
    this.names = names;
    generator = new ModelGenerator(random, this);
    generator.process(
        ROOT,
        0,
        () -> {
          generator.sequence(random.nextInt(1, 4), 0);
          if (!generator.oneIn(8)) return;
          stuck(1);
          script.cue(ROOT, new Script.Cancelled());
        });
  }

  Script script() {
    return script;
  }

  List<ProcessModel> processes() {
    return generator.processes();
  }

  @Override
  public int oneIn(Option option) {
    return switch (option) {
      // These would race with work. The blocks below add events with cues instead.
      case HANDLERS,
          EMPTY_HANDLER,
          INTERRUPTING_HANDLER,
          BOUNDARY_EVENTS,
          BOUNDARY_PATH,
          SEVERAL_EVENTS,
          LOOSE_BRANCH ->
          0;
      case END_EVENT,
          COUNTED_LOOP,
          PASSES_VARIABLES,
          RETURNS_VARIABLES,
          AD_HOC_SHORT_PATH,
          AD_HOC_ANY_COUNT ->
          0;
      case DEFAULT_FLOW, AD_HOC_TASK, AD_HOC_TASK_BEFORE_JOIN -> 2;
      case EMPTY_BRANCH, AD_HOC_JOIN -> 3;
      case MULTI_INSTANCE -> 6;
    };
  }

  @Override
  public int width() {
    return 2;
  }

  @Override
  public void block(int depth) {
    int below = depth + 1;
    Runnable blocks = () -> generator.sequence(random.nextInt(1, 3), below);
    switch (random.nextInt(depth >= MAX_DEPTH ? 7 : 26)) {
      case 0 -> generator.repeated(() -> model().pass(name("pass")));
      case 1, 2 -> generator.repeated(() -> generator.task(name("task")));
      case 3 -> generator.repeated(() -> generator.userTask(name("person")));
      case 4 -> generator.heard(() -> model().waitFor(cued("wait", new Soon()), event()));
      case 5 -> generator.repeated(() -> model().receive(cued("receive", new Soon()), message()));
      case 6 -> generator.link();
      case 7 -> generator.repeated(() -> sub(name("sub"), blocks));
      case 8 -> generator.repeated(() -> call(blocks));
      case 9 ->
          generator.branches(generator.oneIn(3) ? INCLUSIVE_GATEWAY : PARALLEL_GATEWAY, depth);
      case 10 -> generator.branches(EXCLUSIVE_GATEWAY, depth);
      case 11 -> generator.race(depth);
      case 12 -> accompanied(below);
      case 13 -> generator.repeated(() -> generator.adHoc(depth));
      case 14 -> generator.repeated(() -> chosen(below));
      case 15 -> generator.repeated(() -> sub(name("sub"), () -> compensated(name("handler"))));
      case 16, 17 -> interruptedOnItsEdge(below);
      case 18 -> generator.repeated(() -> interruptedWithin(below));
      case 19, 20 -> endedByABranch(below);
      case 21 -> endedByOneItem(below);
      case 22 -> generator.repeated(() -> endedByOneActivity(below));
      case 23 -> moved(below);
      case 24 -> generator.repeated(() -> dropped(below));
      default -> interruptedTwice(below);
    }
  }

  @Override
  public void configureProcess() {
    if (isShifted) model().pass("unused").pass("unreached").alone();
    for (JobKind kind :
        List.of(JobKind.START_LISTENER, JobKind.END_LISTENER, JobKind.CANCEL_LISTENER))
      if (hears()) model().processHeardBy(kind, listenerType());
  }

  @Override
  public void configureTask() {
    model().type(perhapsFailing(StaticText.string("work")));
  }

  @Override
  public void configureCompensation() {
    addListeners();
  }

  @Override
  public void addListeners() {
    if (hears()) model().heardBy(JobKind.START_LISTENER, listenerType());
    if (hears()) model().heardBy(JobKind.END_LISTENER, listenerType());
    if (generator.isMultiInstance() && hears())
      model().heardBy(JobKind.BEFORE_ALL_LISTENER, listenerType());
  }

  @Override
  public void addMappings() {
    if (generator.oneIn(6)) model().inputs(mapping("in"));
    if (generator.oneIn(6)) model().outputs(mapping("out"));
  }

  @Override
  public Assignment assignment() {
    Expression assignee = random.nextBoolean() ? perhapsFailing(StaticText.string("ada")) : null;
    return new Assignment(assignee, null, null, null, null, null, null);
  }

  @Override
  public Expression taskListener(JobKind kind) {
    return hears() ? listenerType() : null;
  }

  @Override
  public Each multiInstance() {
    return each(random.nextBoolean(), random.nextInt(3), generator.oneIn(4));
  }

  @Override
  public AdHocDraft adHoc(List<String> first) {
    boolean collects = random.nextBoolean();
    return new AdHocDraft(
        perhapsFailing(FakeExpression.texts("first", first)),
        collects ? name("results") : "",
        collects ? constant(7) : null,
        null,
        true,
        null);
  }

  @Override
  public Expression constant(Object value) {
    return perhapsFailing(FakeExpression.of(String.valueOf(value), _ -> value));
  }

  @Override
  public Expression condition(int branch) {
    return constant(random.nextBoolean());
  }

  /// Only the last event has a cue, so the others never occur.
  @Override
  public EventDefinition racingEvent(String elementId, boolean isLast) {
    if (isLast) script.cue(elementId, new Soon());
    return event();
  }

  @Override
  public EventDefinition handlerEvent(boolean interrupting) {
    return event();
  }

  @Override
  public EventDefinition boundaryEvent(boolean interrupting) {
    return event();
  }

  /// @param counts whether its completion condition asks for all items
  private Each each(boolean sequential, int size, boolean counts) {
    Expression all =
        FakeExpression.of("all", visible -> visible.number("numberOfCompletedInstances") == size);
    Expression result = FakeExpression.of("7 * item", visible -> 7 * visible.number("item"));
    boolean collects = random.nextBoolean();
    return new Each(
        sequential,
        perhapsFailing(FakeExpression.list("items", size)),
        "item",
        collects ? name("results") : "",
        collects ? perhapsFailing(result) : null,
        counts ? perhapsFailing(all) : null);
  }

  private void sub(String id, Runnable content) {
    generator.subProcess(id, 0, content);
  }

  private void call(Runnable content) {
    String called = name("process");
    generator.process(called, 0, content);
    generator.call(perhapsFailing(StaticText.string(called)));
  }

  private void chosen(int depth) {
    String id = name("chosen");
    Runnable paths =
        () -> {
          var activities = new ArrayList<>(List.of(generator.adHocPath(() -> block(depth))));
          String replacement = "";
          if (random.nextBoolean()) {
            activities.add(generator.adHocPath(() -> stuck(depth)));
            replacement = generator.adHocPath(() -> {});
          }
          script.cue(id, new Chosen(activities, replacement));
        };
    generator.adHocOfWorker(id, depth, perhapsFailing(StaticText.string("choose")), paths);
  }

  private void compensated(String handler) {
    generator.heard(() -> generator.task(name("task")));
    generator.compensable(handler);
    model().undo(name("undo"));
  }

  /// An event that interrupts nothing.
  private void accompanied(int depth) {
    String id = name("accompanied");
    if (random.nextBoolean()) {
      generator.heard(() -> generator.task(id));
      model().accompaniedBy(cued("reminder", new Soon()), boundaryEvent(false));
      block(depth);
      model().at(id);
      return;
    }
    model().subProcess(id);
    handler("handler", new Soon(), false, () -> block(depth));
    model().start(name("start"));
    generator.task(name("task"));
    generator.heard(model()::endSubProcess);
  }

  /// @return the id of its start event
  private String handler(String kind, Cue cue, boolean interrupting, Runnable content) {
    String id = name(kind);
    script.cue(id + "-start", cue);
    model().handler(id, handlerEvent(interrupting), interrupting);
    content.run();
    model().endHandler();
    return id + "-start";
  }

  /// Something that never ends by itself.
  private void stuck(int depth) {
    if (random.nextInt(4) == 0) block(depth + 1);
    if (depth < MAX_DEPTH && random.nextInt(4) == 0) {
      String fork = generator.gateway(PARALLEL_GATEWAY);
      stuck(depth + 1);
      model().at(fork);
    }
    stuckActivity(depth);
  }

  private String stuckActivity(int depth) {
    int below = depth + 1;
    if (random.nextInt(8) == 0) model().each(each(random.nextBoolean(), 2, false));
    generator.heard(
        () -> {
          switch (random.nextInt(depth >= MAX_DEPTH ? 4 : 9)) {
            case 0 -> generator.task(name(STUCK));
            case 1, 2 -> generator.userTask(name(STUCK));
            case 3 -> model().receive(name(STUCK), message());
            case 4, 5 -> call(() -> stuck(below));
            case 6 -> sub(name("sub"), () -> stuck(below));
            case 7 -> sub(name("sub"), () -> compensated(name(STUCK)));
            default -> {
              var first = new ArrayList<String>();
              model().adHoc(name("adhoc"), adHocOf(first, null));
              first.add(generator.adHocPath(() -> stuck(below)));
              model().endSubProcess();
            }
          }
        });
    return generator.current();
  }

  private static AdHocDraft adHocOf(List<String> first, Expression completion) {
    return new AdHocDraft(FakeExpression.texts("first", first), "", null, completion, true, null);
  }

  private void interruptedOnItsEdge(int depth) {
    stuckActivity(depth);
    model().interruptedBy(cued("edge", new WhenStill()), boundaryEvent(true));
  }

  private void interruptedWithin(int depth) {
    model().subProcess(name("sub"));
    handler("handler", new WhenStill(), true, () -> block(depth));
    model().start(name("start"));
    stuck(depth);
    model().endSubProcess();
  }

  /// An event on the edge of a scope comes while, or after, an event sub-process clears it.
  private void interruptedTwice(int depth) {
    String sub = name("sub");
    model().subProcess(sub);
    String first = handler(MAYBE, new WhenStill(), true, () -> generator.task(name(MAYBE + STUCK)));
    model().start(name("start"));
    stuck(depth);
    generator.heard(model()::endSubProcess);
    model().interruptedBy(cued("edge", new After(sub, first)), boundaryEvent(true));
  }

  /// One branch ends the others: by a terminate end event, an error or an escalation.
  private void endedByABranch(int depth) {
    int how = random.nextInt(4);
    Supplier<String> scope = () -> model().pen().scopes.peek().id;
    Runnable content =
        () -> {
          String fork = generator.gateway(PARALLEL_GATEWAY);
          stuck(depth);
          model().at(fork);
          generator.task(cued("last", new Last(scope.get(), how == 1)));
          if (how == 0) model().terminate(name("terminate"));
          if (how == 2) model().fail(name("fail"), ERROR);
          if (how == 3) model().escalate(name("escalate"), ERROR);
        };
    EventDefinition thrown = how == 3 ? Events.escalation(ERROR) : Events.error(ERROR);
    boolean isCaughtWithin = how > 0 && random.nextInt(3) == 0;
    if (isCaughtWithin) {
      model().subProcess(name("sub")).handler(name("handler"), thrown, true);
      block(depth);
      model().endHandler().start(name("start"));
    }
    if (random.nextInt(3) == 0) generator.heard(() -> call(content));
    else generator.heard(() -> sub(name("sub"), content));
    if (isCaughtWithin) model().endSubProcess();
    else if (how > 0) model().interruptedBy(name("caught"), thrown);
  }

  private void endedByOneItem(int depth) {
    String sub = name("sub");
    String choice = name("choice");
    model().each(each(false, 3, false).until(constant(true)));
    model().subProcess(sub).start(name("start")).exclusive(choice);
    model().when(FakeExpression.of("item = 1", visible -> visible.number("item") == 1));
    generator.task(cued("last", new Last(sub, false)));
    model().at(choice).otherwise();
    stuck(depth);
    generator.heard(model()::endSubProcess);
  }

  private void endedByOneActivity(int depth) {
    String id = name("adhoc");
    var first = new ArrayList<String>();
    model().adHoc(id, adHocOf(first, constant(true)));
    first.add(generator.adHocPath(() -> stuck(depth)));
    // Of several runs, each is ended by its own activity.
    first.add(generator.adHocPath(() -> generator.task(cued("last", new Last(id, false)))));
    model().endSubProcess();
  }

  private void moved(int depth) {
    boolean isToTheEnd = random.nextBoolean();
    if (isToTheEnd) model().subProcess(name("sub")).start(name("start"));
    String target = name("target");
    script.cue(stuckActivity(depth), new Modified(target));
    if (isToTheEnd) generator.heard(() -> model().end(target).endSubProcess());
    else model().pass(target);
  }

  private void dropped(int depth) {
    String sub = name("sub");
    sub(
        sub,
        () -> {
          String fork = generator.gateway(PARALLEL_GATEWAY);
          String dropped = stuckActivity(depth);
          script.cue(dropped, new Modified(""));
          model().at(fork);
          generator.task(cued("after", new After(sub, dropped)));
        });
  }

  private String cued(String kind, Cue cue) {
    String id = name(kind);
    script.cue(id, cue);
    return id;
  }

  private EventDefinition event() {
    return switch (random.nextInt(4)) {
      case 0 -> message();
      case 1 -> new SignalDefinition(unique());
      case 2 -> Events.condition(name("go"), _ -> true);
      default -> Events.after(perhapsFailing(StaticText.string("PT1H")));
    };
  }

  private MessageDefinition message() {
    return new MessageDefinition(StaticText.string(name("message")), unique());
  }

  private Expression unique() {
    return perhapsFailing(FakeExpression.of("unique", _ -> "n" + names.incrementAndGet()));
  }

  private Expression mapping(String kind) {
    return perhapsFailing(FakeExpression.mapping(name(kind), _ -> 1));
  }

  private Expression perhapsFailing(Expression expression) {
    return random.nextInt(8) > 0 ? expression : failing(expression, name("ok"));
  }

  /// Fails, with the name of a variable, until that is there.
  private static Expression failing(Expression expression, String repair) {
    return FakeExpression.of(
        expression.text(),
        visible ->
            visible.has(repair)
                ? expression.evaluate(visible.context())
                : new Evaluation.Failure(repair, List.of()));
  }

  private boolean hears() {
    return hearing != null && hearing.nextBoolean();
  }

  private Expression listenerType() {
    Expression type = StaticText.string("listener");
    return hearing.nextInt(8) > 0 ? type : failing(type, "ok00" + listeners++);
  }

  private ModelBuilder model() {
    return generator.model;
  }

  private String name(String kind) {
    return generator.name(kind);
  }
}
