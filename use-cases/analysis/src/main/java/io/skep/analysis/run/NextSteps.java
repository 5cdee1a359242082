package io.skep.analysis.run;

import io.skep.analysis.check.CaughtCodes;
import io.skep.analysis.explain.RunExplainer;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.Forms;
import io.skep.analysis.scenario.ModelNames;
import io.skep.analysis.scenario.Waiting;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import io.skep.port.in.draft.DraftRuns.Action;
import io.skep.port.in.draft.DraftRuns.Kind;
import io.skep.port.in.draft.DraftRuns.Step;
import io.skep.port.in.draft.DraftRuns.Wait;
import io.skep.port.in.query.InstanceExplanations.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds what waits in a sandbox, and the steps that each accepts.
final class NextSteps {
  private static final int MAX_LISTED = 100;

  /// So that a large multi-instance activity does not hide everything else.
  private static final int MAX_PER_ELEMENT = 10;

  private record Source(Kind kind, String processId, String elementId) {}

  private final Sandbox sandbox;
  private final ModelNames names;
  private final String processId;
  private final Sandbox.Room room;
  private final RunExplainer explainer;
  private final List<Wait> listed = new ArrayList<>();
  private final Map<Source, Integer> counts = new HashMap<>();

  /// @param processId of the started instance
  /// @param room for the variables of the result
  NextSteps(
      Sandbox sandbox,
      ModelNames names,
      String processId,
      Sandbox.Room room,
      RunExplainer explainer) {
    this.explainer = explainer;
    this.sandbox = sandbox;
    this.names = names;
    this.processId = processId;
    this.room = room;
    addIncidents();
    addWork();
    addAdHocSubProcesses();
    addMessages();
    addSignals();
    addTimers();
  }

  List<Wait> listed() {
    return listed;
  }

  int count() {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }

  private void addIncidents() {
    List<Waiting> all = Waiting.incidents(sandbox);
    List<Waiting> elements = Waiting.elements(sandbox);
    for (Waiting one : all) {
      Incident incident = sandbox.state().incidents().get(one.key());
      Place place = incident.place();
      if (!admits(Kind.INCIDENT, place, place.element())) continue;
      var steps = new ArrayList<>(List.of(step(Action.RETRY, one, all, null)));
      for (Waiting element : elements)
        if (element.key() == place.key()) steps.add(step(Action.SET, element, elements, null));
      add(
          Kind.INCIDENT,
          place,
          place.element(),
          incident.created().message(),
          "",
          variablesOf(place),
          steps,
          explainer.causeOf(incident.created()));
    }
  }

  private void addWork() {
    List<Waiting> all = Waiting.work(sandbox);
    for (Waiting one : all) {
      Job job = sandbox.state().jobs().get(one.key());
      Place place = sandbox.state().elements().get(one.elementInstanceKey()).place();
      boolean isUserTask = job == null || job.type().equals(UserJobTask.JOB_TYPE);
      Kind kind = isUserTask ? Kind.USER_TASK : Kind.JOB;
      if (!admits(kind, place, place.element())) continue;
      var steps = new ArrayList<Step>();
      if (job != null && job.origin().kind() == JobKind.AD_HOC_SUB_PROCESS) {
        for (String id : activitiesOf(place)) steps.add(step(Action.CHOOSE, one, all, id));
        steps.add(step(Action.FINISH, one, all, null));
      } else steps.add(step(Action.COMPLETE, one, all, null));
      if (job != null) {
        if (!job.origin().kind().isListener() && !job.origin().kind().isTaskListener())
          for (String code : errorCodesAt(place)) steps.add(step(Action.THROW, one, all, code));
        steps.add(step(Action.FAIL, one, all, null));
      }
      String type = job == null || isUserTask ? "" : job.type();
      add(
          kind,
          place,
          place.element(),
          type,
          isUserTask ? formIdOf(one) : "",
          variablesOf(place),
          steps);
    }
  }

  private String formIdOf(Waiting task) {
    DeployedResource form = new Forms(sandbox, names).linkedTo(task);
    return form == null ? "" : form.id();
  }

  /// The codes that the element's process or one of its callers catches.
  private Set<String> errorCodesAt(Place thrower) {
    var codes = new LinkedHashSet<String>();
    var elements = sandbox.state().elements();
    for (ElementInstance at = elements.get(thrower.key());
        at != null;
        at = elements.get(elements.get(at.processInstanceKey()).callerKey()))
      codes.addAll(
          CaughtCodes.from(at.element(), at.definition().model(), ErrorDefinition.class)
              .examples());
    return codes;
  }

