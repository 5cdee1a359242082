package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.EngineFixture.withLease;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.dryrun.Effect;
import io.skep.domain.engine.operation.dryrun.Effects;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.ResultRequest;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.Activation;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import io.skep.domain.engine.process.queue.QueueCommand.TakeTurns;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.DeleteGlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// Does to a partition whatever clients, time and bugs may do, drawn from a seed.
public final class RandomClient {
  private static final List<String> KEYS = List.of("p", "q", "r");

  private final SplittableRandom random;
  private final Partitions partitions;
  private final EngineFixture partition;
  private final List<String> processes;

  /// Jobs that were ever handed out, also those that are long gone.
  private final List<ActivatedJob> jobs = new ArrayList<>();

  private final List<Long> incidents = new ArrayList<>();
  private boolean changes;

  /// @param partitionId which of them it is about; messages are for whichever has to do with them
  public RandomClient(
      SplittableRandom random, Partitions partitions, int partitionId, List<String> processes) {
    this.random = random;
    this.partitions = partitions;
    this.partition = partitions.get(partitionId);
    this.processes = processes;
  }

  /// From now on it modifies and migrates instances, too.
  public void changesInstances() {
    changes = true;
  }

  /// Holds, pauses or releases a process, or lets it run last.
  void restrain() {
    var name = new ProcessName(TENANT, processes.get(random.nextInt(processes.size())));
    partition.process(
        switch (random.nextInt(5)) {
          case 0 -> new HoldProcesses(List.of());
          case 2 ->
              partition == partitions.get(1)
                  ? new SetProcessPaused(name, random.nextBoolean())
                  : new TriggerDue();
          case 1 -> new TakeTurns(random.nextBoolean(), List.of(name));
          default ->
              new HoldProcesses(List.of(new Hold(name, random.nextInt(12), partition.nowMs())));
        });
  }

  void endRestraints() {
    partition.process(new HoldProcesses(List.of()));
    if (partition != partitions.get(1)) return;
    for (String id : processes)
      partition.process(new SetProcessPaused(new ProcessName(TENANT, id), false));
  }

  /// Tries a change first: that leaves nothing behind, and tells what the change itself then does.
  private void change(Command change) {
    long digest = partition.digest();
    var dryRun = new DryRun(change);
    Answer tried = partition.process(dryRun).answer();
    assertEquals(digest, partition.digest(), "after a dry run");
    long lastKey = partition.state().lastKey();
    EngineFixture.Step step = partition.process(change);
    if (step.fault() != null) throw new AssertionError("fault", step.fault());
    if (step.answer() instanceof Rejection) {
      assertEquals(step.answer(), tried);
      return;
    }
    var told = (Answer.ChangeTried) tried;
    long key = dryRun.processInstanceKey();
    // No event says which jobs are outdated.
    var jobDetails = new HashMap<Long, String>();
    for (Effect effect : told.effects()) jobDetails.put(effect.key(), effect.detail());
    assertEquals(
        Effects.of(
            key,
            step.events(),
            partition.state(),
            lastKey,
            told.isUnfinished(),
            new Sender(),
            jobDetails),
        told);
  }

  public void step() {
    if (random.nextInt(6) == 0) {
      letTimePass();
      return;
    }
    if (changes && random.nextInt(4) == 0) {
      change(new RandomChange(random, partition).of(instance()));
      return;
    }
    Command command = command();
    EngineFixture to =
        command instanceof PublishMessage publish
            ? partitions.ofCorrelationKey(publish.correlationKey())
            : partition;
    EngineFixture.Step step =
        random.nextInt(4) == 0
            ? to.processWithFault(command, random.nextInt(60))
            : to.process(command);
    if (step.answer() instanceof Answer.JobsActivated(var activated, _)) jobs.addAll(activated);
    for (IncidentCreated incident : partition.incidents()) {
      if (!incidents.contains(incident.key())) incidents.add(incident.key());
    }
  }

  private void letTimePass() {
    switch (random.nextInt(3)) {
      case 0 -> partition.pass(Duration.ofMillis(random.nextInt(100_000)));
      // Another leader's clock, perhaps one that is behind.
      case 1 -> partition.setClock(partition.nowMs() + random.nextInt(-5_000, 50_000));
      default -> partition.process(new TriggerDue());
    }
  }

