package io.skep.camunda7.table;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.table.TableApplication;
import io.skep.camunda7.table.Run.Desk;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.impl.DefaultArtifactFactory;
import org.camunda.bpm.engine.impl.jobexecutor.DefaultJobExecutor;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.spring.SpringProcessEngineConfiguration;
import org.camunda.spin.plugin.impl.SpinProcessEnginePlugin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs the [Cases] on Camunda 7's engine, on the starter and on `/engine-rest`. Skep must give the
/// engine's result, or the advice that the case names.
@Tag("slow")
class CaseTableIT {
  private static final String RETRIES = "R4/PT0S";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private static ProcessCluster broker;
  private static ConfigurableApplicationContext application;
  private static ProcessEngine engine;
  private static Run camunda;
  private static Run starter;
  private static Run rest;

  @BeforeAll
  static void start(@TempDir Path directory) {
    broker =
        new ProcessCluster(
                ClusterSpec.in(directory).inMemory().with("skep.gateway.engineRest.enabled=true"))
            .start();
    startCamunda();
    String address = "http://127.0.0.1:" + broker.restPort(0);
    // The application deploys the model, so that both sides use the starter's conversion.
    application =
        new SpringApplicationBuilder(TableApplication.class)
            .bannerMode(Banner.Mode.OFF)
            .properties(
                "skep.client.address=" + address,
                "skep.camunda7.api=camunda",
                "skep.camunda7.refuse-transient-variables=true",
                "spring.datasource.url=jdbc:h2:mem:table;DB_CLOSE_DELAY=-1",
                "spring.datasource.type=org.springframework.jdbc.datasource.SimpleDriverDataSource",
                "camunda.client.enabled=false",
                "camunda.bpm.deployment-resource-pattern=classpath*:table/*.bpmn",
                "camunda.bpm.generic-properties.properties.failedJobRetryTimeCycle=" + RETRIES)
            .run();
    var services = new JavaSide(application.getBean(ProcessEngine.class));
    var client = new RestSide(HTTP, address);
    var transaction = application.getBean(TransactionTemplate.class);
    Desk desk = Desk.open(services);
    starter = new Run(services, client, services, transaction, desk);
    rest = new Run(client, services, services, transaction, desk);
  }

  private static void startCamunda() {
    var database = new DriverManagerDataSource("jdbc:h2:mem:table-engine;DB_CLOSE_DELAY=-1");
    var transactions = new JdbcTransactionManager(database);
    var executor = new DefaultJobExecutor();
    executor.setWaitTimeInMillis(100);
    executor.setMaxWait(200);
    var configuration = new SpringProcessEngineConfiguration();
    configuration.setDataSource(database);
    configuration.setTransactionManager(transactions);
    configuration.setDatabaseSchemaUpdate(ProcessEngineConfiguration.DB_SCHEMA_UPDATE_TRUE);
    configuration.setHistory(ProcessEngineConfiguration.HISTORY_FULL);
    configuration.setEnforceHistoryTimeToLive(false);
    configuration.setBeans(new HashMap<>(Map.of("work", new TableApplication.Work())));
    configuration.setArtifactFactory(new DefaultArtifactFactory());
    configuration.getProcessEnginePlugins().add(new SpinProcessEnginePlugin());
    configuration.setFailedJobRetryTimeCycle(RETRIES);
    configuration.setJobExecutor(executor);
    configuration.setJobExecutorActivate(true);
    engine = configuration.buildProcessEngine();
    engine
        .getRepositoryService()
        .createDeployment()
        .addClasspathResource("table/cases.bpmn")
        .deploy();
    var services = new JavaSide(engine);
    camunda =
        new Run(
            services,
            services,
            services,
            new TransactionTemplate(transactions),
            Desk.open(services));
  }

  @AfterAll
  static void stop() {
    if (application != null) application.close();
    if (engine != null) engine.close();
    if (broker != null) broker.close();
    HTTP.close();
  }

  @TestFactory
  Stream<DynamicTest> shouldGiveTheResultOfCamunda7OrAdvice() {
    return Cases.all().map(each -> DynamicTest.dynamicTest(each.name(), () -> check(each)));
  }

  @Test
  void shouldSayHowToUseATenantWithoutMultiTenancy() {
    var thrown = assertThrows(RuntimeException.class, () -> rest.start("plain/tenant-id/blue"));

    assertTrue(thrown.getMessage().contains("multiTenancy.enabled"), thrown::getMessage);
  }

  private static void check(Case row) {
    Object expected = run(row, camunda);
    assertAll(
        row.name(),
        () -> compare(row, starter, "the starter", expected, row.starterAdvice()),
        () -> {
          if (row.usesRest()) compare(row, rest, "/engine-rest", expected, row.restAdvice());
        });
  }

  private static void compare(Case row, Run run, String side, Object expected, String advice) {
    if (advice == null) {
      assertEquals(expected, run(row, run), side);
      return;
    }
    var thrown = assertThrows(RuntimeException.class, () -> run(row, run), side);
    assertTrue(String.valueOf(thrown.getMessage()).contains(advice), side + " threw " + thrown);
  }

  private static Object run(Case row, Run run) {
    TableApplication.LOG.clear();
    try {
      return row.calls().apply(run);
    } finally {
      RuntimeService runtime = run.services().runtime();
      var started =
          runtime
              .createProcessInstanceQuery()
              .processDefinitionKeyNotIn("desk", "archive")
              .rootProcessInstances();
      for (ProcessInstance each : started.list()) runtime.deleteProcessInstance(each.getId(), null);
      run.await("the deletions", () -> started.count() == 0);
    }
  }
}
