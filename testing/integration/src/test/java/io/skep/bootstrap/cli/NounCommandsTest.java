package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What the commands of all nouns have in common.
@Tag("slow")
@Tag("cli")
class NounCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @BeforeEach
  void deploy() {
    for (String id : List.of("order", "refund"))
      skep.deploy(
          """
          <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t"
              xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
            <process id="%s" isExecutable="true">
              <startEvent id="start"/>
              <sequenceFlow id="f" sourceRef="start" targetRef="pay"/>
              <serviceTask id="pay">
                <extensionElements><zeebe:taskDefinition type="pay"/></extensionElements>
              </serviceTask>
              <sequenceFlow id="g" sourceRef="pay" targetRef="end"/>
              <endEvent id="end"/>
            </process>
          </definitions>
          """
              .formatted(id));
  }

  @Test
  void shouldShowAnInstanceByItsBusinessIdUnlessSeveralHaveIt() {
    // given
    String first = skep.start("order -b A-1");
    String numbered = skep.start("order -b 1001");

    // then
    assertEquals(first, shown("A-1"));
    assertEquals(numbered, shown("1001"));
    assertContains("No instance has the business ID 'A-*'", skep.fails("instance show A-*"));

    // when
    String second = skep.start("refund -b A-1");

    // then
    String error = skep.fails("instance show A-1");
    assertTrue(
        error.startsWith("Several") && error.contains(first) && error.contains(second), error);
  }

  private String shown(String word) {
    return skep.json("instance show " + word).at("/instance/processInstanceKey").asText();
  }

  @Test
  void shouldCompleteOnlyWhatTheNounNames() {
    // given
    skep.deploy(
        """
    <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t"
        xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
      <process id="review" isExecutable="true">
        <startEvent id="start"/>
        <sequenceFlow id="f" sourceRef="start" targetRef="check"/>
        <userTask id="check"><extensionElements><zeebe:userTask/></extensionElements></userTask>
      </process>
    </definitions>
    """);
    skep.start("review");
    String job = skep.jobOf(skep.start("order"));
    String task = skep.single("task list", "userTaskKey");

    // then
    assertContains("No open job has the key " + task, skep.fails("job complete " + task));
    assertContains("No open task has the key " + job, skep.fails("task complete " + job));
    skep.ok("job complete " + job);
    skep.ok("task complete " + task);
  }

  @Test
  void shouldRejectAChangeWhoseOnlyListIsEmpty() {
    assertEquals(2, skep.run("worker set-policy pay --backoff ,").code());
    skep.ok("worker set-policy pay --backoff 1s,2s");
  }

  @Test
  void shouldFilterListsAlike() {
    // given
    String order = skep.start("order");
    String refund = skep.start("refund");
    skep.ok("job fail " + skep.jobOf(refund) + " -m 'card declined'");

    // then
    assertEquals(order, skep.single("job list --process ord*", "processInstanceKey"));
    assertEquals(
        refund, skep.single("job list --error declined --element pay", "processInstanceKey"));
    assertEquals(
        refund,
        skep.single("incident list --element pay --tenant <default>", "processInstanceKey"));
    assertEquals("refund", skep.single("process list --process refund", "processDefinitionId"));
    for (String list :
        List.of("incident list", "task list", "timer list", "message list-subscriptions"))
      assertEquals(
          List.of(),
          skep.list(list + " --process order --element pay --instance " + order, "tenantId"));
    assertEquals(
        List.of(), skep.list("decision list --decision risk --tenant <default>", "tenantId"));
    assertContains("Did you mean 'order'?", skep.run("job list --process ordr").err());
  }

  @Test
  void shouldShowTheZoneOfTimes() {
    skep.start("order");

    assertContains("####-##-## ##:##:## UTC", CliFixture.masked(skep.ok("instance list")));
  }

  @Test
  void shouldModifyAWholeProcessOnlyAfterConfirmation() {
    // given
    String instance = skep.start("order");

    // when
    Result result = skep.run("instance modify --process order --move pay=end");

    // then
    assertEquals(2, result.code());
    assertContains("Modify 1 instance? Add --yes to confirm", result.err());
    assertEquals(List.of("pay"), skep.activeElements(instance));
  }

  @Test
  void shouldSendDurationsInMilliseconds() {
    skep.ok("message publish paid --ttl 1h");
    skep.ok("message publish paid --ttl 3600");

    assertEquals(
        List.of(3_600_000L, 3_600_000L),
        skep.proxy.sent("POST /v2/messages/publication").stream()
            .map(each -> CliFixture.parse(each.body()).get("timeToLive").asLong())
            .toList());
  }
}
