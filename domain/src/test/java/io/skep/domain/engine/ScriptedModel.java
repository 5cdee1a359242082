package io.skep.domain.engine;

import static io.skep.domain.engine.Script.ERROR;
import static io.skep.domain.engine.Script.MAYBE;
import static io.skep.domain.engine.Script.STUCK;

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

/// Processes drawn from a seed, with a [Script] under which every order of steps has the same
/// outcome. Whatever is interrupted has come to elements that are stuck.
final class ScriptedModel {
  static final String ROOT = "root";

  private static final int MAX_DEPTH = 3;

  private final SplittableRandom random;

  /// Draws the listeners, so that the rest is the same without them. `null` if there are none.
  private final SplittableRandom hearing;

  private final boolean isShifted;
  private final AtomicInteger names;
  private final Script script = new Script();
  private final List<ProcessModel> processes = new ArrayList<>();
  private ModelBuilder model;
  private int number;
  private int listeners;

  /// @param isShifted whether elements and flows have other indexes, as in a file in another order
  /// @param names counts the names of signals and correlation keys: each subscription has its own
  ScriptedModel(long seed, boolean hasListeners, boolean isShifted, AtomicInteger names) {
    this.random = new SplittableRandom(seed);
    this.hearing = hasListeners ? new SplittableRandom(~seed) : null;
    this.isShifted = isShifted;
    this.names = names;
    process(
        ROOT,
        () -> {
          blocks(0);
          if (random.nextInt(8) > 0) return;
          stuck(1);
          script.cue(ROOT, new Script.Cancelled());
        });
  }

  Script script() {
    return script;
  }

  List<ProcessModel> processes() {
    return processes;
  }

  private String process(String id, Runnable content) {
    ModelBuilder caller = model;
    model = ModelBuilder.process(id);
    if (isShifted) model.pass("unused").pass("unreached").alone();
    for (JobKind kind :
        List.of(JobKind.START_LISTENER, JobKind.END_LISTENER, JobKind.CANCEL_LISTENER))
      if (hears()) model.processHeardBy(kind, listenerType());
    model.start(name("start"));
    content.run();
    processes.add(model.build());
    model = caller;
    return id;
  }

  private String name(String kind) {
    return kind + number++;
  }

  private void blocks(int depth) {
    for (int i = random.nextInt(depth == 0 ? 3 : 2); i >= 0; i--) block(depth);
  }

  /// Something that ends, and that something can follow.
  private void block(int depth) {
    int below = depth + 1;
    switch (random.nextInt(depth >= MAX_DEPTH ? 7 : 26)) {
      case 0 -> activity(() -> model.pass(name("pass")));
      case 1, 2 -> activity(() -> task(name("task")));
      case 3 -> activity(() -> person(name("person")));
      case 4 -> heard(() -> model.waitFor(cued("wait", new Soon()), event()));
      case 5 -> activity(() -> model.receive(cued("receive", new Soon()), message()));
      case 6 -> model.link(name("jump"), name("land"));
      case 7 -> activity(() -> sub(name("sub"), () -> blocks(below)));
      case 8 -> activity(() -> call(() -> blocks(below)));
      case 9 -> fork(below);
      case 10 -> choice(below);
      case 11 -> firstOf(below);
      case 12 -> accompanied(below);
      case 13 -> activity(() -> adHoc(below));
      case 14 -> activity(() -> chosen(below));
      case 15 -> activity(() -> sub(name("sub"), () -> compensated(name("handler"))));
      case 16, 17 -> interruptedOnItsEdge(below);
      case 18 -> activity(() -> interruptedWithin(below));
      case 19, 20 -> endedByABranch(below);
      case 21 -> endedByOneItem(below);
      case 22 -> activity(() -> endedByOneActivity(below));
      case 23 -> moved(below);
      case 24 -> activity(() -> dropped(below));
      default -> interruptedTwice(below);
    }
  }