  private Command command() {
    if (partition.engine().hasBacklog() && random.nextBoolean()) return new ContinueFollowUps();
    return switch (random.nextInt(23)) {
      case 22 -> control();
      case 19 -> new EvaluateConditional(variables(), 0, TENANT);
      case 0, 1, 2 -> create();
      case 3, 4 -> activate();
      case 5, 6, 7 -> complete();
      case 8 ->
          new FailJob(
              job(),
              random.nextInt(-1, 3),
              random.nextInt(2) * 10_000L,
              "no",
              variables(),
              Leases.ANY);
      case 9 -> jobCommand();
      case 10 -> new ResolveIncident(incident());
      case 11 -> new SetVariables(element(), variables(), random.nextBoolean());
      case 12 -> new SetVariables(element(), json(OpenProfile.REPAIR), false);
      case 13, 14, 15 -> publish();
      case 16 -> new BroadcastSignal(anyName(), variables(), TENANT);
      case 17 -> begin();
      case 20 -> random.nextBoolean() ? userTask() : choice(job(), random.nextBoolean());
      case 18 ->
          random.nextBoolean()
              ? new SuspendProcessInstance(instance())
              : new ResumeProcessInstance(instance());
      case 21 -> partition == partitions.get(1) ? globalListener() : new TriggerDue();
      default -> random.nextInt(3) == 0 ? new CancelProcessInstance(instance()) : new TriggerDue();
    };
  }

  /// What operators do about waiting: to retries and to timers.
  private Command control() {
    return switch (random.nextInt(6)) {
      case 0 -> new EndBackoff(job());
      case 1 -> partition == partitions.get(1) ? retryPolicy() : new TriggerDue();
      case 2, 3 -> new FireTimer(timer());
      default -> new RescheduleTimer(timer(), TimerChange.by(random.nextInt(-60_000, 60_000)));
    };
  }

  private Command retryPolicy() {
    String type = OpenProfile.JOB_TYPES.get(random.nextInt(OpenProfile.JOB_TYPES.size()));
    String maxTimeouts = List.of("", "1", "2").get(random.nextInt(3));
    RetryPolicy policy = RetryPolicy.parse("PT1S", "2", "PT20S", "0.5", List.of(), maxTimeouts);
    return new SetRetryPolicy(TENANT, type, random.nextInt(4) == 0 ? null : policy);
  }

  private long timer() {
    var keys = new ArrayList<Long>();
    partition.state().startTimers().all().forEach(timer -> keys.add(timer.key()));
    for (long element : partition.state().elements().sortedKeys())
      for (long key : partition.state().elements().get(element).parts(PartKind.TIMER))
        keys.add(key);
    return keys.isEmpty() ? 1 : keys.get(random.nextInt(keys.size()));
  }

  /// Of one id, so that it comes and goes.
  private Command globalListener() {
    if (random.nextInt(3) > 0) return new DeleteGlobalListener("all");
    return new CreateGlobalListener(
        new GlobalListener(
            "all",
            List.of(random.nextBoolean() ? TaskStep.ALL : TaskStep.CANCELING),
            OpenProfile.JOB_TYPES.getFirst(),
            2,
            random.nextBoolean(),
            50,
            ListenerSource.API));
  }

  private Command choice(long job, boolean done) {
    return new CompleteJob(
        job, json("{}"), new JobResult(List.of(), done, random.nextBoolean()), Leases.ANY, "");
  }

  private Command userTask() {
    long key = element();
    List<Long> tasks = userTasks();
    if (!tasks.isEmpty()) key = tasks.get(random.nextInt(tasks.size()));
    return switch (random.nextInt(3)) {
      case 0 -> new AssignUserTask(key, random.nextBoolean() ? "bob" : "", true, "");
      case 1 -> new UpdateUserTask(key, json("{\"priority\":7}"), "");
      default -> new CompleteUserTask(key, variables(), "");
    };
  }

  private List<Long> userTasks() {
    return Arrays.stream(partition.state().elements().sortedKeys())
        .flatMap(
            key -> Arrays.stream(partition.state().elements().get(key).parts(PartKind.USER_TASK)))
        .boxed()
        .toList();
  }

  /// Begins with any activity of an ad-hoc sub-process, if there is one.
  private Command begin() {
    List<ElementInstance> adHoc = adHocSubProcesses();
    if (adHoc.isEmpty()) return new ActivateActivities(element(), List.of(), random.nextBoolean());
    ElementInstance chosen = adHoc.get(random.nextInt(adHoc.size()));
    List<String> ids = activities(chosen);
    var activity = new Activity(ids.get(random.nextInt(ids.size())), variables());
    // What ends may have been awaited at a join.
    return new ActivateActivities(chosen.key(), List.of(activity), false);
  }

