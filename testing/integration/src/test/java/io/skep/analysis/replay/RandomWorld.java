package io.skep.analysis.replay;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Workers, users, operators and the passing of time, drawn from a seed. It acts on whatever the
/// instances of an engine wait for. Its choices do not depend on keys or on the absolute time.
final class RandomWorld {
  /// One in so many inputs arrives in the same millisecond as the previous one.
  private static final int SIMULTANEOUS = Integer.getInteger("simultaneous", 10);

  private final Sandbox engine;
  private final Consumer<Command> commands;
  private final SplittableRandom random;
  private boolean intervenes;
  private boolean pauses;
  private final Set<ProcessName> paused = new LinkedHashSet<>();

  /// @param commands runs a command in the engine
  RandomWorld(Sandbox engine, Consumer<Command> commands, SplittableRandom random) {
    this.engine = engine;
    this.commands = commands;
    this.random = random;
  }

  /// Adds what a scenario cannot express: buffered messages, suspensions, changes of timers and
  /// tasks, and backoffs.
  RandomWorld withInterventions() {
    intervenes = true;
    return this;
  }

  /// Adds pauses of processes.
  RandomWorld withPauses() {
    pauses = true;
    return this;
  }

  /// Acts until no instance is left. It cancels those that have not ended after so many steps.
  void run(int steps) {
    // Not polling: it pauses processes, and waits for nothing.
    for (int i = 0; !engine.elements().isEmpty(); i++) {
      if (i > steps + 10_000) throw new AssertionError("The instances do not end");
      if (random.nextInt(SIMULTANEOUS) > 0) pass(random.nextInt(1, 2_000));
      if (pauses && (i >= steps || random.nextInt(6) == 0)) resume();
      if (engine.elements().isEmpty()) break;
      if (pauses && i < steps && random.nextInt(4) == 0) pause(oneOf(engine.elements()));
      List<Runnable> actions = i < steps ? actions() : endings();
      if (!actions.isEmpty()) oneOf(actions).run();
    }
    resume();
  }

  private void pause(ElementInstance element) {
    var process = new ProcessName(TENANT, element.definition().bpmnProcessId());
    if (paused.add(process)) send(new SetProcessPaused(process, true));
  }

  private void resume() {
    paused.forEach(process -> send(new SetProcessPaused(process, false)));
    paused.clear();
  }

  private List<Runnable> actions() {
    var actions = new ArrayList<Runnable>(work());
    for (var task : engine.userTasks())
      actions.add(
          () ->
              send(
                  random.nextInt(4) == 0
                      ? new AssignUserTask(task.key(), "bob", true, "")
                      : new CompleteUserTask(task.key(), variables(), "")));
    for (var each : engine.messageSubscriptions()) {
      var start = each.start();
      actions.add(
          () ->
              send(
                  new PublishMessage(
                      start.messageName(), start.correlationKey(), 0, "", variables(), TENANT)));
    }
    for (var each : engine.signalSubscriptions())
      actions.add(() -> send(new BroadcastSignal(each.start().signalName(), variables(), TENANT)));
    if (!engine.timers().isEmpty()) actions.add(this::fireNextTimers);
    List<ElementInstance> elements = engine.elements();
    for (ElementInstance each : elements)
      if (each.element() instanceof AdHocSubProcess && random.nextInt(3) == 0)
        actions.add(() -> send(new ActivateActivities(each.key(), activitiesOf(each), false)));
    if (actions.isEmpty() || random.nextInt(8) == 0)
      actions.add(
          () -> send(new SetVariables(oneOf(elements).key(), variables(), random.nextBoolean())));
    if (intervenes && random.nextInt(3) == 0) actions.add(() -> intervene(oneOf(elements)));
    for (ElementInstance each : elements)
      if (each.isSuspended())
        actions.add(() -> send(new SuspensionCommand.ResumeProcessInstance(each.key())));
    return actions;
  }

