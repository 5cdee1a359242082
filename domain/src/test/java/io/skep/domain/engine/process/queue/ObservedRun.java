package io.skep.domain.engine.process.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.due.DueIndex.Due;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.ElementCompleted;
import io.skep.domain.engine.process.element.ElementEvent.ProcessCalled;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.SubscriptionOpening;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerTimer;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.engine.process.variable.VariableScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One root instance on some partitions, with all that it has done under names that do not depend
/// on keys: an element's ID, and how many of its kind have come before in its process instance.
final class ObservedRun {
  final Partitions partitions;
  final EngineFixture home;
  long rootKey;

  /// The paths and values of each process instance, by the calls that lead to it.
  final Map<String, List<String>> steps = new TreeMap<>();

  /// The names of the messages for which two subscriptions of one process have been open at once.
  final Set<String> contested = new HashSet<>();

  private final Map<Long, String> waiting = new HashMap<>();
  private final Map<Long, String> instances = new HashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<String, Long> keys = new LinkedHashMap<>();
  private final Map<Long, String> names = new HashMap<>();
  private final Map<Long, Place> places = new HashMap<>();

  ObservedRun(Partitions partitions, int homeId, List<OrderedModel> models) {
    this.partitions = partitions;
    home = partitions.get(homeId);
    for (OrderedModel each : models) partitions.deploy(each.model());
    home.onStep(step -> step.events().forEach(this::observe));
  }

  private void observe(Event event) {
    switch (event) {
      case ElementActivating activating -> places.put(activating.key(), activating.place());
      case ProcessCalled called ->
          instances.put(
              called.calledKey(), name("instance", places.get(called.key()), called.calledKey()));
      case ElementCompleted(Place place) -> note(place.processInstanceKey(), place.element().id());
      case VariableEvent.Assignment set ->
          note(
              set.processInstanceKey(),
              set.name() + "=" + new String(set.document().value(set.member()), UTF_8));
      case JobCreated created ->
          name("job " + created.origin().kind(), created.origin().place(), created.key());
      case UserTaskEvent task when task.step() == UserTaskEvent.Step.CREATING ->
          name("task", task.place(), task.key());
      case SubscriptionOpening opening -> {
        String name = opening.start().messageName();
        if (waiting.containsValue(opening.place().definition().bpmnProcessId() + name))
          contested.add(name);
        waiting.put(opening.key(), opening.place().definition().bpmnProcessId() + name);
      }
      case ProcessSubscriptionEvent.SubscriptionClosed closed -> waiting.remove(closed.key());
      case ProcessSubscriptionEvent.MessageCorrelated taken when taken.start().interrupting() ->
          waiting.remove(taken.key());
      case IncidentCreated incident ->
          name("incident " + incident.type(), incident.place(), incident.key());
      default -> {}
    }
  }

  private String name(String kind, Place place, long key) {
    String own =
        "%s %s in (%s)"
            .formatted(kind, place.element().id(), instanceOf(place.processInstanceKey()));
    String name = own + " #" + counts.merge(own, 1, Integer::sum);
    keys.put(name, key);
    names.put(key, name);
    note(place.processInstanceKey(), name);
    return name;
  }

  private String instanceOf(long processInstanceKey) {
    return instances.getOrDefault(processInstanceKey, "root");
  }

  private void note(long processInstanceKey, String step) {
    steps.computeIfAbsent(instanceOf(processInstanceKey), _ -> new ArrayList<>()).add(step);
  }

  /// 0 if nothing has had this name.
  long keyOf(String name) {
    return keys.getOrDefault(name, 0L);
  }

  String nameOf(long key) {
    return names.get(key);
  }

  /// The names of the parts of a kind that exist now, the oldest first.
  List<String> open(PartKind kind) {
    return keys.keySet().stream().filter(name -> elementOf(kind, name) != 0).toList();
  }

  /// The element instance of a part, 0 if there is no such part.
  long elementOf(PartKind kind, String name) {
    return keyOf(name) == 0 ? 0 : kind.holderOf(keyOf(name), home.engine().state());
  }

  /// The keys of the process instances that run.
  List<Long> running() {
    return Stream.concat(Stream.of(rootKey), instances.keySet().stream().sorted())
        .filter(key -> home.engine().state().elements().get(key) != null)
        .toList();
  }

  /// The value of a variable as a worker of a job would get it now.
  String visible(String job, String variable) {
    State state = home.engine().state();
    for (long key = elementOf(PartKind.JOB, job); ; key = state.elements().get(key).scopeKey()) {
      VariableScope scope = state.variables().get(key);
      if (scope != null && scope.indexOf(variable) >= 0)
        return new String(scope.value(scope.indexOf(variable)), UTF_8);
    }
  }

  /// The active elements, each with the kinds of its parts.
  List<String> waits() {
    State state = home.state();
    var waits = new ArrayList<String>();
    for (long key : state.elements().sortedKeys()) {
      ElementInstance at = state.elements().get(key);
      var parts = IntStream.range(0, at.partCount()).mapToObj(at::partKind).sorted().toList();
      waits.add(
          "%s in (%s) %s %s"
              .formatted(
                  at.element().id(), instanceOf(at.processInstanceKey()), at.state(), parts));
    }
    return waits.stream().sorted().toList();
  }

  /// Brings all mail, but gives no turn to the steps that wait.
  void carryMail() {
    for (boolean busy = true; busy; ) {
      busy = false;
      for (int from = 1; from <= partitions.count(); from++)
        for (int to = 1; to <= partitions.count(); to++)
          busy |= partitions.deliver(from, to, Integer.MAX_VALUE);
    }
  }

  /// Lets all that is due happen at its time, and calls an action after each timer.
  void passUntil(long untilMs, Runnable afterEach) {
    for (long dueAtMs; (dueAtMs = nextDueAtMs()) <= untilMs; afterEach.run()) {
      setClock(Math.max(dueAtMs, home.nowMs()));
      for (int id = 1; id <= partitions.count(); id++)
        if (partitions.get(id).engine().nextDueAtMs() <= home.nowMs())
          triggerDue(partitions.get(id));
    }
    setClock(untilMs);
  }

  /// One timer at a time. Whether mail or a new timer with a past date comes before the next timer
  /// of that millisecond would otherwise depend on the batch, even without a delay.
  private void triggerDue(EngineFixture partition) {
    State state = partition.engine().state();
    Due next =
        state
            .due()
            .dueAt(home.nowMs(), 1, true, (key, kind) -> Restraints.allowsTimer(key, kind, state))
            .getFirst();
    boolean isTimer = next.kind() == DueIndex.Kind.TIMER;
    partition.process(isTimer ? new TriggerTimer(next.key()) : new TriggerDue());
  }

  private long nextDueAtMs() {
    return IntStream.rangeClosed(1, partitions.count())
        .mapToLong(id -> partitions.get(id).engine().nextDueAtMs())
        .min()
        .orElseThrow();
  }

  private void setClock(long nowMs) {
    for (int id = 1; id <= partitions.count(); id++) partitions.get(id).setClock(nowMs);
  }
}
