package io.skep.camunda7.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.parcel.ParcelApplication;
import com.example.parcel.ParcelApplication.Parcels;
import io.skep.api.model.ClockState;
import io.skep.api.model.ProcessDefinition;
import io.skep.harness.Await;
import io.skep.spring.client.SkepClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

/// The tests look at the application's notes, because a query would itself wait for jobs.
@Tag("slow")
@DirtiesContext
@SuppressWarnings("JavaUtilDate")
@SpringBootTest(
    classes = ParcelApplication.class,
    properties = {"skep.camunda7.api=camunda", SpringBootTestsIT.SHARED_DATABASE})
class SpringBootTestsIT {
  static final String SHARED_DATABASE =
      "spring.datasource.url=jdbc:h2:mem:shared;DB_CLOSE_DELAY=-1";
  private static final Await AWAIT = Await.within(Duration.ofMinutes(1));
  private static final long HOUR_MS = Duration.ofHours(1).toMillis();

  private static ServerSocketChannel production;

  @Autowired RuntimeService runtime;
  @Autowired TaskService tasks;
  @Autowired TransactionTemplate transaction;
  @Autowired JdbcTemplate jdbc;
  @Autowired SkepClient client;
  @Autowired TestEngine engine;
  @Autowired Parcels parcels;

  @SpringBootTest(
      classes = ParcelApplication.class,
      properties = {"skep.camunda7.api=camunda", SHARED_DATABASE})
  static class Neighbor {}

  @TestPropertySource(properties = "skep.client.tenant-id=green")
  static final class WithTenant extends Neighbor {}

  @TestPropertySource(properties = "skep.camunda7.test.timeout=500ms")
  static final class Impatient extends Neighbor {}

  @DynamicPropertySource
  static void nameTheProductionCluster(DynamicPropertyRegistry properties) throws IOException {
    production = ServerSocketChannel.open();
    production.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    production.configureBlocking(false);
    int port = production.socket().getLocalPort();
    properties.add("skep.client.address", () -> "http://localhost:" + port);
    properties.add("skep.client.username", () -> "without a password");
    properties.add("skep.transactions.create-tables", () -> false);
  }

  @AfterEach
  void reset() {
    engine.reset();
    parcels.notes.clear();
  }

  @AfterAll
  static void closeProduction() throws IOException {
    production.close();
  }

  private static void inContextOf(Class<?> testClass, Consumer<ApplicationContext> test) {
    TestContext context = new TestContextManager(testClass).getTestContext();
    try {
      test.accept(context.getApplicationContext());
    } finally {
      context.markApplicationContextDirty(null);
    }
  }

  @Test
  void shouldReturnWhenTheInstanceAndThoseItAffectsWait() {
    runtime.startProcessInstanceByKey("parcel");
    assertEquals(List.of("weighed", "labeled"), parcels.notes);

    tasks.complete(tasks.createTaskQuery().singleResult().getId());
    assertEquals(List.of("weighed", "labeled", "invoiced"), parcels.notes);

    runtime.signalEventReceived("closing");
    assertEquals(List.of("weighed", "labeled", "invoiced", "booked"), parcels.notes);
    assertEquals(1, client.count("jobs", Map.of("type", "ship", "state", "CREATED")));
  }

  @Test
  void shouldWaitAtTheCommitOfATransaction() {
    transaction.executeWithoutResult(
        status -> {
          runtime.startProcessInstanceByKey("failing");
          status.setRollbackOnly();
        });
    transaction.executeWithoutResult(_ -> runtime.startProcessInstanceByKey("parcel"));

    assertEquals(List.of("weighed", "labeled"), parcels.notes);
  }

  @Test
  void shouldWaitNeitherForABackoffNorForAnIncident() {
    runtime.startProcessInstanceByKey("failing");
    assertEquals(List.of("failed"), parcels.notes);

    ClockUtil.offset(HOUR_MS);
    engine.awaitIdle();

    assertEquals(List.of("failed", "failed"), parcels.notes);
    assertEquals(1, client.count("incidents", Map.of()));
  }

