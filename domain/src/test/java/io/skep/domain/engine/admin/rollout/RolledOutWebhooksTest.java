package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.admin.rollout.Releases.ID;
import static io.skep.domain.engine.admin.rollout.Releases.order;
import static io.skep.domain.engine.admin.rollout.Releases.promote;
import static io.skep.domain.engine.admin.rollout.Releases.rollBack;
import static io.skep.domain.engine.admin.rollout.Releases.rollOut;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.MappingFallbacks;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Property;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceEvent.InstanceCreated;
import io.skep.domain.engine.process.instance.WebhookResults;
import io.skep.domain.engine.process.variable.VariableFilter;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An instance gets the webhook mapping of its own version.
class RolledOutWebhooksTest {
  private static final String OLD = "resultExpression ={amount: a}";
  private static final String NEW = "resultExpression ={total: a}";
  private static final String IN_OLD = "1 {\"amount\":1}";
  private static final String IN_NEW = "2 {\"total\":1}";

  private final Releases cluster = new Releases(2);

  /// @param properties each as `name value`; the first of a name counts
  private Resource file(Trigger trigger, String messageName, String... properties) {
    var all = new ArrayList<Property>();
    for (String each : properties)
      all.add(new Property(each.split(" ", 2)[0], each.split(" ", 2)[1]));
    all.add(new Property(ConnectorElement.CONTEXT, "orders"));
    var webhook = new ConnectorElement("hook", "webhook", trigger, messageName, all);
    ProcessModel plain = order().build();
    var model =
        new ProcessModel(ID, "", plain.elements(), plain.flows(), List.of(webhook), Map.of());
    return cluster.first().file("order.bpmn", model);
  }

  private long deploy(String... properties) {
    return cluster.deploy(file(Trigger.NONE_START, "", properties)).processes().getFirst().key();
  }

  private long stage(String... properties) {
    return cluster.stage(file(Trigger.NONE_START, "", properties)).processes().getFirst().key();
  }

  /// As a gateway of 0.5 sends it.
  private static CreateProcessInstance request() {
    return createCommand(ID, "{\"amount\":1}");
  }

  private static CreateProcessInstance request(long defaultKey, long candidateKey) {
    return request()
        .mapped(WebhookResults.ofDefault(defaultKey).with(candidateKey, json("{\"total\":1}")));
  }

  /// The version and the variables of the instance, which starts on partition 2.
  private String start(Command command) {
    var events = cluster.partitions.get(2).process(command).events();
    cluster.partitions.settle();
    return events.stream()
        .flatMap(
            event -> event instanceof InstanceCreated created ? Stream.of(created) : Stream.empty())
        .map(created -> created.definition().version() + " " + created.variables())
        .findFirst()
        .orElseThrow();
  }

  private String warnings() {
    return String.join(
        "\n", ReleaseStatus.of(ID, TENANT, cluster.first().state()).getFirst().warnings());
  }

  @Test
  void shouldStartEachVersionWithItsOwnResult() {
    CreateProcessInstance request = request(deploy(OLD), stage(NEW));
    cluster.change(rollOut(5_000));

    var starts = new TreeSet<String>();
    for (int i = 0; i < 10; i++) starts.add(start(request));

    assertEquals(List.of(IN_OLD, IN_NEW), List.copyOf(starts));
    assertEquals("", warnings());
  }

  @Test
  void shouldEvaluateTheConditionWithTheResultOfTheDefault() {
    long current = deploy(OLD);
    long candidate = stage(NEW);
    cluster.change(
        new RollOutVersion(TENANT, ID, 0, 0, Rollout.ALL, "=variable big", false, null, true));
    WebhookResults results =
        WebhookResults.ofDefault(current).with(candidate, json("{\"total\":1}"));

    assertEquals(IN_NEW, start(createCommand(ID, "{\"big\":true}").mapped(results)));
    assertEquals(IN_OLD, start(request().mapped(results)));
  }

  @ParameterizedTest
  @CsvSource({"failed", "outdated catalog", "earlier gateway"})
  void shouldStartTheDefaultAndWarnWithoutAResultForTheCandidate(String reason) {
    var results = WebhookResults.ofDefault(deploy(OLD));
    long candidate = stage(NEW);
    cluster.change(rollOut(Rollout.ALL));
    CreateProcessInstance request =
        switch (reason) {
          case "failed" -> request().mapped(results.withFailure(candidate));
          case "outdated catalog" -> request().mapped(results);
          default -> request();
        };

    for (int i = 0; i < 5; i++) assertEquals(IN_OLD, start(request));
    cluster.first().restart();

    assertTrue(
        warnings().startsWith("At least 4 of the webhook requests for version 2 started version 1"),
        warnings());
    cluster.change(rollBack(0));
    for (int id = 1; id <= 2; id++)
      assertEquals(
          MappingFallbacks.SETTING.initial(),
          cluster.partitions.get(id).state().settings().get(MappingFallbacks.SETTING));
  }

