package io.skep.domain.engine;

import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Process models of nested blocks, drawn from a seed. Every instance ends if all its work is done:
/// what forks joins, loops end by chance, and an incident needs no more than the variable `ok`.
public final class RandomModel {
  static final List<String> JOB_TYPES = List.of("a", "b", "c");
  static final String REPAIR = "{\"ok\":true}";

  /// Names of messages and signals that something stops and waits for.
  public static final List<String> AWAITED = List.of("m", "n");

  /// Names of those that happen beside some work.
  public static final List<String> BESIDES = List.of("x", "y");

  public static final String STARTING = "begin";

  /// Of errors that workers throw.
  static final String ERROR = "code";

  private static final String ESCALATION = "late";

  /// The variable with the correlation key.
  public static final String KEY = "k";

  /// What activities of ad-hoc sub-processes are called that may begin at any time.
  public static final String ACTIVITY = "activity";

  private static final int MAX_DEPTH = 3;

  private static final List<JobKind> EVENTS = List.of(JobKind.START_LISTENER, JobKind.END_LISTENER);
  private static final List<JobKind> EVENTS_OF_SEVERAL =
      List.of(JobKind.START_LISTENER, JobKind.END_LISTENER, JobKind.BEFORE_ALL_LISTENER);
  private static final List<JobKind> PROCESS_EVENTS =
      List.of(JobKind.START_LISTENER, JobKind.END_LISTENER, JobKind.CANCEL_LISTENER);

  /// The process that others may call.
  public static final String CALLED = "two";

  /// What the models have to fit.
  ///
  /// @param longestSeconds no timer takes longer; 4 or more
  /// @param decisionId of a decision that is deployed, `null` if none is
  public record Surroundings(List<String> jobTypes, int longestSeconds, String decisionId) {}

  private final SplittableRandom random;
  private final ModelBuilder model;
  private final Surroundings surroundings;
  private final boolean callsOther;
  private int number;

  private RandomModel(String id, SplittableRandom random, Surroundings surroundings) {
    this.surroundings = surroundings;
    this.random = random;
    this.model = ModelBuilder.process(id);
    this.callsOther = !id.equals(CALLED);
  }

  static ModelBuilder draw(String id, SplittableRandom random) {
    return draw(id, random, new Surroundings(JOB_TYPES, 120, null));
  }

  public static ModelBuilder draw(String id, SplittableRandom random, Surroundings surroundings) {
    var drawn = new RandomModel(id, random, surroundings);
    if (random.nextInt(6) == 0)
      drawn.model.processHeardBy(drawn.oneOf(PROCESS_EVENTS), drawn.orFailing(drawn.jobType()));
    drawn.handlers(0);
    drawn.model.start(drawn.name("start"));
    drawn.blocks(0);
    drawn.model.end(drawn.name("end"));
    if (random.nextInt(3) == 0) {
      drawn.model.startOnMessage(drawn.name("start"), STARTING);
      drawn.block(2);
      drawn.model.end(drawn.name("end"));
    }
    if (random.nextInt(3) == 0) {
      drawn.model.startOnSignal(drawn.name("start"), STARTING);
      drawn.block(2);
      drawn.model.end(drawn.name("end"));
    }
    if (random.nextInt(5) == 0) {
      drawn.model.startOnCondition(drawn.name("start"), changed());
      drawn.block(2);
    }
    if (random.nextInt(5) == 0) {
      drawn.model.startOnTimer(drawn.name("start"), drawn.cycle());
      drawn.block(2);
    }
    return drawn.model;
  }

  private String name(String kind) {
    return kind + number++;
  }

  private void blocks(int depth) {
    int count = 1 + random.nextInt(3);
    for (int i = 0; i < count; i++) block(depth);
  }

