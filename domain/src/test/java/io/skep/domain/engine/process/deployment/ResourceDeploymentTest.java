package io.skep.domain.engine.process.deployment;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.FakeDecisions.decisions;
import static io.skep.domain.engine.FakeDecisions.tagged;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader.Document;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Decisions, forms and other files.
class ResourceDeploymentTest {
  private final EngineFixture partition = new EngineFixture();

  private static Document form(String id, String tag) {
    return new Document(ResourceKind.FORM, id, tag);
  }

  private static ProcessModel process(String id, String tag) {
    return ModelBuilder.process(id).versionTag(tag).start("start").end("end").build();
  }

  private DeployedResource deploy(Resource file) {
    return deployAll(file).resources().getFirst();
  }

  private Answer.ResourcesDeployed deployAll(Resource... files) {
    return assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(files));
  }

  private Answer delete(long key) {
    return partition.process(new DeleteResource(key)).answer();
  }

  private ResourceTable resources() {
    return partition.state().resources();
  }

  @Test
  void shouldCountVersionsOfEachKindAndId() {
    // when
    DeployedResource first = deploy(partition.file("a.form", form("a", "")));
    DeployedResource second = deploy(partition.file("a.form", form("a", "")));
    DeployedResource other = deploy(partition.file("b.form", form("b", "")));
    DeployedResource file = deploy(partition.file("a", new Document(ResourceKind.FILE, "a", "")));

    // then
    assertEquals(
        List.of(1, 2, 1, 1),
        List.of(first.version(), second.version(), other.version(), file.version()));
    assertNotEquals(first.key(), second.key());
    assertEquals(
        second.key(), resources().latest(ResourceKind.FORM, "a", EngineFixture.TENANT).key());
  }

  @Test
  void shouldKeepTheVersionOfUnchangedContent() {
    // given
    Resource file = partition.file("rules.dmn", decisions("rules", "one", "two"));
    var first = deployAll(file);

    // when
    var again = deployAll(file);

    // then
    assertNotEquals(first.deploymentKey(), again.deploymentKey());
    DeployedResource found = again.resources().getFirst();
    assertTrue(found.duplicate());
    assertEquals(first.resources().getFirst().key(), found.key());
    assertEquals(first.resources().getFirst().decisions(), found.decisions());
    assertEquals(first.deploymentKey(), found.deploymentKey());
  }

  @Test
  void shouldMakeANewVersionOfAllDecisionsOfAChangedFile() {
    // given
    deploy(partition.file("rules.dmn", decisions("rules", "one")));

    // when
    var changed = deploy(partition.file("rules.dmn", decisions("rules", "one", "two")));

    // then
    assertEquals(2, changed.version());
    assertEquals(
        List.of(2, 1), changed.decisions().stream().map(DeployedDecision::version).toList());
    assertEquals(2, resources().latestDecision("one", EngineFixture.TENANT).decision().version());
  }

  @Test
  void shouldMakeANewVersionOfAllKindsThatAreDeployedTogetherIfOneHasChanged() {
    // given
    Resource process = partition.file("p.bpmn", process("p", ""));
    Resource form = partition.file("a.form", form("a", ""));
    deployAll(process, form);

    // when
    var changed = deployAll(partition.file("p.bpmn", process("p", "")), form);
    var unchanged = deployAll(form);

    // then
    assertEquals(2, changed.processes().getFirst().version());
    assertEquals(2, changed.resources().getFirst().version());
    assertEquals(2, unchanged.resources().getFirst().version());
  }

  @Test
  void shouldReportAllFaultsAtOnceAndDeployNothing() {
    // when
    Answer answer =
        partition.deploy(
            partition.file("good.form", form("a", "")),
            FakeResources.unreadable("bad.bpmn"),
            partition.file("same.form", form("a", "")),
            partition.file("one.dmn", decisions("x", "d")),
            partition.file("two.dmn", decisions("y", "d")));

    // then
    assertRejected(Reason.INVALID_ARGUMENT, answer);
    String message = ((Rejection) answer).message();
    assertTrue(message.contains("'bad.bpmn': no model"), message);
    assertTrue(
        message.contains("Duplicated form id in resources 'good.form' and 'same.form': 'a'"),
        message);
    assertTrue(
        message.contains("Duplicated decision id in resources 'one.dmn' and 'two.dmn': 'd'"),
        message);
    assertNull(resources().latest(ResourceKind.FORM, "a", EngineFixture.TENANT));
    assertEquals(0, resources().size());
  }

  @Test
  void shouldUncoverTheVersionBeforeWhenTheLatestIsDeleted() {
    // given
    DeployedResource first = deploy(partition.file("rules.dmn", decisions("rules", "one")));
    Resource file = partition.file("rules.dmn", decisions("rules", "one"));
    DeployedResource second = deploy(file);

    // when
    assertInstanceOf(Answer.Done.class, delete(second.key()));

    // then
    assertEquals(
        first.key(),
        resources()
            .latest(ResourceKind.DECISION_REQUIREMENTS, "rules", EngineFixture.TENANT)
            .key());
    assertEquals(1, resources().latestDecision("one", EngineFixture.TENANT).decision().version());
    assertRejected(Reason.NOT_FOUND, delete(second.key()));

    // when
    DeployedResource again = deploy(file);

    // then
    assertEquals(3, again.version(), "versions are not used again");
    assertEquals(3, again.decisions().getFirst().version());
  }

  @Test
  void shouldLeaveNothingOfWhatIsDeleted() {
    // given
    DeployedResource rules = deploy(partition.file("rules.dmn", decisions("rules", "one")));
    DeployedResource form = deploy(partition.file("a.form", form("a", "")));

    // when
    delete(rules.key());
    delete(form.key());

    // then
    assertEquals(0, resources().size());
    assertNull(resources().latestDecision("one", EngineFixture.TENANT));
    assertNull(resources().decision(rules.decisions().getFirst().key()));
    assertNull(resources().latest(ResourceKind.FORM, "a", EngineFixture.TENANT));
  }

  @Test
  void shouldFindWhatAnElementRefersTo() {
    // given
    var together =
        deployAll(
            partition.file("p.bpmn", process("p", "")),
            partition.file("a.form", form("a", "v1")),
            partition.file("d.dmn", tagged("rules", "v1", "d")));
    DeployedResource tagged = deploy(partition.file("a.form", form("a", "v1")));
    DeployedResource latest = deploy(partition.file("a.form", form("a", "")));
    deploy(partition.file("d.dmn", decisions("rules", "d")));
    partition.restart();
    ProcessDefinition caller = partition.state().processes().latest("p", EngineFixture.TENANT);

    // when / then
    assertEquals(latest.key(), formOf(Binding.LATEST, caller));
    assertEquals(together.resources().getFirst().key(), formOf(Binding.DEPLOYMENT, caller));
    assertEquals(tagged.key(), formOf(Binding.taggedWith("v1"), caller));
    assertNull(resources().bound(ResourceKind.FORM, "a", Binding.taggedWith("v2"), caller));
    assertEquals(2, decisionOf(Binding.LATEST, caller));
    assertEquals(1, decisionOf(Binding.DEPLOYMENT, caller));
    assertEquals(1, decisionOf(Binding.taggedWith("v1"), caller));
  }

  private long formOf(Binding binding, ProcessDefinition caller) {
    return resources().bound(ResourceKind.FORM, "a", binding, caller).key();
  }

  private int decisionOf(Binding binding, ProcessDefinition caller) {
    return resources().boundDecision("d", binding, caller).decision().version();
  }

  @Test
  void shouldFindTheProcessThatAnElementRefersTo() {
    // given
    deployAll(
        partition.file("p.bpmn", process("p", "")), partition.file("c.bpmn", process("c", "v1")));
    deployAll(partition.file("c.bpmn", process("c", "v1")));
    deployAll(partition.file("c.bpmn", process("c", "")));
    partition.restart();
    ProcessTable processes = partition.state().processes();
    ProcessDefinition caller = processes.latest("p", EngineFixture.TENANT);

    // when / then
    assertEquals(3, processes.bound("c", Binding.LATEST, caller).version());
    assertEquals(1, processes.bound("c", Binding.DEPLOYMENT, caller).version());
    assertEquals(2, processes.bound("c", Binding.taggedWith("v1"), caller).version());
    assertNull(processes.bound("c", Binding.taggedWith("v2"), caller));
  }
}