  /// Draws an activity, perhaps run several times, with mappings and listeners.
  private void activity(Runnable drawing) {
    if (random.nextInt(6) == 0)
      model.each(each(random.nextBoolean(), random.nextInt(3), random.nextInt(4) == 0));
    heard(drawing);
    if (random.nextInt(6) == 0) model.inputs(mapping("in"));
    if (random.nextInt(6) == 0) model.outputs(mapping("out"));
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

  private void heard(Runnable drawing) {
    drawing.run();
    if (hears()) model.heardBy(JobKind.START_LISTENER, listenerType());
    if (hears()) model.heardBy(JobKind.END_LISTENER, listenerType());
    if (model.pen().current.inner != null && hears())
      model.heardBy(JobKind.BEFORE_ALL_LISTENER, listenerType());
  }

  private void task(String id) {
    model.task(id).type(perhapsFailing(StaticText.string("work")));
  }

  private void person(String id) {
    Expression assignee = random.nextBoolean() ? perhapsFailing(StaticText.string("ada")) : null;
    model.userTask(id, new Assignment(assignee, null, null, null, null, null, null));
    for (JobKind kind : JobKind.ALL)
      if (kind.isTaskListener() && hears()) model.heardBy(kind, listenerType());
  }

  private void sub(String id, Runnable content) {
    model.subProcess(id).start(name("start"));
    content.run();
    model.endSubProcess();
  }

  private String call(Runnable content) {
    String id = name("call");
    String called = process(name("process"), content);
    model.call(id, perhapsFailing(StaticText.string(called)), false, false);
    return id;
  }

  private void fork(int depth) {
    boolean isInclusive = random.nextInt(3) == 0;
    String fork = gateway(isInclusive);
    String join = null;
    for (int i = 1 + random.nextInt(2); i >= 0; i--) {
      model.at(fork);
      if (isInclusive) model.when(constant(i == 0 || random.nextBoolean()));
      block(depth);
      if (join == null) join = gateway(isInclusive);
      else model.to(join);
    }
    model.at(join);
  }

  private String gateway(boolean isInclusive) {
    String id = name("gateway");
    if (isInclusive) model.inclusive(id);
    else model.parallel(id);
    return id;
  }

  private void choice(int depth) {
    String choice = name("choice");
    String merge = name("merge");
    model.exclusive(choice).when(constant(random.nextBoolean()));
    block(depth);
    model.exclusive(merge).at(choice).otherwise().to(merge).at(merge);
  }

  private void firstOf(int depth) {
    String gateway = name("first");
    model.firstOf(gateway).waitFor(name("never"), event()).at(gateway);
    heard(() -> model.waitFor(cued("wait", new Soon()), event()));
    block(depth);
  }

  /// An event that interrupts nothing.
  private void accompanied(int depth) {
    String id = name("accompanied");
    if (random.nextBoolean()) {
      heard(() -> task(id));
      model.accompaniedBy(cued("reminder", new Soon()), event());
      block(depth);
      model.at(id);
      return;
    }
    model.subProcess(id);
    handler("handler", new Soon(), false, () -> block(depth));
    model.start(name("start"));
    task(name("task"));
    heard(model::endSubProcess);
  }

  /// @return the id of its start event
  private String handler(String kind, Cue cue, boolean interrupting, Runnable content) {
    String id = name(kind);
    script.cue(id + "-start", cue);
    model.handler(id, event(), interrupting);
    content.run();
    model.endHandler();
    return id + "-start";
  }

  private void adHoc(int depth) {
    var first = new ArrayList<String>();
    boolean collects = random.nextBoolean();
    model.adHoc(
        name("adhoc"),
        new AdHocDraft(
            perhapsFailing(FakeExpression.texts("first", first)),
            collects ? name("results") : "",
            collects ? constant(7) : null,
            null,
            true,
            null));
    for (int i = random.nextInt(2); i >= 0; i--) first.add(branch(() -> block(depth)));
    if (random.nextInt(3) == 0) {
      String join = name("join");
      first.add(branch(() -> model.parallel(join).pass(name("pass"))));
      first.add(branch(() -> model.to(join)));
    }
    model.endSubProcess();
  }

  /// Something that can be chosen in an ad-hoc sub-process.
  private String branch(Runnable rest) {
    String id = name("activity");
    model.alone();
    if (random.nextBoolean()) model.pass(id);
    else heard(() -> task(id));
    rest.run();
    return id;
  }

  private void chosen(int depth) {
    String id = name("chosen");
    model.adHoc(id, AdHocDraft.chosenBy(perhapsFailing(StaticText.string("choose"))));
    var activities = new ArrayList<>(List.of(branch(() -> block(depth))));
    String replacement = "";
    if (random.nextBoolean()) {
      activities.add(branch(() -> stuck(depth)));
      replacement = branch(() -> {});
    }
    script.cue(id, new Chosen(activities, replacement));
    model.endSubProcess();
  }

  private void compensated(String handler) {
    String task = name("task");
    heard(() -> task(task));
    model.undoneBy(name("undone"), handler);
    heard(() -> model.at(handler));
    model.at(task).undo(name("undo"));
  }

  /// Something that never ends by itself.
  private void stuck(int depth) {
    if (random.nextInt(4) == 0) block(depth + 1);
    if (depth < MAX_DEPTH && random.nextInt(4) == 0) {
      String fork = gateway(false);
      stuck(depth + 1);
      model.at(fork);
    }
    stuckActivity(depth);
  }

  private String stuckActivity(int depth) {
    int below = depth + 1;
    if (random.nextInt(8) == 0) model.each(each(random.nextBoolean(), 2, false));
    heard(
        () -> {
          switch (random.nextInt(depth >= MAX_DEPTH ? 4 : 9)) {
            case 0 -> task(name(STUCK));
            case 1, 2 -> person(name(STUCK));
            case 3 -> model.receive(name(STUCK), message());
            case 4, 5 -> call(() -> stuck(below));
            case 6 -> sub(name("sub"), () -> stuck(below));
            case 7 -> sub(name("sub"), () -> compensated(name(STUCK)));
            default -> {
              var first = new ArrayList<String>();
              model.adHoc(name("adhoc"), adHocOf(first, null));
              first.add(branch(() -> stuck(below)));
              model.endSubProcess();
            }
          }
        });
    return model.pen().current.id;
  }

  private static AdHocDraft adHocOf(List<String> first, Expression completion) {
    return new AdHocDraft(FakeExpression.texts("first", first), "", null, completion, true, null);
  }

  private void interruptedOnItsEdge(int depth) {
    stuckActivity(depth);
    model.interruptedBy(cued("edge", new WhenStill()), event());
  }

  private void interruptedWithin(int depth) {
    model.subProcess(name("sub"));
    handler("handler", new WhenStill(), true, () -> block(depth));
    model.start(name("start"));
    stuck(depth);
    model.endSubProcess();
  }

  /// An event on the edge of a scope comes while, or after, an event sub-process clears it.
  private void interruptedTwice(int depth) {
    String sub = name("sub");
    model.subProcess(sub);
    String first = handler(MAYBE, new WhenStill(), true, () -> task(name(MAYBE + STUCK)));
    model.start(name("start"));
    stuck(depth);
    heard(model::endSubProcess);
    model.interruptedBy(cued("edge", new After(sub, first)), event());
  }

  /// One branch ends the others: by a terminate end event, an error or an escalation.
  private void endedByABranch(int depth) {
    int how = random.nextInt(4);
    Supplier<String> scope = () -> model.pen().scopes.peek().id;
    Runnable content =
        () -> {
          String fork = gateway(false);
          stuck(depth);
          model.at(fork);
          task(cued("last", new Last(scope.get(), how == 1)));
          if (how == 0) model.terminate(name("terminate"));
          if (how == 2) model.fail(name("fail"), ERROR);
          if (how == 3) model.escalate(name("escalate"), ERROR);
        };
    EventDefinition thrown = how == 3 ? Events.escalation(ERROR) : Events.error(ERROR);
    boolean isCaughtWithin = how > 0 && random.nextInt(3) == 0;
    if (isCaughtWithin) {
      model.subProcess(name("sub")).handler(name("handler"), thrown, true);
      block(depth);
      model.endHandler().start(name("start"));
    }
    if (random.nextInt(3) == 0) heard(() -> call(content));
    else heard(() -> sub(name("sub"), content));
    if (isCaughtWithin) model.endSubProcess();
    else if (how > 0) model.interruptedBy(name("caught"), thrown);
  }

  private void endedByOneItem(int depth) {
    String sub = name("sub");
    String choice = name("choice");
    model.each(each(false, 3, false).until(constant(true)));
    model.subProcess(sub).start(name("start")).exclusive(choice);
    model.when(FakeExpression.of("item = 1", visible -> visible.number("item") == 1));
    task(cued("last", new Last(sub, false)));
    model.at(choice).otherwise();
    stuck(depth);
    heard(model::endSubProcess);
  }

  private void endedByOneActivity(int depth) {
    String id = name("adhoc");
    var first = new ArrayList<String>();
    model.adHoc(id, adHocOf(first, constant(true)));
    first.add(branch(() -> stuck(depth)));
    // Of several runs, each is ended by its own activity.
    first.add(branch(() -> task(cued("last", new Last(id, false)))));
    model.endSubProcess();
  }

  private void moved(int depth) {
    boolean isToTheEnd = random.nextBoolean();
    if (isToTheEnd) model.subProcess(name("sub")).start(name("start"));
    String target = name("target");
    script.cue(stuckActivity(depth), new Modified(target));
    if (isToTheEnd) heard(() -> model.end(target).endSubProcess());
    else model.pass(target);
  }

  private void dropped(int depth) {
    String sub = name("sub");
    sub(
        sub,
        () -> {
          String fork = gateway(false);
          String dropped = stuckActivity(depth);
          script.cue(dropped, new Modified(""));
          model.at(fork);
          task(cued("after", new After(sub, dropped)));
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

  private Expression constant(Object value) {
    return perhapsFailing(FakeExpression.of(String.valueOf(value), _ -> value));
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
}
