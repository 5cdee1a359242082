package io.skep.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.client.annotation.JobWorker;
import io.camunda.client.annotation.Variable;
import io.camunda.client.api.response.ActivatedJob;
import io.camunda.client.exception.BpmnError;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Outbox;
import io.skep.spring.transaction.RejectedCommand;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// An application with JPA and Camunda's starter on a real broker.
@Tag("slow")
class JobWorkerIT {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(2)).every(100);
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
        <process id="pay" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="f1" sourceRef="start" targetRef="charge"/>
          <serviceTask id="charge">
            <extensionElements><zeebe:taskDefinition type="=type"/></extensionElements>
          </serviceTask>
          <boundaryEvent id="declined" attachedToRef="charge"><errorEventDefinition/></boundaryEvent>
          <sequenceFlow id="f2" sourceRef="declined" targetRef="end"/>
          <endEvent id="end"/>
        </process>
      </definitions>
      """;
  private static final CountDownLatch TIMED_OUT = new CountDownLatch(1);
  private static final List<String> CALLS = new CopyOnWriteArrayList<>();
  private static final List<RejectedCommand> REJECTIONS = new CopyOnWriteArrayList<>();

  private static ProcessCluster broker;
  private static ConfigurableApplicationContext application;
  private static SkepClient client;
  private static Outbox outbox;
  private static TransactionTemplate transaction;

  @Entity(name = "Payment")
  public static class Payment {
    @Id @GeneratedValue public Long id;
    public String name;

    static Payment named(String name) {
      var payment = new Payment();
      payment.name = name;
      return payment;
    }
  }

  public static class Workers {
    @PersistenceContext EntityManager entities;

    @JobWorker(type = "slow")
    @Transactional
    public Map<String, Object> slow(@Variable(name = "type") String type) throws Exception {
      CALLS.add(type);
      entities.persist(Payment.named(type));
      TIMED_OUT.await();
      return Map.of("paid", true);
    }

    /// A worker does not poll while its only job runs, so a second one takes the job.
    @JobWorker(type = "slow")
    @Transactional
    public Map<String, Object> alsoSlow(@Variable(name = "type") String type) throws Exception {
      return slow(type);
    }

    @JobWorker(type = "flaky")
    @Transactional
    public void flaky(ActivatedJob job) throws Exception {
      entities.persist(Payment.named("flaky"));
      entities.flush();
      if (job.getRetries() == 3) throw new Exception("The first attempt fails");
    }

    @JobWorker(type = "committed-error")
    @Transactional(noRollbackFor = BpmnError.class)
    public void committedError() {
      entities.persist(Payment.named("committed-error"));
      throw new BpmnError("declined", "No money");
    }

    @JobWorker(type = "rolled-back-error")
    @Transactional
    public void rolledBackError() {
      entities.persist(Payment.named("rolled-back-error"));
      throw new BpmnError("declined", "No money");
    }

    @EventListener
    public void record(RejectedCommand rejection) {
      REJECTIONS.add(rejection);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Workers.class)
  static class Application {
    @Bean
    DataSource dataSource() {
      return TestDatabase.create();
    }

    @Bean
    PersistenceManagedTypes entities() {
      return PersistenceManagedTypes.of(Payment.class.getName());
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) {
    broker = new ProcessCluster(ClusterSpec.in(directory).inMemory()).start();
    application =
        SpringApplication.run(
            Application.class,
            "--spring.jpa.hibernate.ddl-auto=create",
            "--skep.client.request-timeout=1m",
            "--camunda.client.mode=self-managed",
            "--camunda.client.execution-threads=4",
            "--camunda.client.worker.defaults.request-timeout=1s",
            "--camunda.client.rest-address=http://localhost:" + broker.restPort(0),
            "--camunda.client.grpc-address=http://localhost:" + broker.grpcPort(0));
    client = application.getBean(SkepClient.class);
    outbox = application.getBean(Outbox.class);
    transaction = new TransactionTemplate(application.getBean(JpaTransactionManager.class));
    client.deploy(Map.of("pay.bpmn", MODEL.getBytes(UTF_8)));
  }

  @AfterAll
  static void stop() {
    TIMED_OUT.countDown();
    if (application != null) application.close();
    if (broker != null) broker.close();
  }

  /// Returns the instance's key.
  private static long startInstance(String type) {
    String id =
        transaction.execute(_ -> outbox.send(Command.start("pay", Map.of("type", type)))).id();
    var ids = application.getBean(InstanceIds.class);
    return AWAIT.value(() -> ids.keyOf(id), key -> key.isPresent(), _ -> "no instance").getAsLong();
  }

  private static void awaitEnd(long key) {
    AWAIT.until(
        "the end",
        () ->
            client.get("/v2/process-instances/" + key).path("state").asText().equals("COMPLETED"));
  }

  private static int payments(String name) {
    return new JdbcTemplate(application.getBean(DataSource.class))
        .queryForObject("select count(*) from payment where name = ?", Integer.class, name);
  }

  @Test
  void shouldCommitOnceForJobThatTimesOutWhileItRuns() {
    // given
    long key = startInstance("slow");
    AWAIT.until("the first delivery", () -> CALLS.contains("slow"));
    Map<String, ?> filter = Map.of("processInstanceKey", "" + key);
    String job = client.search("jobs", filter).getFirst().path("jobKey").asText();

    // when
    client.send("PATCH", "/v2/jobs/" + job, Map.of("changeset", Map.of("timeout", 1)), null);
    long expiredAtMs = System.currentTimeMillis();
    AWAIT.until(
        "the second delivery",
        () -> {
          String deadline = client.search("jobs", filter).getFirst().path("deadline").asText("");
          return !deadline.isEmpty()
              && OffsetDateTime.parse(deadline).toInstant().toEpochMilli() > expiredAtMs + 1_000;
        });
    TIMED_OUT.countDown();
    awaitEnd(key);

    // then
    assertEquals(List.of("slow"), CALLS);
    assertEquals(1, payments("slow"));
    assertEquals(
        1, client.count("variables", Map.of("processInstanceKey", "" + key, "name", "paid")));
  }

  @Test
  void shouldRollBackFailedAttempt() {
    awaitEnd(startInstance("flaky"));

    assertEquals(1, payments("flaky"));
  }

  @Test
  void shouldFollowRollbackRulesForBpmnError() {
    awaitEnd(startInstance("committed-error"));
    awaitEnd(startInstance("rolled-back-error"));

    assertEquals(1, payments("committed-error"));
    assertEquals(0, payments("rolled-back-error"));
    assertEquals(2, client.count("element-instances", Map.of("elementId", "declined")));
  }

  @Test
  void shouldStartNothingIfJpaFailsAtCommit() {
    // given
    EntityManager entities =
        SharedEntityManagerCreator.createSharedEntityManager(
            application.getBean(EntityManagerFactory.class));

    // when
    assertThrows(
        RuntimeException.class,
        () ->
            transaction.executeWithoutResult(
                _ -> {
                  outbox.send(
                      Command.start("pay", Map.of("type", "none")).with("businessId", "lost"));
                  entities.persist(Payment.named("too long".repeat(100)));
                }));

    // then
    AWAIT.until("an empty outbox", () -> outbox.pendingCount() == 0);
    assertEquals(0, client.count("process-instances", Map.of("businessId", "lost")));
  }

  @Test
  void shouldReportRejectionAndSendAgainAfterItsCauseIsFixed() {
    // given
    String id =
        transaction.execute(_ -> outbox.send(Command.start("later", Map.of("type", "none")))).id();
    AWAIT.until("the event", () -> !REJECTIONS.isEmpty());
    var registry = new SimpleMeterRegistry();
    application.getBean("skepOutboxMetrics", MeterBinder.class).bindTo(registry);
    assertEquals(1, registry.get("skep.outbox.rejected").gauge().value());
    assertTrue(REJECTIONS.getFirst().reason().startsWith("404"));

    // when
    client.deploy(Map.of("later.bpmn", MODEL.replace("\"pay\"", "\"later\"").getBytes(UTF_8)));
    transaction.executeWithoutResult(_ -> assertTrue(outbox.retry(id)));

    // then
    AWAIT.until("the instance", () -> application.getBean(InstanceIds.class).keyOf(id).isPresent());
  }
}