  @Test
  void shouldNeedNoSecondResultForTheSameMapping() {
    long current = deploy(OLD);
    stage(OLD);
    cluster.change(rollOut(Rollout.ALL));

    assertEquals("2 {\"amount\":1}", start(request().mapped(WebhookResults.ofDefault(current))));
    assertEquals("2 {\"amount\":1}", start(request()));
  }

  @Test
  void shouldRollOutAClientsStartWhateverTheMappings() {
    deploy(OLD);
    stage(NEW);
    cluster.change(rollOut(Rollout.ALL));

    assertEquals("2 {}", start(new CreateProcessInstance(ID, -1, 0, json("{}"), null, TENANT)));
  }

  @Test
  void shouldKeepTheChoiceOfEarlierLogs() {
    for (int id = 1; id <= 2; id++) cluster.partitions.get(id).follow(17);
    deploy(OLD);
    stage(NEW);
    cluster.change(rollOut(Rollout.ALL));

    assertEquals("2 {\"amount\":1}", start(request()));
  }

  @Test
  void shouldStartAVersionThatHasAResultIfTheDefaultChangesDuringTheRequest() {
    long first = deploy(OLD);
    CreateProcessInstance request = request(first, stage(NEW));

    cluster.change(promote(2));
    assertEquals(IN_NEW, start(request));

    deploy("resultVariable all");
    assertEquals(IN_OLD, start(request));

    cluster.send(new DeleteResource(first));
    EngineFixture.assertRejected(Rejection.Reason.NOT_FOUND, cluster.send(request));
  }

  @Test
  void shouldFilterBothResults() {
    var filter =
        new VariableFilter() {
          @Override
          public JsonObject filter(JsonObject variables) {
            return json("{}");
          }

          @Override
          public VariableFilter allowingOverwrite() {
            return this;
          }
        };

    assertEquals(
        createCommand(ID, "{}").mapped(WebhookResults.ofDefault(1).with(2, json("{}"))),
        filter.apply(request(1, 2)));
  }

  @Test
  void shouldWarnOfSettingsThatStayThoseOfTheDefault() {
    deploy(OLD, "inbound.auth.type NONE");
    stage(OLD, "inbound.context other", "inbound.auth.type BASIC", "activationCondition =a > 1");
    cluster.change(rollOut(100));

    assertEquals(
        "Webhook 'hook' keeps these settings of version 1 until version 2 is promoted: path, authentication, activation condition.",
        warnings());
  }

  @Test
  void shouldKeepRequestsFromACandidateWithoutTheWebhook() {
    long current = deploy(OLD);
    cluster.stage(order());
    cluster.change(rollOut(Rollout.ALL));

    assertEquals(
        "Webhook 'hook' is missing in version 2, so all its requests start version 1.", warnings());
    assertEquals(IN_OLD, start(request().mapped(WebhookResults.ofDefault(current))));
  }

  @ParameterizedTest
  @CsvSource({
    "MESSAGE_CATCH, resultExpression ={total: a}, Rename the message",
    "MESSAGE_CATCH, resultVariable all, Rename the message",
    "MESSAGE_CATCH, correlationKeyExpression =b, Rename the message",
    "MESSAGE_START, resultExpression ={total: a}, use an output mapping"
  })
  void shouldRefuseAChangedMessageWithTheSameName(Trigger trigger, String change, String advice) {
    cluster.deploy(file(trigger, "paid", OLD));
    cluster.stage(file(trigger, "paid", change, OLD));

    String message = assertInstanceOf(Rejection.class, cluster.send(rollOut(100))).message();

    assertTrue(
        message.contains("keeps the message name 'paid'") && message.contains(advice), message);
    cluster.stage(file(trigger, "paid2", change, OLD));
    cluster.change(rollOut(100));
  }

  @Test
  void shouldLetAnEarlierRolloutWithAChangedMessageContinue() {
    for (int id = 1; id <= 2; id++) cluster.partitions.get(id).follow(17);
    cluster.deploy(file(Trigger.MESSAGE_CATCH, "paid", OLD));
    cluster.stage(file(Trigger.MESSAGE_CATCH, "paid", NEW));
    cluster.change(rollOut(5_000));
    for (int id = 1; id <= 2; id++) cluster.partitions.get(id).follow(18);

    cluster.change(rollOut(100));

    assertTrue(warnings().contains("get message 'paid' as version 1 publishes it"), warnings());
  }
}
