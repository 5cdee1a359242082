package io.skep.simulation;

import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.simulation.Clients.TENANT;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.OpenProfile;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Simulated operators, who repair, suspend, modify and migrate instances, and do what drawn
/// processes wait for. What they see may be past when their commands arrive.
final class Operators {
  private static final String CORRELATION_KEY = "p";

  /// All that the expressions and the decision of drawn processes need.
  static final JsonObject REPAIR =
      json("{\"ok\":true,\"x\":1,\"%s\":\"%s\"}".formatted(OpenProfile.KEY, CORRELATION_KEY));

  private final Cluster cluster;
  private final Clients clients;
  private final Living living;

  Operators(Cluster cluster, Clients clients) {
    this.cluster = cluster;
    this.clients = clients;
    this.living = cluster.history().living();
  }

  /// Repairs one random incident.
  void repair(SplittableRandom random) {
    List<IncidentCreated> incidents = living.incidents();
    if (!incidents.isEmpty()) repair(one(incidents, random), random);
  }

  private void repair(IncidentCreated incident, SplittableRandom random) {
    var commands = new ArrayList<Command>();
    if (isDrawn(incident.place()))
      commands.add(new SetVariables(incident.place().processInstanceKey(), REPAIR, false));
    if (incident.jobKey() != 0) commands.add(new UpdateJobRetries(incident.jobKey(), 2));
    commands.add(new ResolveIncident(incident.key()));
    clients.sendInTurn(random, commands);
  }

  /// Does what drawn processes wait for, and something that may happen beside.
  String attend(SplittableRandom random) {
    attendAll(random);
    String name = random.nextInt(4) == 0 ? OpenProfile.STARTING : one(OpenProfile.BESIDES, random);
    send(random.nextBoolean() ? message(name, random.nextInt(3_000)) : signal(name), random);
    List<Place> drawn = drawn();
    if (!drawn.isEmpty()) stir(one(drawn, random), random);
    return "attend to drawn processes, and tell of '%s'".formatted(name);
  }

  private void attendAll(SplittableRandom random) {
    for (long task : living.userTasks())
      send(new CompleteUserTask(task, JsonObject.empty(), ""), random);
    if (drawn().isEmpty()) return;
    String name = one(OpenProfile.AWAITED, random);
    send(message(name, 0), random);
    send(signal(name), random);
  }

  /// Changes what conditions look at, and begins an activity in each ad-hoc sub-process.
  private void stir(Place instance, SplittableRandom random) {
    send(
        new SetVariables(instance.key(), json("{\"u\":" + random.nextInt(2) + "}"), false), random);
    for (Place place : living.within(instance)) {
      if (place.element().type() != ElementType.AD_HOC_SUB_PROCESS) continue;
      List<String> ids =
          ids(place.definition()).stream()
              .filter(id -> id.startsWith(ModelGenerator.ACTIVITY))
              .toList();
      var activity = new Activity(one(ids, random), JsonObject.empty());
      send(new ActivateActivities(place.key(), List.of(activity), false), random);
    }
  }

  private static Command message(String name, long timeToLiveMs) {
    return new PublishMessage(name, CORRELATION_KEY, timeToLiveMs, "", JsonObject.empty(), TENANT);
  }

  private static Command signal(String name) {
    return new BroadcastSignal(name, JsonObject.empty(), TENANT);
  }

  /// Deletes some instances that have ended from the history.
  String delete(SplittableRandom random) {
    int partitionId = 1 + random.nextInt(cluster.partitionCount());
    List<BatchItem> items =
        cluster.historyModel().ended(partitionId).stream()
            .filter(_ -> random.nextBoolean())
            .map(key -> new BatchItem(key, key))
            .toList();
    if (items.isEmpty()) return "nothing to delete";
    send(
        new CreateBatch(partitionId, 0, BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE), items),
        random);
    return "delete %d instances of partition %d".formatted(items.size(), partitionId);
  }

  String suspend(SplittableRandom random) {
    List<Place> instances = living.processInstances();
    if (instances.isEmpty()) return "nothing to suspend";
    long key = one(instances, random).key();
    send(new SuspendProcessInstance(key), random);
    int ms = random.nextInt(5_000);
    cluster.timeline().in(ms, () -> send(new ResumeProcessInstance(key), random));
    return "suspend instance %d for %d ms".formatted(key, ms);
  }

  /// Changes retry policies, back-offs and timers.
  String changeWaiting(SplittableRandom random) {
    Command change = cluster.history().waits().change(random);
    send(change, random);
    if (change instanceof PauseStartTimers)
      cluster.timeline().in(random.nextInt(6_000), () -> send(Waits.resumption(random), random));
    return change.toString();
  }

  /// Of drawn processes only: the others have to end by themselves.
  String modify(SplittableRandom random) {
    List<Place> drawn = drawn();
    if (drawn.isEmpty()) return "nothing to modify";
    Place instance = one(drawn, random);
    var activations = new ArrayList<Activation>();
    for (int i = random.nextInt(3); i > 0; i--)
      activations.add(new Activation(one(ids(instance.definition()), random), -1, List.of()));
    List<Place> within = living.within(instance);
    List<Long> terminations =
        within.isEmpty() || random.nextBoolean() ? List.of() : List.of(one(within, random).key());
    var command = new ModifyProcessInstance(instance.key(), activations, terminations);
    send(command, random);
    return command.toString();
  }

  /// To another version of its process, element by element.
  String migrate(SplittableRandom random) {
    List<Place> instances =
        living.processInstances().stream()
            .filter(each -> !living.versionsBeside(each.definition()).isEmpty())
            .toList();
    if (instances.isEmpty()) return "nothing to migrate";
    Place instance = one(instances, random);
    ProcessDefinition target = one(living.versionsBeside(instance.definition()), random);
    var mappings = ids(target).stream().map(id -> new Mapping(id, id)).toList();
    send(new MigrateProcessInstance(instance.key(), target.key(), mappings), random);
    return "migrate instance %d to version %d".formatted(instance.key(), target.version());
  }

  /// Unblocks every instance that still waits for an operator or a client.
  void release(SplittableRandom random) {
    for (long key : living.suspended()) send(new ResumeProcessInstance(key), random);
    if (cluster.history().waits().areStartsPaused()) send(Waits.resumption(random), random);
    for (IncidentCreated incident : living.incidents()) repair(incident, random);
    attendAll(random);
    if (living.processInstances().size() > drawn().size()) clients.release(random);
  }

  void cancelDrawn(SplittableRandom random) {
    for (Place instance : drawn()) send(new CancelProcessInstance(instance.key()), random);
  }

  private List<Place> drawn() {
    return living.processInstances().stream().filter(Operators::isDrawn).toList();
  }

  private static boolean isDrawn(Place place) {
    return Models.isGenerated(place.definition().bpmnProcessId());
  }

  /// Of all elements but the process itself.
  private static List<String> ids(ProcessDefinition definition) {
    return definition.model().elements().stream().skip(1).map(Element::id).distinct().toList();
  }

  private void send(Command command, SplittableRandom random) {
    clients.sendInTurn(random, List.of(command));
  }

  private static <T> T one(List<T> of, SplittableRandom random) {
    return of.get(random.nextInt(of.size()));
  }
}
