package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.replay.Input.Trigger;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.StartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.event.TriggeredStartEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds inputs with which the original models reproduce the history of an instance.
///
/// The first attempt takes the most likely of the [Choices] at each step. If it departs from the
/// history, further attempts change one choice each, beginning with those just before the
/// departure.
final class Reconstruction {
  private static final int MAX_ATTEMPTS = 300;

  /// Of all attempts together, in addition to twice the size of the instance.
  private static final int MAX_STEPS = 20_000;

  /// How many steps before a departure get other choices, and how many each.
  private static final int MAX_STEPS_BACK = 40;

  private static final int MAX_CHOICES = 12;

  private static final int PLAN_BYTES = 80;
  private static final int CHOICE_BYTES = 6;

  /// @param choices the index of the choice at each of the first steps; all later steps take 0
  /// @param matched the best [Progress#matched] of the attempts that it derives from
  /// @param detours how many of its last changes have not improved on that
  private record Plan(List<Integer> choices, int matched, int detours) {}

  private static final Comparator<Plan> MOST_PROMISING =
      Comparator.comparingInt((Plan plan) -> -plan.matched)
          .thenComparingInt(Plan::detours)
          .thenComparingInt(plan -> plan.choices.getLast() - 2 * plan.choices.size());

  private final Past past;
  private final ModelSet models;
  private final Allowance allowance;
  private final boolean trustsClock;
  private final Input.Start start;
  private final String businessId;
  private final PriorityQueue<Plan> plans = new PriorityQueue<>(MOST_PROMISING);
  private final Set<List<Integer>> tried = new HashSet<>();
  private final Set<String> maskedReads = new HashSet<>();
  private boolean wasUnrepeatable;
  private boolean hasReadClock;
  private int stepsLeft;

  private Reconstruction(Past past, ModelSet models, Allowance allowance, boolean trustsClock) {
    this.trustsClock = trustsClock;
    this.past = past;
    this.models = models;
    this.allowance = allowance;
    start = startOf(past, requireNonNull(models.process(past.root().id())));
    businessId =
        ProcessInstanceFields.BUSINESS_ID_AFTER_KEY.of(past.instance) == null
            ? PastReader.text(ProcessInstanceFields.BUSINESS_ID, past.instance)
            : "";
    stepsLeft = MAX_STEPS + 2 * (past.items.size() + past.updates.size());
  }

  /// @throws NotReplayable if no such inputs are found
  static Recording of(Past past, ModelLibrary library, Allowance allowance) {
    if (past.obstacle != null) throw past.obstacle;
    ModelSet models = library.originalOf(past);
    Allowance ofExact = allowance.part();
    var exact = new Reconstruction(past, models, ofExact, true);
    try {
      return exact.search();
    } catch (NotReplayable e) {
      if (e.obstacle() != Obstacle.NOT_REPRODUCED || !exact.hasReadClock) throw e;
      ofExact.close();
      exact.plans.clear();
      // The history has the machine's time, also if a test has moved the engine's clock.
      return new Reconstruction(past, models, allowance, false).search();
    }
  }

  private Recording search() {
    Plan plan = new Plan(List.of(), -1, 0);
    for (int i = 0; plan != null && i < MAX_ATTEMPTS && stepsLeft > 0; i++, plan = nextPlan()) {
      // A recording keeps the memory of its run.
      Allowance ofRun = allowance.part();
      Recording recording = attempt(plan, ofRun);
      if (recording != null) return recording;
      ofRun.close();
    }
    if (!maskedReads.isEmpty()) throw NotReplayable.masked(maskedReads);
    throw new NotReplayable(
        Obstacle.NOT_REPRODUCED,
        wasUnrepeatable
            ? "The original model does not reproduce the instance. It uses random values, keys, cluster variables or the current time, which may have been different."
            : "The original model does not reproduce the instance from what the history has.");
  }

  /// The same choices are planned again if a better attempt leads to them, so they move up.
  private @Nullable Plan nextPlan() {
    Plan plan = plans.poll();
    while (plan != null && !tried.add(plan.choices)) plan = plans.poll();
    return plan;
  }

