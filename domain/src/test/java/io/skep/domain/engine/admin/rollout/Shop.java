package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.StaticText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An application on [Releases], and the versions that its root instances use.
///
/// `order` calls `pay`, waits for a job, and then uses the decision `rate` and the form `ask`.
/// `pay` uses `rate`. `report` is deployed alone: it uses `rate`, waits for a job, and calls `pay`.
final class Shop {
  final Releases cluster;

  /// In the order in which they happened.
  final List<Use> uses = new ArrayList<>();

  private final Map<Long, Long> roots = new HashMap<>();

  /// @param id of the process, the decision requirements or the form
  record Use(long rootKey, String id, int version, long deploymentKey) {}

  Shop(int partitionCount) {
    cluster = new Releases(partitionCount);
    for (int id = 1; id <= partitionCount; id++) {
      EngineFixture partition = cluster.partitions.get(id);
      partition.onStep(step -> note(step, partition.state()));
    }
    cluster.deploy(
        ModelBuilder.process("report")
            .start("start")
            .decision("decide", "rate", Binding.LATEST, "rate")
            .task("hold")
            .call("call", "pay"));
  }

  /// Each call gives a file with other bytes, as do the next three.
  Resource order() {
    var form = new Assignment.Form(StaticText.string("ask"), Binding.LATEST);
    return cluster.file(
        ModelBuilder.process("order")
            .start("start")
            .call("call", "pay")
            .task("hold")
            .decision("decide", "rate", Binding.LATEST, "rate")
            .userTask("person", new Assignment(null, null, null, null, null, null, form)));
  }

  Resource pay() {
    return cluster.file(
        ModelBuilder.process("pay")
            .start("start")
            .decision("decide", "rate", Binding.LATEST, "rate"));
  }

  Resource rules() {
    return cluster.first().file("rules.dmn", FakeDecisions.decisions("rules", "rate"));
  }

  Resource form() {
    return cluster.first().file("ask.form", new Document(ResourceKind.FORM, "ask", ""));
  }

  /// A new edition of all four files.
  List<Resource> files() {
    return List.of(order(), pay(), rules(), form());
  }

  static DeployResources plain(List<Resource> files) {
    return new DeployResources(files, TENANT).withNotices();
  }

  static RollOutRelease rollOut(long key, int share) {
    return new RollOutRelease(key, share, "", true, null, true);
  }

  Answer.ResourcesDeployed send(DeployResources command) {
    Answer answer = cluster.send(command);
    return assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString);
  }

  Answer.ResourcesDeployed deploy(List<Resource> files) {
    return send(plain(files));
  }

  /// Returns the key of the release.
  long stage(List<Resource> files) {
    return send(plain(files).asRelease()).notices().getFirst().deploymentKey();
  }

  DeploymentStatus status(long key) {
    return DeploymentStatus.of(key, cluster.first().state()).getFirst();
  }

  /// Starts an instance that runs up to its job, and returns its key.
  long start(int partitionId, String processId, String businessId) {
    var command =
        createCommand(processId, "{\"x\":1}")
            .with(List.of(), InstanceDetails.NONE.with(businessId));
    Answer answer = cluster.partitions.get(partitionId).process(command).answer();
    return assertInstanceOf(Answer.InstanceCreated.class, answer, answer::toString)
        .processInstanceKey();
  }

  /// Completes all jobs of a partition.
  void work(int partitionId) {
    EngineFixture partition = cluster.partitions.get(partitionId);
    for (var job : partition.activate("hold", 1_000)) partition.complete(job, "{}");
  }

  /// Runs an instance on partition 1 to its end or its user task, and returns [#usedBy].
  String run(String processId) {
    long key = start(1, processId, "");
    work(1);
    return usedBy(key);
  }

  /// The versions that a root instance has used, such as `order 2, pay 2`.
  String usedBy(long rootKey) {
    return String.join(
        ", ",
        uses.stream()
            .filter(each -> each.rootKey == rootKey)
            .map(each -> each.id + " " + each.version)
            .distinct()
            .toList());
  }

  private void note(EngineFixture.Step step, State state) {
    long root = 0;
    for (Event event : step.events()) {
      if (event instanceof ElementEvent.ElementActivating each) {
        Place place = each.place();
        // The instance that was active last has called `pay`, which no test starts itself.
        boolean isCalled = place.definition().bpmnProcessId().equals("pay");
        roots.putIfAbsent(place.processInstanceKey(), isCalled ? root : place.processInstanceKey());
        root = roots.get(place.processInstanceKey());
        ProcessDefinition process = place.definition();
        if (place.scopeKey() == 0)
          uses.add(
              new Use(root, process.bpmnProcessId(), process.version(), process.deploymentKey()));
        else if (place.element().id().equals("person")) noteForm(root, place.key(), state);
      } else if (event instanceof DecisionEvaluated(var result, _, Place place)) {
        note(roots.get(place.processInstanceKey()), result.requirements());
      }
    }
  }

  private void noteForm(long root, long elementKey, State state) {
    long task = state.elements().get(elementKey).part(PartKind.USER_TASK);
    if (task != 0)
      note(root, state.resources().get(state.userTasks().get(task).details().formKey()));
  }

  private void note(long root, DeployedResource file) {
    uses.add(new Use(root, file.id(), file.version(), file.deploymentKey()));
  }
}