  private void addAdHocSubProcesses() {
    List<Waiting> all = Waiting.elements(sandbox);
    for (Waiting one : all) {
      ElementInstance instance = sandbox.state().elements().get(one.key());
      Place place = instance.place();
      if (!(place.element() instanceof AdHocSubProcess adHoc)
          || adHoc.work() != null
          || !instance.isActive()
          || instance.isInterrupted()) continue;
      if (!admits(Kind.AD_HOC_SUB_PROCESS, place, adHoc)) continue;
      List<Step> steps =
          activitiesOf(place).stream().map(id -> step(Action.ACTIVATE, one, all, id)).toList();
      add(Kind.AD_HOC_SUB_PROCESS, place, adHoc, "", "", JsonObject.empty(), steps);
    }
  }

  private static List<String> activitiesOf(Place adHoc) {
    int inner = ((AdHocSubProcess) adHoc.element()).inner();
    ProcessModel model = adHoc.definition().model();
    return model.elements().stream()
        .filter(one -> one.node().scope() == inner && one.node().incoming().isEmpty())
        .filter(
            one ->
                !(one instanceof BoundaryEvent)
                    && !(one instanceof EventSubProcess)
                    && !model.isCompensationHandler(one.index()))
        .map(Element::id)
        .toList();
  }

  private void addMessages() {
    var oldestKeys = new HashMap<String, String>();
    var seen = new HashSet<List<String>>();
    for (ProcessSubscription subscription : sandbox.messageSubscriptions()) {
      String name = subscription.start().messageName();
      String key = subscription.start().correlationKey();
      if (!seen.add(List.of(name, key))) continue;
      // Without a key, the step still fits after the variables have changed.
      boolean isOldest = oldestKeys.putIfAbsent(name, key) == null;
      addEvent(
          Kind.MESSAGE,
          subscription,
          name,
          new Step(Action.PUBLISH, name, 1, isOldest ? null : key, JsonObject.empty()));
    }
  }

  private void addSignals() {
    var seen = new HashSet<String>();
    for (SignalSubscription subscription : sandbox.signalSubscriptions()) {
      String name = subscription.start().signalName();
      if (seen.add(name))
        addEvent(
            Kind.SIGNAL,
            subscription,
            name,
            new Step(Action.BROADCAST, name, 1, null, JsonObject.empty()));
    }
  }

  private void addTimers() {
    List<Waiting> all = Waiting.timers(sandbox);
    for (Waiting one : all) {
      Timer timer = sandbox.state().timers().get(one.key());
      if (!admits(Kind.TIMER, timer.place(), eventOf(timer))) continue;
      String dueDate = Instant.ofEpochMilli(timer.start().dueAtMs()).toString();
      add(
          Kind.TIMER,
          timer.place(),
          eventOf(timer),
          dueDate,
          "",
          JsonObject.empty(),
          List.of(step(Action.FIRE, one, all, null)));
    }
  }

  private void addEvent(Kind kind, Subscription<?> subscription, String name, Step step) {
    Element event = eventOf(subscription);
    if (admits(kind, subscription.place(), event))
      add(kind, subscription.place(), event, name, "", JsonObject.empty(), List.of(step));
  }

  private static Element eventOf(Subscription<?> subscription) {
    return subscription.place().definition().model().element(subscription.event());
  }

  /// Counts something that waits, and returns whether the list has room for it.
  private boolean admits(Kind kind, Place place, Element element) {
    var source = new Source(kind, place.definition().bpmnProcessId(), element.id());
    return counts.merge(source, 1, Integer::sum) <= MAX_PER_ELEMENT && listed.size() < MAX_LISTED;
  }

  private void add(
      Kind kind,
      Place place,
      Element element,
      String detail,
      String formId,
      JsonObject variables,
      List<Step> steps) {
    add(kind, place, element, detail, formId, variables, steps, null);
  }

  private void add(
      Kind kind,
      Place place,
      Element element,
      String detail,
      String formId,
      JsonObject variables,
      List<Step> steps,
      @Nullable Cause cause) {
    String owner = place.definition().bpmnProcessId();
    listed.add(
        new Wait(
            kind,
            owner,
            element.id(),
            names.label(owner, element.id()),
            detail,
            formId,
            variables,
            steps,
            cause));
  }

  private JsonObject variablesOf(Place place) {
    JsonObject variables = sandbox.variables(place.key());
    room.take(Footprint.of(variables));
    return variables;
  }

  /// Elements of other processes are named with their process.
  private Step step(Action action, Waiting wanted, List<Waiting> all, @Nullable String argument) {
    String qualified = wanted.names().getFirst();
    String name = qualified.equals(processId + "/" + wanted.name()) ? wanted.name() : qualified;
    return new Step(action, name, wanted.indexAmong(all, name), argument, JsonObject.empty());
  }
}