  private void block(int depth) {
    int kinds = depth == MAX_DEPTH ? 10 : 17;
    switch (random.nextInt(kinds)) {
      case 0 -> {
        if (surroundings.decisionId() == null || random.nextBoolean()) model.pass(name("pass"));
        else model.decision(name("decide"), surroundings.decisionId(), Binding.LATEST, "decided");
        mappings();
      }
      case 1 -> model.waitFor(name("timer"), timer());
      case 2, 3 -> task(depth);
      case 4 -> {
        model.waitFor(name("wait"), awaited());
        mappings();
      }
      case 5 -> {
        String receive = name("receive");
        model.receive(receive, message(AWAITED));
        mappings();
        boundaryEvents(receive, depth);
      }
      // Whoever is only accompanied by a signal would hear his own again and again.
      case 6 -> model.broadcast(name("broadcast"), Events.signal(oneOf(AWAITED)));
      case 7 -> model.escalate(name("escalate"), orFailing(ESCALATION));
      case 8 -> {
        if (random.nextBoolean()) model.link(name("jump"), name("land"));
        else model.undo(name("undo"));
      }
      case 9 -> call(depth);
      case 10 -> choice(depth);
      case 11 -> fork(depth);
      case 12 -> loop(depth);
      case 13 -> firstOf(depth);
      case 14 -> someOf(depth);
      case 15 -> adHoc(depth);
      default -> subProcess(depth);
    }
  }

  /// The first process calls the other.
  private void call(int depth) {
    if (!callsOther) {
      task(depth);
      return;
    }
    String call = name("call");
    perhapsEach();
    model.call(call, orFailing(CALLED), true, random.nextBoolean());
    mappings();
    boundaryEvents(call, depth);
  }

  /// Has the next activity run several times, now and then.
  private void perhapsEach() {
    if (random.nextInt(6) > 0) return;
    Expression result = orFailing(7);
    boolean collects = random.nextBoolean();
    model.each(
        new Each(
            random.nextBoolean(),
            FakeExpression.list("items", random.nextInt(4)),
            "item",
            // What a called process has gathered comes back by name, and is not to meet what
            // gathers here.
            collects ? name(callsOther ? "results" : "called") : "",
            collects ? result : null,
            random.nextInt(3) == 0 ? chance() : null));
  }

  /// Branches of which some are taken.
  private void someOf(int depth) {
    String fork = name("some");
    model.inclusive(fork);
    String join = null;
    for (int i = 1 + random.nextInt(3); i >= 0; i--) {
      model.at(fork);
      if (i == 0 && random.nextBoolean()) model.otherwise();
      else model.when(i == 0 ? orFailing(true) : chance());
      block(depth + 1);
      if (join == null) model.inclusive(join = name("join"));
      else model.to(join);
    }
    model.at(join);
  }

  /// A task that people do, and of which others want to know.
  private void person(int depth) {
    String person = name("person");
    perhapsEach();
    Expression assignee = random.nextBoolean() ? orFailing("ada") : null;
    model.userTask(person, new Assignment(assignee, null, null, null, null, null, null));
    for (JobKind kind : JobKind.ALL)
      if (kind.isTaskListener() && random.nextInt(4) == 0)
        model.heardBy(kind, orFailing(jobType()));
    mappings();
    boundaryEvents(person, depth);
  }

  private void task(int depth) {
    if (random.nextInt(6) == 0) {
      person(depth);
      return;
    }
    String task = name("task");
    perhapsEach();
    model.task(task).type(jobType());
    if (random.nextInt(8) == 0) model.type(orFailing(surroundings.jobTypes().getFirst()));
    if (random.nextInt(8) == 0) model.retries(orFailing(2));
    if (random.nextInt(8) == 0) model.priority(orFailing(random.nextInt(-1, 2)));
    mappings();
    if (random.nextInt(6) == 0) {
      String handler = name("handler");
      model.undoneBy(name("undo"), handler).at(handler).type(jobType()).at(task);
    }
    boundaryEvents(task, depth);
  }

  private void subProcess(int depth) {
    String sub = name("sub");
    perhapsEach();
    model.subProcess(sub);
    handlers(depth + 1);
    model.start(name("start"));
    blocks(depth + 1);
    boolean fails = random.nextInt(4) == 0;
    if (fails) model.fail(name("fail"), ERROR);
    else if (random.nextBoolean()) model.end(name("end"));
    model.endSubProcess();
    mappings();
    boundaryEvents(sub, depth);
    if (fails) caught(sub);
  }

