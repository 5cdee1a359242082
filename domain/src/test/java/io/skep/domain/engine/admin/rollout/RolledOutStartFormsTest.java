package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.admin.rollout.Releases.ID;
import static io.skep.domain.engine.admin.rollout.Releases.order;
import static io.skep.domain.engine.admin.rollout.Releases.rollBack;
import static io.skep.domain.engine.admin.rollout.Releases.rollOut;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.StartForms;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader.Document;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A rollout's condition needs one start form for both versions.
class RolledOutStartFormsTest {
  private final Releases cluster = new Releases(1);
  private final EngineFixture partition = cluster.first();
  private int files;

  private Resource process(String id, String formId) {
    ProcessModel model = ModelBuilder.process(id).start("start").build();
    return partition.fileWith(id + ".bpmn", "form %s %d".formatted(formId, files++), model);
  }

  private Resource form(String id) {
    return partition.file(id + ".form", new Document(ResourceKind.FORM, id, ""));
  }

  private static RollOutVersion withCondition(int share) {
    return new RollOutVersion(TENANT, ID, 0, 0, share, "=variable big", false, null, true);
  }

  private List<String> warnings() {
    return ReleaseStatus.of(ID, TENANT, partition.state()).getFirst().warnings();
  }

  private void assertRefused(Command command) {
    String message = assertInstanceOf(Rejection.class, cluster.send(command)).message();
    assertTrue(message.contains("have different start forms"), message);
  }

  @Test
  void shouldAcceptAConditionIfTheFormIsDeployedAgainUnchanged() {
    Resource form = form("ask");
    cluster.deploy(process(ID, "ask"), form);
    cluster.stage(process(ID, "ask"), form);

    cluster.change(withCondition(100));

    assertEquals(List.of(), warnings());
  }

  @Test
  void shouldRefuseAConditionIfTheFormHasChanged() {
    cluster.deploy(process(ID, "ask"), form("ask"));
    cluster.stage(process(ID, "ask"), form("ask"));

    assertRefused(withCondition(100));
    cluster.change(rollOut(100));
    assertRefused(withCondition(100));
  }

  @Test
  void shouldRefuseAConditionIfOnlyOneVersionHasAForm() {
    cluster.deploy(order());
    cluster.stage(process(ID, "ask"), form("ask"));

    assertRefused(withCondition(100));
  }

  @Test
  void shouldLowerAndEndAnEarlierRolloutWithSuchACondition() {
    partition.follow(17);
    cluster.deploy(process(ID, "ask"), form("ask"));
    cluster.stage(process(ID, "ask"), form("ask"));
    cluster.change(withCondition(5_000));
    partition.follow(18);

    cluster.change(rollOut(200));
    cluster.change(withCondition(100));

    assertTrue(warnings().getFirst().contains("different start forms"), warnings()::toString);
    cluster.change(rollBack(0));
  }

  @Test
  void shouldWarnIfTheFormOfTheCandidateIsNotDeployed() {
    cluster.deploy(order());
    cluster.stage(process(ID, "ask"));
    cluster.change(rollOut(100));

    assertTrue(
        warnings().getFirst().startsWith("The start form 'ask' of version 2 is not deployed"));
  }

  @Test
  void shouldRefuseAReleaseThatChangesTheStartFormOfAnotherProcess() {
    Resource other = process("other", "ask");
    Resource changed = form("ask");
    cluster.deploy(process(ID, "ask"), other, form("ask"));
    long partial = cluster.stage(process(ID, "ask"), changed).deploymentKey();

    Answer answer = cluster.send(new RollOutRelease(partial, 100, "", true, null, true));

    String message = assertInstanceOf(Rejection.class, answer).message();
    assertTrue(message.contains("Stage the release again with process 'other'"), message);
    long whole = cluster.stage(process(ID, "ask"), other, changed).deploymentKey();
    assertRefused(new RollOutRelease(whole, 100, "=variable big", false, null, true));
    cluster.change(new RollOutRelease(whole, 100, "", true, null, true));
  }

  @Test
  void shouldFindTheVersionsThatShowAForm() {
    cluster.deploy(process(ID, "old"), form("ask"));
    cluster.deploy(process("other", "ask"));
    cluster.stage(process(ID, "ask"));
    DeployedResource form = partition.state().resources().latest(ResourceKind.FORM, "ask", TENANT);

    assertTrue(StartForms.links("other", form, partition.state()));
    assertFalse(StartForms.links(ID, form, partition.state()));
    cluster.change(rollOut(100));
    assertTrue(StartForms.links(ID, form, partition.state()));
  }
}