  private @Nullable Recording attempt(Plan plan, Allowance ofRun) {
    var run = new Run(models, start.atMs(), ofRun);
    if (!trustsClock) run.distrustClock();
    if (!run.start(start, businessId)) return null;
    var progress = new Progress(past, run, allowance.masked());
    var inputs = new ArrayList<Input>(List.of(start));
    var counts = new ArrayList<Integer>();
    boolean agrees = progress.follow();
    wasUnrepeatable |= run.wasUnrepeatable();
    // No input is without an effect for long, so a run that takes more steps is going in circles.
    int maxSteps = 100 + 4 * (past.items.size() + past.updates.size());
    while (agrees && !run.tracer().hasEnded() && counts.size() < maxSteps) {
      List<Supplier<Input>> choices = Choices.of(past, run, progress);
      int step = counts.size();
      int index = step < plan.choices.size() ? plan.choices.get(step) : 0;
      if (index >= choices.size()) break;
      counts.add(choices.size());
      stepsLeft--;
      Input input = choices.get(index).get();
      Run.Delivery delivery = run.deliveryOf(input, 0);
      agrees =
          delivery != null
              && run.deliver(delivery, input.atMs(), inputs.size())
              && !run.events().isEmpty()
              && progress.follow();
      wasUnrepeatable |= run.wasUnrepeatable();
      inputs.add(input);
    }
    if (agrees && progress.isComplete()) return recordingOf(run, inputs);
    maskedReads.addAll(run.maskedReads());
    hasReadClock |= run.hasReadClock();
    planAlternatives(plan, counts, progress.matched());
    return null;
  }

  /// @param counts how many choices each step of the attempt had
  private void planAlternatives(Plan plan, List<Integer> counts, int matched) {
    boolean isBetter = matched > plan.matched;
    var taken = new ArrayList<>(plan.choices);
    while (taken.size() < counts.size()) taken.add(0);
    int steps = 0;
    int firstStep = isBetter ? 0 : plan.choices.size();
    for (int step = counts.size() - 1; step >= firstStep && steps < MAX_STEPS_BACK; step--) {
      if (counts.get(step) > 1) steps++;
      for (int index = 0; index < Math.min(counts.get(step), MAX_CHOICES); index++) {
        if (index == taken.get(step)) continue;
        var choices = new ArrayList<>(taken.subList(0, step));
        choices.add(index);
        if (tried.contains(choices)) continue;
        allowance.take(PLAN_BYTES + (long) CHOICE_BYTES * choices.size());
        plans.add(
            new Plan(choices, Math.max(matched, plan.matched), isBetter ? 0 : plan.detours + 1));
      }
    }
  }

  private Recording recordingOf(Run run, List<Input> inputs) {
    return new Recording(
        past.instance.id(),
        past.root().id(),
        PastReader.text(ProcessInstanceFields.TENANT_ID, past.instance),
        businessId,
        inputs,
        run.trace(),
        run.tracer().overdueTimers(),
        run.maskedReads());
  }

  private static Input.Start startOf(Past past, ProcessModel model) {
    Past.Element root = past.root();
    boolean hasOnlyHandlers = true;
    for (Past.Element child : past.children(root.key())) {
      Element element = model.find(child.id());
      if (element != null && triggerOf(element) != null)
        return startAt(past, element, element instanceof StartEvent ? root : child);
      hasOnlyHandlers &= element instanceof EventSubProcess;
    }
    if (!hasOnlyHandlers
        || past.items.values().stream().filter(Past.Timed.class::isInstance).count() < 2)
      throw new NotReplayable(
          Obstacle.NO_START_EVENT,
          "The history has no start event for the instance: it was started at other elements, or the history has a gap.");
    // It was interrupted or canceled before it reached its start event.
    List<Past.Message> messages = past.messages(0);
    return startAt(
        past, messages.isEmpty() ? null : model.find(messages.getFirst().eventId()), root);
  }

  /// @param event `null` if it is not known
  /// @param receiver the element instance that got the variables
  private static Input.Start startAt(Past past, @Nullable Element event, Past.Element receiver) {
    Past.Element root = past.root();
    Trigger trigger = requireNonNullElse(event == null ? null : triggerOf(event), Trigger.NONE);
    List<Past.Message> messages = past.messages(0);
    return new Input.Start(
        root.startMs(),
        new Address(root.id(), root.id(), List.of(), 0),
        trigger,
        event == null ? "" : event.id(),
        event instanceof TriggeredStartEvent named ? named.name() : "",
        messages.isEmpty() ? "" : messages.getFirst().correlationKey(),
        Payloads.initial(past, receiver));
  }

  private static @Nullable Trigger triggerOf(Element element) {
    return switch (element) {
      case StartEvent _ -> Trigger.NONE;
      case TimerStartEvent _ -> Trigger.TIMER;
      case SubscribedStartEvent event ->
          switch (event.trigger()) {
            case MESSAGE -> Trigger.MESSAGE;
            case SIGNAL -> Trigger.SIGNAL;
            case CONDITION -> Trigger.CONDITION;
          };
      default -> null;
    };
  }
}