  /// A worker ends it.
  private void chosen(int depth) {
    String adHoc = name("chosen");
    perhapsEach();
    model.adHoc(adHoc, AdHocDraft.chosenBy(orFailing(jobType())));
    handlers(depth + 1);
    model.alone().pass(name(ACTIVITY));
    block(depth + 1);
    model.endSubProcess();
    mappings();
    boundaryEvents(adHoc, depth);
  }

  /// Its first activities end it, unless there is a condition: then the client begins with others.
  private void adHoc(int depth) {
    if (random.nextInt(3) == 0) {
      chosen(depth);
      return;
    }
    String adHoc = name("adhoc");
    var first = new ArrayList<String>();
    boolean collects = random.nextBoolean();
    perhapsEach();
    model.adHoc(
        adHoc,
        new AdHocDraft(
            FakeExpression.texts("first", first),
            // What a called process has gathered comes back by name, and is not to meet what
            // gathers here.
            collects ? name(callsOther ? "results" : "called") : "",
            collects ? orFailing(7) : null,
            random.nextInt(3) == 0 ? chance() : null,
            random.nextBoolean(),
            null));
    handlers(depth + 1);
    for (int i = random.nextInt(3); i >= 0; i--) {
      String activity = name(ACTIVITY);
      model.alone().pass(activity);
      block(depth + 1);
      for (int times = i == 0 ? 1 : random.nextInt(3); times > 0; times--) first.add(activity);
    }
    if (random.nextInt(3) == 0) {
      String join = null;
      for (int i = random.nextInt(1, 3); i >= 0; i--) {
        String branch = name("branch");
        first.add(branch);
        model.alone().task(branch).type(jobType());
        if (join == null) model.parallel(join = name("join"));
        else model.to(join);
      }
      model.at(join).pass(name("pass"));
    }
    model.endSubProcess();
    mappings();
    boundaryEvents(adHoc, depth);
  }

  /// An error that nothing catches would need more than a repair.
  private void caught(String sub) {
    String merge = name("merge");
    model.exclusive(merge).at(sub).interruptedBy(name("failed"), Events.error(anyCode()));
    mappings();
    model.to(merge).at(merge);
  }

  /// Of errors, or all of them.
  private String anyCode() {
    return random.nextBoolean() ? ERROR : "";
  }

  /// Event sub-processes of the current scope.
  private void handlers(int depth) {
    if (random.nextInt(3) > 0) return;
    for (int i = random.nextInt(3); i >= 0; i--) {
      boolean interrupting = random.nextBoolean();
      model.handler(name("handler"), besideScope(interrupting), interrupting);
      if (random.nextInt(4) > 0) block(Math.min(depth + 1, MAX_DEPTH));
      if (random.nextBoolean()) model.end(name("end"));
      model.endHandler();
    }
  }

  private EventDefinition besideScope(boolean interrupting) {
    if (random.nextInt(4) > 0) return beside();
    return interrupting ? Events.error(anyCode()) : cycle();
  }

  /// Whoever is interrupted goes on behind the activity; whoever accompanies it ends on its own.
  private void boundaryEvents(String activity, int depth) {
    if (random.nextInt(3) > 0) return;
    String merge = name("merge");
    model.exclusive(merge);
    for (int i = random.nextInt(3); i >= 0; i--) {
      model.at(activity);
      boolean interrupting = random.nextBoolean();
      if (interrupting)
        model.interruptedBy(
            name("late"), random.nextInt(3) == 0 ? Events.error(anyCode()) : beside());
      else model.accompaniedBy(name("reminder"), random.nextInt(3) == 0 ? cycle() : beside());
      if (random.nextInt(3) == 0) block(Math.min(depth + 1, MAX_DEPTH));
      if (interrupting) model.to(merge);
      else if (random.nextBoolean()) model.end(name("end"));
    }
    model.at(merge);
  }

