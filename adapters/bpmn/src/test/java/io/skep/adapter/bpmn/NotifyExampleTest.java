package io.skep.adapter.bpmn;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The mails that `examples/notifications/notify.bpmn` gives to the email connector.
class NotifyExampleTest {
  private static final String SETTINGS =
      "{'host':'smtp.example.com','from':'skep@example.com','team':'team@example.com','domain':'example.com','console':'http://skep/'}";

  private final Engine engine = new Engine(1, 1, new ResourceReader(), false);

  @BeforeEach
  void deploy() throws IOException {
    byte[] model = Files.readAllBytes(Path.of("../../examples/notifications/notify.bpmn"));
    Answer deployed = run(new DeployResources(List.of(new Resource("notify.bpmn", model)), TENANT));
    assertInstanceOf(Answer.ResourcesDeployed.class, deployed, deployed::toString);
    byte[] settings = SETTINGS.replace('\'', '"').getBytes(UTF_8);
    run(new CreateClusterVariable("MAIL", settings, TENANT, false, json("{}")));
  }

  private Answer run(Command command) {
    return engine.process(command, EngineFixture.START_MS, 1, 1).answer();
  }

  /// The input `data` of each job, with ' for ".
  private List<String> mails(String event, int count, String items) {
    String variables =
        "{'notification':{'event':'%s','count':%d,'items':[%s]}}".formatted(event, count, items);
    run(EngineFixture.createCommand("notify", variables.replace('\'', '"')));
    while (engine.hasBacklog()) run(new ContinueFollowUps());
    var poll =
        new ActivateJobs(
            "io.camunda:email:1", "test", 1_000, 2_000, List.of("data"), List.of(TENANT), 4 << 20);
    var mails = new ArrayList<String>();
    Answer.JobsActivated answer;
    do {
      answer = assertInstanceOf(Answer.JobsActivated.class, run(poll));
      answer.jobs().forEach(job -> mails.add(job.variables().toString().replace('"', '\'')));
    } while (answer.truncated());
    return mails;
  }

  private static String mail(String to, String subject, String body) {
    return ("{'data':{'smtpConfig':{'smtpHost':'smtp.example.com','smtpPort':587,'smtpCryptographicProtocol':'TLS'},"
            + "'smtpAction':{'from':'skep@example.com','to':'%s','subject':'%s','body':'%s'}}}")
        .formatted(to, subject, body);
  }

  private static String task(int key, String assignee) {
    return "{'userTaskKey':'%d','name':'Approve','summary':null,'elementId':'approve','assignee':%s}"
        .formatted(key, assignee);
  }

  @Test
  void shouldMailEachAssigneeTheirTasksAndTheTeamTheRest() {
    String unnamed =
        "{'userTaskKey':'4','name':null,'summary':'Acme','elementId':'sign','assignee':'ada'}";
    String items =
        String.join(",", task(1, "'ada'"), task(2, "null"), task(3, "'bob@other.org'"), unnamed);
    String link = "\\nhttp://skep/#/tasks?who=all&task=";

    assertEquals(
        List.of(
            mail(
                "ada@example.com",
                "Overdue tasks: 2",
                "Approve" + link + "1\\n\\nsign: Acme" + link + "4"),
            mail("team@example.com", "Overdue tasks: 1", "Approve" + link + "2"),
            mail("bob@other.org", "Overdue tasks: 1", "Approve" + link + "3"),
            mail(
                "team@example.com",
                "Overdue tasks: 6 more",
                "There were too many to list them all.\\nhttp://skep/")),
        mails("TASK_OVERDUE", 10, items));
  }

  @Test
  void shouldMailTheTeamIfAnAssigneeMakesNoMailAddress() {
    String items = String.join(",", task(1, "'Ada King'"), task(2, "'a@x.org,b@y.org'"));

    List<String> mails = mails("TASK_OVERDUE", 2, items);

    assertEquals(1, mails.size());
    assertTrue(mails.getFirst().contains("'to':'team@example.com','subject':'Overdue tasks: 2'"));
  }

  @Test
  void shouldMailLateInstancesAndIncidentGroupsToTheTeam() {
    assertEquals(
        List.of(
            mail(
                "team@example.com",
                "Late instances: 1",
                "order A1, started 2027-01-02T03:04:05Z\\nhttp://skep/#/instance/7")),
        mails(
            "INSTANCE_LATE",
            1,
            "{'processInstanceKey':'7','businessId':'A1','processDefinitionId':'order','processDefinitionName':null,'startDate':'2027-01-02T03:04:05Z'}"));
    assertEquals(
        List.of(
            mail(
                "team@example.com",
                "New incident groups: 1",
                "10000 at Pay of order: SMTP #\\nhttp://skep/#/incidents")),
        mails(
            "NEW_INCIDENT_GROUP",
            1,
            "{'incidentCount':10000,'elementId':'pay','elementName':'Pay','processDefinitionId':'order','errorCause':'SMTP #'}"));
  }

  @Test
  void shouldHandleTheLargestNotificationWithinTheLimitsOfExpressions() {
    String items =
        IntStream.range(0, 1_000)
            .mapToObj(i -> task(i, "'a.user.with.a.rather.long.name" + i + "'"))
            .collect(joining(","))
            .replace("Approve", "x".repeat(390));

    List<String> mails = mails("TASK_ASSIGNED", 1_000, items);

    assertEquals(1_000, mails.size());
    assertTrue(mails.getLast().contains("name999@example.com"), mails.getLast());
  }
}