  private List<ElementInstance> adHocSubProcesses() {
    return Arrays.stream(partition.state().elements().sortedKeys())
        .mapToObj(partition.state().elements()::get)
        .filter(element -> element.element() instanceof AdHocSubProcess)
        .toList();
  }

  private static List<String> activities(ElementInstance adHoc) {
    int inner = ((AdHocSubProcess) adHoc.element()).inner();
    return adHoc.definition().model().elements().stream()
        .filter(element -> element.node().scope() == inner)
        .map(Element::id)
        .filter(id -> id.startsWith(ModelGenerator.ACTIVITY))
        .toList();
  }

  private PublishMessage publish() {
    String key = random.nextInt(8) == 0 ? "" : KEYS.get(random.nextInt(KEYS.size()));
    long timeToLiveMs = random.nextBoolean() ? 0 : random.nextInt(60_000);
    String id = random.nextInt(4) == 0 ? "id" : "";
    return new PublishMessage(anyName(), key, timeToLiveMs, id, variables(), TENANT);
  }

  private String anyName() {
    return switch (random.nextInt(5)) {
      case 0 -> OpenProfile.STARTING;
      case 1, 2 -> OpenProfile.AWAITED.get(random.nextInt(OpenProfile.AWAITED.size()));
      default -> OpenProfile.BESIDES.get(random.nextInt(OpenProfile.BESIDES.size()));
    };
  }

  private Command create() {
    String process = processes.get(random.nextInt(processes.size()));
    ResultRequest result = random.nextInt(4) == 0 ? new ResultRequest(List.of()) : null;
    var variables = json("{\"u\":1,\"%s\":\"%s\"}".formatted(OpenProfile.KEY, key()));
    return new CreateProcessInstance(process, -1, -1, variables, result, TENANT);
  }

  private String key() {
    return KEYS.get(random.nextInt(KEYS.size()));
  }

  private Command activate() {
    String type = OpenProfile.JOB_TYPES.get(random.nextInt(OpenProfile.JOB_TYPES.size()));
    long timeoutMs = 1 + random.nextInt(60_000);
    List<String> fetch = random.nextBoolean() ? List.of() : List.of("u", "ok");
    int maxBytes = random.nextInt(4) == 0 ? 290 : 1_000_000;
    var poll =
        new ActivateJobs(
            type, "worker", timeoutMs, 1 + random.nextInt(5), fetch, List.of(TENANT), maxBytes);
    return timeoutMs % 4 == 0 ? withLease(poll) : poll;
  }

  /// With the token of an activation that may be over.
  private Command complete() {
    if (jobs.isEmpty()) return new CompleteJob(1, variables());
    ActivatedJob job = jobs.get(random.nextInt(jobs.size()));
    return new CompleteJob(job.key(), variables(), null, job.leaseToken(), "");
  }

  private Command jobCommand() {
    return switch (random.nextInt(5)) {
      case 0 -> new ThrowError(job(), ModelGenerator.ERROR, "text", variables(), Leases.ANY);
      case 4 -> JobChanges.NONE.withPriority(random.nextInt(-1, 3)).of(job(), "");
      case 1 -> new YieldJobs(List.of(activation(), activation()));
      case 2 -> new UpdateJobRetries(job(), random.nextInt(4));
      default -> new UpdateJobTimeout(job(), random.nextInt(60_000));
    };
  }

  private Activation activation() {
    if (jobs.isEmpty()) return new Activation(1, Activation.ANY);
    ActivatedJob job = jobs.get(random.nextInt(jobs.size()));
    return new Activation(job.key(), random.nextInt(4) == 0 ? Activation.ANY : job.deadlineMs());
  }

  private long job() {
    return jobs.isEmpty() ? 1 : jobs.get(random.nextInt(jobs.size())).key();
  }

  private long incident() {
    return incidents.isEmpty() ? 1 : incidents.get(random.nextInt(incidents.size()));
  }

  private long element() {
    long[] keys = partition.state().elements().sortedKeys();
    return keys.length == 0 ? 1 : keys[random.nextInt(keys.length)];
  }

  private long instance() {
    long key = element();
    var element = partition.state().elements().get(key);
    return element == null ? key : element.processInstanceKey();
  }