  @Test
  void shouldFireATimerExactlyWhenTheStoppedClockReachesIt() {
    var start = new Date();
    ClockUtil.setCurrentTime(start);
    runtime.startProcessInstanceByKey("parcel");

    ClockUtil.setCurrentTime(new Date(start.getTime() + HOUR_MS - 1));
    engine.awaitIdle();
    assertFalse(parcels.notes.contains("reminded"));

    ClockUtil.setCurrentTime(new Date(start.getTime() + HOUR_MS));
    AWAIT.until("the reminder", () -> parcels.notes.contains("reminded"));

    ClockUtil.reset();
    engine.awaitIdle();
    assertTrue(new ClockState(client.get("/v2/clock")).timestamp() < start.getTime() + HOUR_MS);
  }

  @Test
  void shouldResetAllButTheDeployment() {
    runtime.startProcessInstanceByKey("parcel");
    ClockUtil.offset(-HOUR_MS);

    engine.reset();

    assertEquals(0, client.count("process-instances", Map.of()));
    assertTrue(new Date().getTime() <= ClockUtil.now().getTime());
    runtime.startProcessInstanceByKey("parcel");
    assertEquals(List.of("weighed", "labeled", "weighed", "labeled"), parcels.notes);
  }

  @Test
  void shouldLeaveTheClusterAndTablesOfProductionAlone() throws IOException {
    transaction.executeWithoutResult(_ -> runtime.startProcessInstanceByKey("parcel"));
    engine.reset();

    assertNull(production.accept());
    assertEquals(List.of("of production"), parcels.productionOutbox());
  }

  @Test
  void shouldDeployNoModelOfTheBrokersJar() {
    Set<String> deployed =
        client.search("process-definitions", Map.of()).stream()
            .map(each -> new ProcessDefinition(each).processDefinitionId())
            .collect(Collectors.toSet());

    assertEquals(Set.of("parcel", "invoice", "failing", "blocked", "manual", "greeting"), deployed);
  }

  @Test
  void shouldKeepContextsApartThatShareADatabase() {
    runtime.startProcessInstanceByKey("parcel");
    long tablesBefore = tableCount();

    inContextOf(
        WithTenant.class,
        other -> {
          RuntimeService instances = other.getBean(RuntimeService.class);
          assertEquals(0, instances.createProcessInstanceQuery().count());
          other
              .getBean(TransactionTemplate.class)
              .executeWithoutResult(_ -> instances.startProcessInstanceByKey("invoice"));
          assertEquals(List.of("invoiced"), other.getBean(Parcels.class).notes);
          assertEquals(
              "green", instances.createProcessInstanceQuery().singleResult().getTenantId());
          other.getBean(TestEngine.class).reset();
        });

    assertEquals(List.of("weighed", "labeled"), parcels.notes);
    assertEquals(1, runtime.createProcessInstanceQuery().count());
    assertEquals(tablesBefore, tableCount());
  }

  private long tableCount() {
    return jdbc.queryForObject("select count(*) from information_schema.tables", Long.class);
  }

  @Test
  void shouldNameABlockedJobAndNotWaitForItInCallsOnOtherInstances() {
    inContextOf(
        Impatient.class,
        other -> {
          RuntimeService instances = other.getBean(RuntimeService.class);
          try {
            var timeout =
                assertThrows(
                    ProcessEngineException.class,
                    () -> instances.startProcessInstanceByKey("blocked"));
            assertTrue(timeout.getMessage().contains("at 'block'"), timeout::getMessage);
            assertNotNull(instances.startProcessInstanceByKey("manual"));
          } finally {
            other.getBean(Parcels.class).gate.countDown();
          }
        });
  }

  @Test
  void shouldStartNoBrokerOutsideATestContext() {
    try (var application =
        new SpringApplicationBuilder(ParcelApplication.class)
            .properties("skep.camunda7.api=camunda", "skep.client.address=" + engine.address())
            .properties("camunda.bpm.job-execution.enabled=false", "spring.sql.init.mode=never")
            .run()) {
      application.getBean(RuntimeService.class).startProcessInstanceByKey("manual");
    }

    assertEquals(1, runtime.createProcessInstanceQuery().count());
  }
}
