package io.skep.camunda7;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.tenant.ClaimApplication;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.form.FormData;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.camunda.bpm.engine.impl.cfg.StandaloneInMemProcessEngineConfiguration;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/// Makes the same calls on Camunda 7's engine and on Skep, and compares what they return or throw.
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("deprecation") // Applications still call getEndActivityId.
public class FurtherServicesIT {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(1)).every(100);
  private static final String ENGINE_DATABASE = "jdbc:h2:mem:further-engine;DB_CLOSE_DELAY=-1";

  private static ProcessCluster broker;
  private static ConfigurableApplicationContext application;
  private static ProcessEngine camunda;
  private static ProcessEngine skep;

  public static class Book implements JavaDelegate {
    @Override
    public void execute(DelegateExecution execution) {
      execution.setVariable("paid", 200.0);
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new ProcessCluster(ClusterSpec.in(directory).partitions(1)).start();
    var configuration = new StandaloneInMemProcessEngineConfiguration();
    configuration.setJdbcUrl(ENGINE_DATABASE);
    configuration.setHistory(ProcessEngineConfiguration.HISTORY_FULL);
    configuration.setEnforceHistoryTimeToLive(false);
    camunda = configuration.buildProcessEngine();
    startApplication("jdbc:h2:mem:further;DB_CLOSE_DELAY=-1");
    for (ProcessEngine engine : List.of(camunda, skep)) travel(engine).deploy();
  }

  private static void startApplication(String database) {
    application =
        new SpringApplicationBuilder(ClaimApplication.class)
            .bannerMode(Banner.Mode.OFF)
            .properties(
                "skep.client.address=http://127.0.0.1:" + broker.restPort(0),
                "skep.camunda7.api=camunda",
                "camunda.client.enabled=false",
                "camunda.bpm.deployment-resource-pattern=classpath*:tenant/*.bpmn",
                "camunda.bpm.admin-user.id=demo",
                "camunda.bpm.admin-user.password=demo",
                "spring.application.name=travel",
                "spring.datasource.type=org.springframework.jdbc.datasource.SimpleDriverDataSource",
                "spring.datasource.username=sa",
                "spring.datasource.url=" + database)
            .run();
    skep = application.getBean(ProcessEngine.class);
  }

  private static DeploymentBuilder travel(ProcessEngine engine) {
    return engine
        .getRepositoryService()
        .createDeployment()
        .name("travel")
        .addInputStream("a/trip.bpmn20.xml", Book.class.getResourceAsStream("/further/trip.xml"))
        .addInputStream("rate.dmn", Book.class.getResourceAsStream("/further/rate.xml"))
        .addString("notes.xml", "<notes/>");
  }

  @AfterAll
  static void stop() {
    if (application != null) application.close();
    if (camunda != null) camunda.close();
    if (broker != null) broker.close();
  }

  /// What calls have returned, or the classes of their exceptions.
  private record Run(ProcessEngine engine, Map<String, String> facts) {
    void note(String name, Callable<?> call) {
      try {
        facts.put(name, String.valueOf(call.call()));
      } catch (Exception e) {
        facts.put(name, "unexpected on " + (engine.equals(skep) ? "Skep: " : "Camunda 7: ") + e);
      }
    }

    void refused(String name, Runnable call) {
      facts.put(name, assertThrows(RuntimeException.class, call::run, name).getClass().getName());
    }

    HistoricProcessInstance instance(String id) {
      return engine
          .getHistoryService()
          .createHistoricProcessInstanceQuery()
          .processInstanceId(id)
          .singleResult();
    }

    void awaitEnd(String id) {
      AWAIT.until("the end of " + id, () -> instance(id).getEndTime() != null);
    }

    void history(String name, String id) {
      var history = engine.getHistoryService();
      note(
          name + " instance",
          () -> {
            HistoricProcessInstance found = instance(id);
            return row(
                found.getState(),
                found.getStartActivityId(),
                found.getEndActivityId(),
                found.getDeleteReason(),
                found.getBusinessKey(),
                found.getProcessDefinitionName(),
                found.getDurationInMillis() == null);
          });
      note(
          name + " activities",
          () ->
              rows(
                  history.createHistoricActivityInstanceQuery().processInstanceId(id).list(),
                  each ->
                      row(
                          each.getActivityId(),
                          each.getActivityType(),
                          each.getActivityName(),
                          each.getAssignee(),
                          each.getEndTime() == null,
                          each.isCanceled(),
                          each.getCalledProcessInstanceId() == null,
                          each.getParentActivityInstanceId().equals(id))));
      note(
          name + " variables",
          () ->
              rows(
                  history
                      .createHistoricVariableInstanceQuery()
                      .processInstanceId(id)
                      .list()
                      .stream()
                      .filter(each -> !each.getName().matches("nrOf.*|loopCounter|rates"))
                      .toList(),
                  each ->
                      row(
                          each.getName(),
                          each.getTypeName(),
                          each.getValue(),
                          each.getTaskId() == null)));
      note(
          name + " tasks",
          () ->
              rows(
                  history.createHistoricTaskInstanceQuery().processInstanceId(id).list(),
                  each ->
                      row(
                          each.getName(),
                          each.getAssignee(),
                          each.getDeleteReason(),
                          each.getEndTime() == null)));
    }
  }

  private static String row(Object... values) {
    return Arrays.toString(values);
  }

  private static <T> List<String> rows(List<T> items, Function<T, String> row) {
    return items.stream().map(row).sorted().toList();
  }

  private static void compare(Consumer<Run> calls) {
    var expected = new Run(camunda, new LinkedHashMap<>());
    var actual = new Run(skep, new LinkedHashMap<>());
    calls.accept(expected);
    calls.accept(actual);
    assertAll(
        expected.facts().entrySet().stream()
            .map(
                each ->
                    () ->
                        assertEquals(
                            each.getValue(), actual.facts().get(each.getKey()), each.getKey())));
  }

  private static List<String> fields(FormData form) {
    return rows(
        form.getFormFields(),
        each ->
            row(
                form.getFormKey(),
                each.getId(),
                each.getLabel(),
                each.getTypeName(),
                each.getValue(),
                each.getProperties(),
                each.getType().getInformation("values"),
                rows(
                    each.getValidationConstraints(),
                    rule -> row(rule.getName(), rule.getConfiguration()))));
  }

  @Test
  @Order(1)
  void shouldKeepUsersAndGroups() {
    compare(
        run -> {
          var identity = run.engine().getIdentityService();
          for (String id : List.of("ada", "bob", "eve")) {
            var user = identity.newUser(id);
            user.setEmail(id + "@example.com");
            user.setPassword("secret");
            identity.saveUser(user);
          }
          identity.saveGroup(identity.newGroup("managers"));
          identity.createMembership("ada", "managers");
          identity.createMembership("eve", "managers");
          identity.deleteUser("eve");
          var ada = identity.createUserQuery().userId("ada").singleResult();
          var stale = identity.createUserQuery().userId("ada").singleResult();
          ada.setFirstName("Ada");
          identity.saveUser(ada);

          run.refused("stale", () -> identity.saveUser(stale));
          run.refused("duplicate", () -> identity.saveUser(identity.newUser("ada")));
          run.refused("no group", () -> identity.createMembership("ada", "missing"));
          run.note(
              "members",
              () ->
                  rows(
                      identity.createUserQuery().memberOfGroup("managers").list(),
                      each -> row(each.getId(), each.getFirstName())));
          run.note(
              "page",
              () ->
                  identity
                      .createUserQuery()
                      .userEmailLike("%@example.com")
                      .orderByUserId()
                      .desc()
                      .listPage(0, 1)
                      .getFirst()
                      .getId());
          run.note("groups", () -> identity.createGroupQuery().groupMember("bob").count());
          run.note(
              "passwords",
              () ->
                  row(
                      identity.checkPassword("ada", "secret"),
                      identity.checkPassword("bob", "wrong"),
                      identity.checkPassword("missing", "secret")));
        });
    assertTrue(skep.getIdentityService().checkPassword("demo", "demo"));
  }

  @Test
  @Order(2)
  void shouldSubmitFormsAndShowTheHistory() {
    compare(
        run -> {
          var forms = run.engine().getFormService();
          var tasks = run.engine().getTaskService();
          var history = run.engine().getHistoryService();
          String definition =
              run.engine()
                  .getRepositoryService()
                  .createProcessDefinitionQuery()
                  .processDefinitionKey("trip")
                  .singleResult()
                  .getId();
          run.note("start form", () -> fields(forms.getStartFormData(definition)));
          run.refused("too many", () -> forms.submitStartForm(definition, Map.of("nights", 10L)));
          run.engine().getIdentityService().setAuthenticatedUserId("bob@example.com");
          String id = forms.submitStartForm(definition, "T-1", Map.of()).getId();
          run.engine().getIdentityService().clearAuthentication();
          run.history("waiting", id);
          String task =
              tasks
                  .createTaskQuery()
                  .processInstanceId(id)
                  .taskCandidateUser("ada")
                  .singleResult()
                  .getId();
          run.note("task form", () -> fields(forms.getTaskFormData(task)));
          run.note("form variables", () -> new TreeMap<>(forms.getTaskFormVariables(task)));
          run.refused("required", () -> forms.submitTaskForm(task, Map.of()));
          run.refused("enum", () -> forms.submitTaskForm(task, Map.of("room", "suite")));
          tasks.claim(task, "ada");
          tasks.setVariableLocal(task, "comment", "fine");
          forms.submitTaskForm(
              task, Map.of("nights", "3", "day", "2030-01-02", "room", "single", "more", 1));
          run.awaitEnd(id);

          run.history("ended", id);
          run.note(
              "start user",
              () ->
                  history
                      .createHistoricProcessInstanceQuery()
                      .startedBy("bob@example.com")
                      .completed()
                      .singleResult()
                      .getStartUserId());
          run.note(
              "task variable",
              () ->
                  history
                      .createHistoricVariableInstanceQuery()
                      .taskIdIn(task)
                      .singleResult()
                      .getValue());
          run.note(
              "value",
              () ->
                  history
                      .createHistoricVariableInstanceQuery()
                      .variableValueEquals("room", "single")
                      .count());
          run.note(
              "finished",
              () ->
                  history.createHistoricTaskInstanceQuery().taskName("APPROVE").finished().count());
          var called =
              history
                  .createHistoricProcessInstanceQuery()
                  .superProcessInstanceId(id)
                  .finished()
                  .orderByProcessInstanceStartTime()
                  .asc()
                  .list();
          run.note(
              "called",
              () -> rows(called, each -> row(each.getSuperProcessInstanceId().equals(id))));
          run.history("called", called.getFirst().getId());
          run.note(
              "decision",
              () -> {
                var found =
                    history
                        .createHistoricDecisionInstanceQuery()
                        .processInstanceId(id)
                        .includeInputs()
                        .includeOutputs()
                        .singleResult();
                return row(
                    found.getDecisionDefinitionKey(),
                    found.getActivityId(),
                    rows(
                        found.getInputs(),
                        each -> row(each.getClauseName(), each.getTypeName(), each.getValue())),
                    rows(
                        found.getOutputs(),
                        each ->
                            row(
                                each.getRuleId(),
                                each.getRuleOrder(),
                                each.getVariableName(),
                                each.getValue())));
              });

          String deleted =
              run.engine()
                  .getRuntimeService()
                  .startProcessInstanceByKey("trip", Map.of("nights", 1L))
                  .getId();
          run.engine().getRuntimeService().deleteProcessInstance(deleted, "withdrawn");
          run.awaitEnd(deleted);
          run.note(
              "no user",
              () ->
                  history
                      .createHistoricVariableInstanceQuery()
                      .processInstanceId(deleted)
                      .variableName("traveler")
                      .singleResult()
                      .getValue());
          run.note(
              "deleted",
              () ->
                  row(
                      run.instance(deleted).getState(),
                      run.instance(deleted).getDeleteReason(),
                      run.instance(deleted).getEndActivityId(),
                      history
                          .createHistoricTaskInstanceQuery()
                          .processInstanceId(deleted)
                          .singleResult()
                          .getDeleteReason()));
        });
  }

  @Test
  @Order(3)
  void shouldEvaluateDecisionsWithTheirTypes() {
    compare(
        run -> {
          var decisions = run.engine().getDecisionService();
          for (long nights : List.of(0L, 2L, 7L))
            run.note(
                "nights " + nights,
                () ->
                    rows(
                        decisions
                            .evaluateDecisionByKey("rate")
                            .variables(Map.of("nights", nights))
                            .evaluate(),
                        each -> new TreeMap<>(each.getEntryMapTyped()).toString()));
          run.note(
              "table",
              () ->
                  decisions
                      .evaluateDecisionTableByKey("rate", Map.of("nights", 7L))
                      .getResultList());
          run.refused("missing", () -> decisions.evaluateDecisionByKey("missing").evaluate());
        });
  }

  @Test
  @Order(4)
  void shouldWorkOnExternalTasksAndShowIncidents() {
    compare(
        run -> {
          var external = run.engine().getExternalTaskService();
          var runtime = run.engine().getRuntimeService();
          var history = run.engine().getHistoryService();
          String id =
              runtime
                  .startProcessInstanceByKey("shipping", "S-1", Map.of("weight", 3L, "other", 1))
                  .getId();
          var first =
              external
                  .fetchAndLock(5, "one")
                  .topic("ship", 60_000)
                  .variables("weight")
                  .execute()
                  .getFirst();
          run.note(
              "fetched",
              () -> row(first.getRetries(), first.getBusinessKey(), first.getVariables()));
          run.note(
              "locked", () -> external.createExternalTaskQuery().locked().workerId("one").count());
          run.refused("other worker", () -> external.complete(first.getId(), "two"));
          external.handleFailure(first.getId(), "one", "busy", "details", 2, 0);
          run.note(
              "failed",
              () ->
                  rows(
                      external.createExternalTaskQuery().topicName("ship").notLocked().list(),
                      each -> row(each.getRetries(), each.getErrorMessage())));
          var second = external.fetchAndLock(5, "two").topic("ship", 60_000).execute().getFirst();
          run.note("again", () -> row(second.getRetries(), second.getErrorDetails()));
          external.complete(second.getId(), "two", Map.of("weight", 4));
          run.history("shipped", id);
          run.refused("gone", () -> external.complete(second.getId(), "two"));

          String full = runtime.startProcessInstanceByKey("shipping").getId();
          external.handleBpmnError(
              external.fetchAndLock(1, "one").topic("ship", 60_000).execute().getFirst().getId(),
              "one",
              "FULL");
          run.note("error", () -> run.instance(full).getEndActivityId());

          String order = runtime.startProcessInstanceByKey("order").getId();
          external.handleFailure(
              external.fetchAndLock(1, "one").topic("ship", 60_000).execute().getFirst().getId(),
              "one",
              "lost",
              0,
              0);
          run.note(
              "incidents",
              () ->
                  rows(
                      history.createHistoricIncidentQuery().open().list(),
                      each ->
                          row(
                              each.getActivityId(),
                              each.getIncidentType(),
                              each.getIncidentMessage(),
                              each.getProcessDefinitionKey())));
          runtime.deleteProcessInstance(order, "lost");
          run.awaitEnd(order);
          run.note(
              "deleted",
              () ->
                  history.createHistoricIncidentQuery().processInstanceId(order).deleted().count());
          run.note(
              "called",
              () ->
                  rows(
                      history
                          .createHistoricProcessInstanceQuery()
                          .superProcessInstanceId(order)
                          .list(),
                      each -> row(each.getState(), each.getDeleteReason())));
        });
  }

  @Test
  @Order(5)
  void shouldDeployAndDeleteVersions() {
    compare(
        run -> {
          var repository = run.engine().getRepositoryService();
          String first =
              repository.createDeploymentQuery().deploymentName("travel").singleResult().getId();
          run.note(
              "duplicate",
              () ->
                  travel(run.engine())
                      .enableDuplicateFiltering(false)
                      .deploy()
                      .getId()
                      .equals(first));
          String second = travel(run.engine()).deploy().getId();
          var trip =
              repository
                  .createProcessDefinitionQuery()
                  .deploymentId(second)
                  .processDefinitionKey("trip")
                  .singleResult();
          run.note(
              "definition",
              () ->
                  row(
                      trip.getVersion(),
                      trip.getName(),
                      trip.getResourceName(),
                      trip.getCategory(),
                      trip.getDescription(),
                      trip.getVersionTag(),
                      trip.getHistoryTimeToLive(),
                      trip.hasStartFormKey(),
                      trip.getDeploymentId().equals(second)));
          run.note(
              "model",
              () -> Bpmn.convertToString(repository.getBpmnModelInstance(trip.getId())).hashCode());
          run.note(
              "files",
              () -> repository.getDeploymentResourceNames(second).stream().sorted().toList());
          run.note(
              "decisions",
              () ->
                  rows(
                      repository
                          .createDecisionDefinitionQuery()
                          .decisionDefinitionKey("rate")
                          .list(),
                      each ->
                          row(
                              each.getVersion(),
                              each.getResourceName(),
                              each.getDecisionRequirementsDefinitionKey())));
          String id =
              run.engine()
                  .getRuntimeService()
                  .startProcessInstanceById(trip.getId(), Map.of("nights", 1L))
                  .getId();
          run.refused("running", () -> repository.deleteDeployment(second));
          repository.deleteDeployment(second, true);
          run.note("history", () -> run.instance(id));
          run.note(
              "latest",
              () ->
                  repository
                      .createProcessDefinitionQuery()
                      .processDefinitionKey("trip")
                      .latestVersion()
                      .singleResult()
                      .getVersion());
          run.note(
              "left", () -> repository.createDeploymentQuery().deploymentNameLike("tra%").count());
        });
    assertThrows(
        UnsupportedCallException.class,
        () -> skep.getRepositoryService().createDeployment().tenantId("other"));
  }

  @Test
  @Order(6)
  void shouldServeEarlierDeploymentsAndUseTheEnginesUsersAfterARestart() {
    application.close();

    startApplication(ENGINE_DATABASE);

    var run = new Run(skep, new LinkedHashMap<>());
    skep.getIdentityService().setAuthenticatedUserId("ada");
    String id = skep.getRuntimeService().startProcessInstanceByKey("booking").getId();
    skep.getIdentityService().clearAuthentication();
    run.awaitEnd(id);
    assertEquals(
        row("caught", "ada"),
        row(run.instance(id).getEndActivityId(), run.instance(id).getStartUserId()));
    assertTrue(skep.getIdentityService().checkPassword("ada", "secret"));
    assertTrue(camunda.getIdentityService().checkPassword("demo", "demo"));
    var names = new ArrayList<String>();
    skep.getRepositoryService()
        .createDeploymentQuery()
        .list()
        .forEach(each -> names.add(each.getName()));
    assertEquals(List.of("SpringAutoDeployment", "travel"), names);
  }
}