  private void intervene(ElementInstance element) {
    int dice = random.nextInt(6);
    if (dice == 0) send(new SuspensionCommand.SuspendProcessInstance(element.processInstanceKey()));
    if (dice == 1 && !engine.timers().isEmpty())
      send(
          new TimerCommand.RescheduleTimer(
              oneOf(engine.timers()).key(), TimerChange.by(random.nextInt(-5_000, 5_000))));
    if (dice == 2 && !engine.timers().isEmpty())
      send(new TimerCommand.FireTimer(oneOf(engine.timers()).key()));
    if (dice == 3 && !engine.userTasks().isEmpty())
      send(
          new UserTaskCommand.UpdateUserTask(
              oneOf(engine.userTasks()).key(), json("{\"priority\":7}"), ""));
    if (dice == 4 && !engine.jobs().isEmpty()) {
      long key = oneOf(engine.jobs()).key();
      send(new FailJob(key, 2, 500, "later", variables()));
      pass(500);
      send(new TriggerDue());
    }
    if (dice == 5 && !engine.messageSubscriptions().isEmpty()) {
      // The second message waits in the buffer.
      var start = oneOf(engine.messageSubscriptions()).start();
      for (int i = 0; i < 2; i++)
        send(
            new PublishMessage(
                start.messageName(), start.correlationKey(), 20_000, "", variables(), TENANT));
    }
  }

  /// Listeners and their incidents can hold up a cancellation.
  private List<Runnable> endings() {
    var actions = new ArrayList<Runnable>(work());
    for (ElementInstance each : engine.elements())
      if (each.aroundKey() == 0 && !each.isTerminating())
        actions.add(() -> send(new CancelProcessInstance(each.key())));
    return actions;
  }

  private List<Runnable> work() {
    var actions = new ArrayList<Runnable>();
    for (Job job : engine.jobs()) if (job.incidentKey() == 0) actions.add(() -> work(job));
    for (Incident incident : engine.incidents()) actions.add(() -> repair(incident));
    return actions;
  }

  private void work(Job job) {
    JobKind kind = job.origin().kind();
    int dice = random.nextInt(20);
    if (dice == 0) {
      send(new FailJob(job.key(), random.nextInt(2), 0, "failed", json("{}")));
    } else if (dice == 1 && kind == JobKind.BPMN_ELEMENT) {
      send(new ThrowError(job.key(), ModelGenerator.ERROR, "thrown", variables()));
    } else if (kind == JobKind.AD_HOC_SUB_PROCESS) {
      boolean isDone = random.nextBoolean();
      ElementInstance adHoc = engine.state().elements().get(job.elementInstanceKey());
      var result =
          new JobResult(isDone ? List.of() : activitiesOf(adHoc), isDone, random.nextBoolean());
      send(new CompleteJob(job.key(), variables(), result));
    } else {
      send(new CompleteJob(job.key(), kind.isTaskListener() ? json("{}") : variables()));
    }
  }

  private void repair(Incident incident) {
    long key = incident.key();
    long jobKey = incident.created().jobKey();
    if (jobKey != 0) send(new UpdateJobRetries(jobKey, 1));
    else if (random.nextInt(5) > 0)
      send(new SetVariables(incident.place().processInstanceKey(), json("{\"ok\":true}"), false));
    pass(random.nextInt(2));
    send(new ResolveIncident(key));
  }

  /// A broker fires timers a little late.
  private void fireNextTimers() {
    long dueAtMs =
        engine.timers().stream().mapToLong(timer -> timer.start().dueAtMs()).min().orElseThrow();
    engine.skipTo(dueAtMs + random.nextInt(20));
    send(new TriggerDue());
  }

  private List<Activity> activitiesOf(ElementInstance adHoc) {
    int inner = ((AdHocSubProcess) adHoc.element()).inner();
    List<String> ids =
        adHoc.definition().model().elements().stream()
            .filter(element -> element.node().scope() == inner)
            .map(Element::id)
            .filter(id -> id.startsWith(ModelGenerator.ACTIVITY))
            .toList();
    return List.of(new Activity(oneOf(ids), variables()));
  }

  private JsonObject variables() {
    int value = random.nextInt(6);
    return json(
        switch (random.nextInt(6)) {
          case 0 -> "{}";
          case 1 -> "{\"new%d\":%d}".formatted(random.nextInt(20), value);
          case 2 -> "{\"u\":%d,\"text\":\"%s\"}".formatted(value, "x".repeat(value));
          default -> "{\"last\":%d,\"result\":%<d,\"u\":%<d}".formatted(value);
        });
  }

  private void pass(long ms) {
    engine.skipTo(engine.nowMs() + ms);
  }

  private void send(Command command) {
    commands.accept(command);
  }

  private <T> T oneOf(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }
}