  private void choice(int depth) {
    String choice = name("choice");
    model.exclusive(choice);
    String merge = null;
    for (int i = 1 + random.nextInt(3); i >= 0; i--) {
      model.at(choice);
      if (i == 0 && random.nextBoolean()) model.otherwise();
      else model.when(i == 0 ? orFailing(true) : chance());
      block(depth + 1);
      if (merge == null) model.exclusive(merge = name("merge"));
      else model.to(merge);
    }
    model.at(merge);
  }

  private void fork(int depth) {
    String fork = name("fork");
    model.parallel(fork);
    String join = null;
    for (int i = 1 + random.nextInt(3); i >= 0; i--) {
      model.at(fork);
      block(depth + 1);
      if (join == null) model.parallel(join = name("join"));
      else model.to(join);
    }
    if (random.nextInt(4) == 0) {
      // A branch that nobody waits for, and that perhaps waits for nobody.
      model.at(fork);
      block(depth + 1);
      if (random.nextBoolean()) model.terminate(name("terminate"));
    }
    model.at(join);
  }

  private void loop(int depth) {
    String again = name("again");
    model.exclusive(again);
    block(depth + 1);
    String choice = name("choice");
    model
        .exclusive(choice)
        .when(chance())
        .to(again)
        .at(choice)
        .otherwise()
        .exclusive(name("merge"));
  }

  private void firstOf(int depth) {
    String gateway = name("first");
    model.firstOf(gateway);
    String merge = null;
    for (int i = 1 + random.nextInt(2); i >= 0; i--) {
      model.at(gateway).waitFor(name("wait"), random.nextInt(3) == 0 ? timer() : awaited());
      listeners();
      block(depth + 1);
      if (merge == null) model.exclusive(merge = name("merge"));
      else model.to(merge);
    }
    model.at(merge);
  }

  private EventDefinition awaited() {
    return random.nextBoolean() ? message(AWAITED) : Events.signal(oneOf(AWAITED));
  }

  private EventDefinition beside() {
    return switch (random.nextInt(5)) {
      case 0 -> message(BESIDES);
      case 4 -> changed();
      case 3 -> Events.escalation(random.nextBoolean() ? ESCALATION : "");
      case 1 -> Events.signal(oneOf(BESIDES));
      default -> timer();
    };
  }

  private MessageDefinition message(List<String> names) {
    String name = oneOf(names);
    return random.nextInt(4) == 0
        ? new MessageDefinition(orFailing(name), FakeExpression.variable(KEY))
        : Events.message(name, KEY);
  }

  private static ConditionDefinition changed() {
    return Events.condition("u", visible -> visible.number("u") == 1);
  }

  private String jobType() {
    return oneOf(surroundings.jobTypes());
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// Somebody who listens to the current element, now and then.
  private void listeners() {
    if (random.nextInt(8) > 0) return;
    boolean isEach = model.pen().current.inner != null;
    JobKind kind = oneOf(isEach ? EVENTS_OF_SEVERAL : EVENTS);
    model.heardBy(kind, orFailing(jobType()));
  }

  private void mappings() {
    listeners();
    if (random.nextInt(5) == 0) model.inputs(mapping());
    if (random.nextInt(5) == 0) model.outputs(mapping());
  }

  private Expression mapping() {
    String target = String.valueOf((char) ('u' + random.nextInt(4)));
    boolean fails = random.nextInt(3) == 0;
    return FakeExpression.of(
        "{" + target + "}",
        visible ->
            fails && !visible.has("ok")
                ? new Evaluation.Failure("not ok", List.of())
                : EngineFixture.json("{\"" + target + "\":" + visible.random(5) + "}"));
  }

  private static Expression chance() {
    return FakeExpression.of("chance", visible -> visible.random(3) == 0);
  }

  private Expression orFailing(Object value) {
    return FakeExpression.of("ok", visible -> visible.has("ok") ? value : null);
  }

  private TimerDefinition timer() {
    return switch (random.nextInt(4)) {
      case 0 -> Events.on("2020-01-01T00:00:00Z");
      case 1 -> Events.after("PT0S");
      case 2 -> Events.after(orFailing("PT" + surroundings.longestSeconds() / 4 + "S"));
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
}
