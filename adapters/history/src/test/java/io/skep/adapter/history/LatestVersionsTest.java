package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.FakeDecisions.decisions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackToVersion;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `isLatestVersion` and `isWithheld` follow staging, promotions and rollbacks.
class LatestVersionsTest {
  private static final List<String> ALL_KINDS = List.of("DECISIONS", "FORM", "OTHER", "PROCESS");

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory);
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /// Deploys new versions of these processes, and of a decision, a form and another file.
  private void deploy(boolean isStaged, String tenantId, String... processIds) {
    var files = new ArrayList<Resource>();
    for (String id : processIds)
      files.add(engine.file(id + ".bpmn", ModelBuilder.process(id).start("start").build()));
    files.add(engine.file("a.dmn", decisions("rules", "pick")));
    files.add(engine.file("a.form", new Document(ResourceKind.FORM, "entry", "")));
    files.add(engine.file("a.rpa", new Document(ResourceKind.FILE, "robot", "")));
    Answer answer = engine.process(new DeployResources(files, tenantId, isStaged)).answer();
    assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString);
  }

  private void change(Command command) {
    Answer answer = engine.process(command).answer();
    assertInstanceOf(Answer.Done.class, answer, answer::toString);
  }

  private List<Object> values(Entity entity, Condition condition, String field) {
    return fixture.all(entity, condition).stream().map(item -> item.get(field)).toList();
  }

  /// A field of the latest processes, then of the latest decisions, then of the latest forms.
  private List<Object> latest(String processField, String decisionField, String formField) {
    Condition processes = ProcessDefinitionFields.IS_LATEST_VERSION.equalTo(true);
    Condition decisions = DecisionDefinitionFields.IS_LATEST_VERSION.equalTo(true);
    var all = new ArrayList<>(values(Entity.PROCESS_DEFINITION, processes, processField));
    all.addAll(values(Entity.DECISION_DEFINITION, decisions, decisionField));
    all.addAll(values(Entity.FORM, FormFields.IS_LATEST_VERSION.equalTo(true), formField));
    return all;
  }

  private List<Object> latestVersions() {
    return latest("version", "version", "version");
  }

  private List<String> withheldKinds() {
    return values(Entity.DEPLOYED_FILE, DeployedFileFields.IS_WITHHELD.equalTo(true), "kind")
        .stream()
        .map(Object::toString)
        .sorted()
        .toList();
  }

  /// Misses the turns of an action, and rebuilds the history from the state.
  private void rebuildAfter(Runnable missed) {
    fixture.all(Entity.FORM);
    engine.onStep(_ -> {});
    missed.run();
    fixture.restart();
    var survey = new EngineSurvey(engine.engine());
    fixture.history().startAfter(1, fixture.position(), fixture.backfill(survey));
    fixture.onTurn(_ -> {});
  }

  @Test
  void shouldFindTheFilesOfADeployment() {
    deploy(false, TENANT, "order");
    deploy(true, TENANT, "order");
    Condition staged = DeployedFileFields.IS_WITHHELD.equalTo(true);
    long key = (Long) values(Entity.DEPLOYED_FILE, staged, "deploymentKey").getFirst();

    Condition ofDeployment = DeployedFileFields.DEPLOYMENT_KEY.equalTo(key);

    assertEquals(List.of(2L, 2L, 2L, 2L), values(Entity.DEPLOYED_FILE, ofDeployment, "version"));
  }

  @Test
  void shouldFollowAStagingAPromotionAndARollback() {
    deploy(false, TENANT, "order");

    deploy(true, TENANT, "order");
    assertEquals(List.of(1L, 1L, 1L), latestVersions());
    assertEquals(ALL_KINDS, withheldKinds());

    change(new PromoteVersion(TENANT, "order", 2, 0));
    assertEquals(List.of(2L, 2L, 2L), latestVersions());
    assertEquals(List.of(), withheldKinds());

    change(new RollBackToVersion(TENANT, "order", 1, 0));
    assertEquals(List.of(1L, 1L, 1L), latestVersions());
    assertEquals(ALL_KINDS, withheldKinds());
  }

  @Test
  void shouldHaveNoLatestVersionOfWhatIsOnlyStagedInATenant() {
    // given
    deploy(false, TENANT, "order");

    // when
    deploy(true, "blue", "order");

    // then
    assertEquals(List.of(TENANT, TENANT, TENANT), latest("tenantId", "tenantId", "tenantId"));
    Condition withheld = ProcessDefinitionFields.IS_WITHHELD.equalTo(true);
    assertEquals(List.of("blue"), values(Entity.PROCESS_DEFINITION, withheld, "tenantId"));
  }

  @Test
  void shouldNameTheProcessesThatDoNotUseAFormOfAPartlyPromotedDeployment() {
    // given
    deploy(false, TENANT, "order", "refund");
    deploy(true, TENANT, "order", "refund");

    // when
    change(new PromoteVersion(TENANT, "order", 2, 0));

    // then
    Map<String, Object> form = fixture.all(Entity.FORM).getLast();
    assertEquals(true, form.get("isLatestVersion"));
    assertEquals(List.of("refund"), form.get("withheldProcessIds"));
    assertEquals(List.of("PROCESS"), withheldKinds());
  }

  @Test
  void shouldRebuildWhatIsWithheldFromTheState() {
    deploy(false, TENANT, "order");

    rebuildAfter(() -> deploy(true, TENANT, "order"));
    assertEquals(List.of(1L, 1L, 1L), latestVersions());

    rebuildAfter(() -> change(new PromoteVersion(TENANT, "order", 2, 0)));
    assertEquals(List.of(2L, 2L, 2L), latestVersions());
  }

  @Test
  void shouldWithholdNothingAfterAPurge() throws SQLException {
    // given
    deploy(true, TENANT, "order");
    assertEquals(ALL_KINDS, withheldKinds());

    // when
    engine.process(new PurgePartition(List.of()));
    deploy(false, TENANT, "order");

    // then
    assertEquals(List.of(1L, 1L, 1L), latestVersions());
    try (Connection file = openFile();
        Statement statement = file.createStatement();
        var count = statement.executeQuery("SELECT count(*) FROM withheld_version")) {
      assertEquals(0, count.getInt(1));
    }
  }

  private Connection openFile() throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("partition-1.db"));
  }

  @Test
  void shouldRollBackVersionsThatAnEarlierReleaseHasIndexed() throws SQLException {
    // given
    deploy(false, TENANT, "order");
    deploy(false, TENANT, "order");
    Object deploymentKey = fixture.all(Entity.FORM).getLast().get("deploymentKey");
    fixture.close();
    try (Connection former = openFile();
        Statement statement = former.createStatement()) {
      EarlierRelease.dropChecksums(former);
      statement.execute("DROP TABLE withheld_version");
      statement.execute("DROP TABLE withheld_deployment");
      for (String table : List.of("process_definition", "decision_requirements", "form"))
        statement.execute("ALTER TABLE " + table + " DROP COLUMN deploymentKey");
    }
    fixture.restart();
    fixture.history().accept(1, fixture.position(), engine.nowMs(), List.of());
    assertEquals(List.of(2L, 2L, 2L), latestVersions());

    // when
    change(new RollBackToVersion(TENANT, "order", 1, 0));

    // then
    assertEquals(List.of(1L, 1L, 1L), latestVersions());
    assertEquals(ALL_KINDS, withheldKinds());
    assertEquals(
        deploymentKey, fixture.all(Entity.PROCESS_DEFINITION).getLast().get("deploymentKey"));
  }

  @Test
  @Tag("slow")
  void shouldFindTheVersionsThatTheEngineResolves() {
    Seeds.of(
        Integer.getInteger("seeds", 4),
        random -> {
          fixture.close();
          fixture = new HistoryFixture(Files.createTempDirectory(directory, "seed"));
          engine = fixture.engine;
          deploy(random.nextBoolean(), TENANT, "order", "refund");
          for (int i = 0; i < 30; i++) {
            if (random.nextInt(10) == 0) rebuildAfter(() -> deploy(true, TENANT, "order"));
            else step(random);
            List<Object> found = latest("processDefinitionKey", "decisionDefinitionKey", "formKey");
            assertEquals(resolvedKeys(), found.stream().map(Long.class::cast).sorted().toList());
          }
        });
  }

  /// The engine may reject the command.
  private void step(SplittableRandom random) {
    String id = random.nextBoolean() ? "order" : "refund";
    int version = random.nextInt(1, engine.state().processes().nextVersion(id, TENANT));
    switch (random.nextInt(8)) {
      case 0 -> deploy(random.nextBoolean(), TENANT, id);
      case 1 -> deploy(random.nextBoolean(), TENANT, "order", "refund");
      case 2, 3 -> engine.process(new PromoteVersion(TENANT, id, version, 0));
      case 4, 5 -> engine.process(new RollBackToVersion(TENANT, id, version, 0));
      default -> {
        List<Object> keys = values(Entity.DEPLOYED_FILE, Condition.ALWAYS, "resourceKey");
        engine.process(new DeleteResource((Long) keys.get(random.nextInt(keys.size()))));
      }
    }
  }

  private List<Long> resolvedKeys() {
    State state = engine.state();
    var keys = new ArrayList<Long>();
    for (String id : List.of("order", "refund")) {
      var process = state.processes().latest(id, TENANT);
      if (process != null) keys.add(process.key());
    }
    var decision = state.resources().latestDecision("pick", TENANT);
    if (decision != null) keys.add(decision.decision().key());
    var form = state.resources().latest(ResourceKind.FORM, "entry", TENANT);
    if (form != null) keys.add(form.key());
    return keys.stream().sorted().toList();
  }
}