  private io.skep.domain.json.JsonObject variables() {
    return switch (random.nextInt(3)) {
      case 0 -> json("{}");
      case 1 -> json("{\"u\":%d,\"v\":%d}".formatted(random.nextInt(3), random.nextInt(3)));
      default -> json("{\"w\":\"" + "x".repeat(random.nextInt(40)) + "\"}");
    };
  }

  boolean isDone() {
    return partition.state().elements().size() == 0
        && partition.state().startTimers().all().isEmpty()
        && !partition.engine().hasBacklog();
  }

  /// Does some of all there is to be done.
  void workOff() {
    partition.settle();
    repair();
    for (String type : OpenProfile.JOB_TYPES) {
      for (ActivatedJob job : partition.activateAny(type)) {
        if (job.kind() != JobKind.AD_HOC_SUB_PROCESS) partition.complete(job, "{}");
        else partition.process(choice(job.key(), true));
      }
    }
    partition.settle();
    for (long task : userTasks()) partition.process(new CompleteUserTask(task, json("{}"), ""));
    partition.settle();
    for (ElementInstance adHoc : adHocSubProcesses()) {
      if (!adHoc.isActive() || !adHoc.isEmpty()) continue;
      // Its worker ends it. An activity that ends first would take that job away, round by round.
      if (adHoc.parts(PartKind.JOB).length > 0) continue;
      var activity = new Activity(activities(adHoc).getFirst(), json("{}"));
      partition.process(new ActivateActivities(adHoc.key(), List.of(activity), false));
      partition.settle();
    }
    for (String name : awaitedSignals()) partition.broadcast(name, "{}");
    for (ProcessSubscription awaited : awaitedMessages()) {
      var start = awaited.start();
      partitions.publish(start.messageName(), start.correlationKey(), "{}", Duration.ZERO);
      partitions.settle();
    }
    if (partition.engine().nextDueAtMs() < Long.MAX_VALUE) {
      partition.setClock(Math.max(partition.nowMs(), partition.engine().nextDueAtMs()));
      partition.process(new TriggerDue());
    }
  }

  /// Those without which it would not go on.
  private List<ProcessSubscription> awaitedMessages() {
    var awaited = new ArrayList<ProcessSubscription>();
    for (long key : partition.state().elements().sortedKeys()) {
      var element = partition.state().elements().get(key);
      for (long subscription : element.parts(PartKind.MESSAGE_SUBSCRIPTION)) {
        var found = partition.state().processSubscriptions().get(subscription);
        if (OpenProfile.AWAITED.contains(found.start().messageName())) awaited.add(found);
      }
    }
    return awaited;
  }

  private Set<String> awaitedSignals() {
    var awaited = new TreeSet<String>();
    for (long key : partition.state().elements().sortedKeys()) {
      var element = partition.state().elements().get(key);
      for (long subscription : element.parts(PartKind.SIGNAL_SUBSCRIPTION)) {
        var found = partition.state().signalSubscriptions().get(subscription);
        if (OpenProfile.AWAITED.contains(found.start().signalName()))
          awaited.add(found.start().signalName());
      }
    }
    return awaited;
  }

  void resumeAll() {
    for (long key : partition.state().elements().sortedKeys()) {
      ElementInstance instance = partition.state().elements().get(key);
      if (instance != null && instance.isSuspended())
        partition.process(new ResumeProcessInstance(key));
      partition.settle();
    }
  }

  private void repair() {
    for (IncidentCreated incident : partition.incidents()) {
      partition.setVariables(incident.place().processInstanceKey(), OpenProfile.REPAIR);
      // An instance that an event has started may have no key.
      partition.setVariables(incident.place().processInstanceKey(), "{\"k\":\"p\"}");
      if (incident.jobKey() != 0) partition.process(new UpdateJobRetries(incident.jobKey(), 1));
      partition.resolve(incident.key());
      partition.settle();
    }
  }

  void cancelAll() {
    for (long key : partition.state().elements().sortedKeys()) partition.cancel(key);
    partition.settle();
    // Some want to say something before a task ends.
    for (int round = 0; round < 5; round++) {
      repair();
      for (String type : OpenProfile.JOB_TYPES)
        partition.activateAny(type).forEach(job -> partition.complete(job, "{}"));
      partition.settle();
    }
  }

  List<String> waiting() {
    var waiting = new ArrayList<String>();
    for (long key : partition.state().elements().sortedKeys()) {
      var element = partition.state().elements().get(key);
      waiting.add(element.element().id() + " " + element.state());
    }
    return waiting;
  }
}
