package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.server.SMTPServer;

/// Three brokers run the example `notify.bpmn`, which mails to SubEthaSMTP on loopback.
@Tag("slow")
@Tag("failover")
class NotificationsIT {
  private static final int TASKS = 500;
  private static final Await PATIENTLY = Await.within(Duration.ofMinutes(4)).every(200);
  private static final Pattern LINK = Pattern.compile("task=(\\d+)");
  private static final Pattern LISTED = Pattern.compile("\"userTaskKey\":\"(\\d+)\"");

  /// Runs an activity for each number from `first` to `last`.
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
        <process id="%1$s" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="work"/>
          <%2$s id="work">
            <extensionElements>%3$s</extensionElements>
            <multiInstanceLoopCharacteristics><extensionElements>
              <zeebe:loopCharacteristics inputCollection="=for i in first..last return i" inputElement="n"/>
            </extensionElements></multiInstanceLoopCharacteristics>
          </%2$s>
        </process>
      </definitions>""";

  private record Mail(String subject, String body) {}

  private static final List<Mail> mails = new CopyOnWriteArrayList<>();
  private static final List<String> logins = new CopyOnWriteArrayList<>();

  @TempDir static Path directory;
  private static SMTPServer smtp;
  private static ProcessCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    Path secrets = Files.createDirectory(directory.resolve("secrets"));
    Files.writeString(secrets.resolve("SMTP"), "s3cret");
    smtp =
        SMTPServer.port(0)
            .bindAddress(InetAddress.ofLiteral("127.0.0.1"))
            .hostName("mail.test")
            .authenticationHandlerFactory(
                new EasyAuthenticationHandlerFactory(
                    (username, password, _) -> logins.add(username + ":" + password)))
            .messageHandler((_, _, _, data) -> mails.add(parse(data)))
            .build();
    smtp.start();
    cluster =
        new ProcessCluster(
                ClusterSpec.in(directory)
                    .brokers(3)
                    .with(
                        "skep.broker.notifications.interval=1s",
                        "skep.broker.notifications.taskOverdue=notify",
                        "skep.broker.notifications.newIncidentGroup=notify",
                        "camunda.secrets.stores.file.default.path=" + secrets,
                        "skep.connectors.enabled=true",
                        "skep.connectors.email.enabled=true",
                        "skep.connectors.http.allowedHosts=127.0.0.1:" + smtp.getPortAllocated()))
            .start();
    post("/v2/cluster-variables/global", "settings", "{\"name\":\"MAIL\",\"value\":{}}");
    deploy(Files.readString(SkepProcess.home().resolve("examples/notifications/notify.bpmn")));
  }

  /// @param username as JSON
  private static void sendMailsAs(String username) {
    String settings =
        """
        {"value": {"host": "127.0.0.1", "port": %d, "encryption": "NONE", "username": %s, "from": "skep@mail.test",
          "team": "team@mail.test", "domain": "mail.test", "console": "http://skep.test/"}}"""
            .formatted(smtp.getPortAllocated(), username);
    patiently(() -> rest().send("PUT", "/v2/cluster-variables/global/MAIL", settings).json());
  }

  @AfterAll
  static void stop() {
    if (cluster != null) cluster.close();
    if (smtp != null) smtp.stop();
  }

  private static Mail parse(byte[] data) {
    try {
      var message = new MimeMessage(null, new ByteArrayInputStream(data));
      return new Mail(message.getSubject(), (String) message.getContent());
    } catch (IOException | MessagingException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Through a broker that runs.
  private static RestApi rest() {
    return new RestApi(
        cluster.brokers().stream()
            .filter(SkepProcess::isAlive)
            .findFirst()
            .orElseThrow()
            .ports
            .rest());
  }

  private static void post(String path, String idempotencyKey, String body) {
    patiently(() -> rest().withKey(idempotencyKey).post(path, body));
  }

  private static void deploy(String model) {
    patiently(() -> rest().upload("/v2/deployments", "resources", "m.bpmn", model.getBytes(UTF_8)));
  }

  private static void create(String processId, int first, int last) {
    post(
        "/v2/process-instances",
        processId + first,
        "{\"processDefinitionId\":\"%s\",\"variables\":{\"first\":%d,\"last\":%d}}"
            .formatted(processId, first, last));
  }

  private static JsonNode search(String entity, String filter) {
    String body = "{\"filter\":%s,\"page\":{\"limit\":1000}}".formatted(filter.replace('\'', '"'));
    return patiently(() -> rest().post("/v2/%s/search".formatted(entity), body));
  }

  /// The keys in the variables of all notifying instances, with repeats.
  private static List<String> deliveredTasks() {
    var keys = new ArrayList<String>();
    for (JsonNode variable : search("variables", "{'name':'notification'}").get("items")) {
      String path = "/v2/variables/" + variable.get("variableKey").asText();
      String value = patiently(() -> rest().get(path)).json().get("value").asText();
      LISTED.matcher(value).results().forEach(key -> keys.add(key.group(1)));
    }
    return keys.stream().sorted().toList();
  }

  private static Set<String> mailedTasks() {
    var keys = new TreeSet<String>();
    for (Mail mail : mails)
      LINK.matcher(mail.body).results().forEach(key -> keys.add(key.group(1)));
    return keys;
  }

  private static boolean leadsPartitionOne(SkepProcess broker) {
    JsonNode replicas =
        patiently(() -> new RestApi(broker.ports.monitoring()).get("/actuator/partitions")).json();
    return replicas.path("1").path("role").asText().equals("LEADER");
  }

  @Test
  void shouldDeliverEachOverdueTaskOnceAndMailItWhenTheLeaderIsKilled() {
    // given: the tasks become overdue over 25 seconds, and the last ones begin after the failure
    sendMailsAs("null");
    deploy(
        MODEL.formatted(
            "review",
            "userTask",
            """
            <zeebe:userTask/><zeebe:assignmentDefinition assignee='="user" + string(modulo(n, 7))'/>
            <zeebe:taskSchedule dueDate='=now() + duration("PT1S") * floor(n / 20)'/>"""));
    for (int first = 1; first <= TASKS - 50; first += 50) create("review", first, first + 49);
    PATIENTLY.until("the first mail", () -> !mailedTasks().isEmpty());

    // when
    SkepProcess leader =
        PATIENTLY
            .value(
                () ->
                    cluster.brokers().stream().filter(NotificationsIT::leadsPartitionOne).toList(),
                leaders -> leaders.size() == 1,
                leaders -> "Expected one leader, but there are " + leaders.size())
            .getFirst();
    leader.kill();
    create("review", TASKS - 49, TASKS);
    PATIENTLY.until("a mail about each task", () -> mailedTasks().size() >= TASKS);
    leader.start();

    // then: the connector may repeat a mail that the killed broker has sent
    var tasks = new TreeSet<String>();
    for (JsonNode task : search("tasks", "{'processDefinitionId':'review'}").get("items"))
      tasks.add(task.get("userTaskKey").asText());
    assertEquals(TASKS, tasks.size());
    assertEquals(List.copyOf(tasks), deliveredTasks());
    assertEquals(tasks, mailedTasks());
    System.out.printf(
        "%d tasks in %d notifications and %d mails, which list %d%n",
        tasks.size(),
        search("variables", "{'name':'notification'}").get("items").size(),
        mails.size(),
        mails.stream().mapToLong(mail -> LINK.matcher(mail.body).results().count()).sum());
  }

  @Test
  void shouldSendOneMailForTenThousandIncidentsOfOneCause() {
    // given
    sendMailsAs("\"skep\"");
    String withoutType = "<zeebe:taskDefinition type='=missing'/>";
    deploy(MODEL.formatted("flood", "serviceTask", withoutType));
    deploy(MODEL.formatted("last", "serviceTask", withoutType));

    // when
    for (int first = 1; first <= 10_000; first += 200) create("flood", first, first + 199);
    PATIENTLY.until(
        "all incidents",
        () ->
            search("incidents", "{'processDefinitionId':'flood'}").at("/page/totalItems").asInt()
                == 10_000);
    create("last", 1, 1);
    PATIENTLY.until("the mail about a later incident", () -> mailsAbout("last") > 0);
    PATIENTLY.until(
        "all mails",
        () ->
            search("process-instances", "{'processDefinitionId':'notify','state':'ACTIVE'}")
                .get("items")
                .isEmpty());

    // then
    assertEquals(1, mailsAbout("flood"));
    assertEquals(Set.of("skep:s3cret"), Set.copyOf(logins));
  }

  private static long mailsAbout(String processId) {
    return mails.stream()
        .filter(mail -> mail.subject.startsWith("New incident groups"))
        .filter(mail -> mail.body.contains(" of " + processId + ": "))
        .count();
  }
}
