package io.skep.camunda7.test;

import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.claim;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.execute;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.externalTask;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.historyService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.job;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.jobQuery;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.managementService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.processInstanceQuery;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.repositoryService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.runtimeService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.parcel.ParcelApplication;
import com.example.parcel.ParcelApplication.Parcels;
import io.skep.camunda7.api.UnsupportedCallException;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.history.HistoricVariableInstance;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.camunda.bpm.engine.runtime.ActivityInstance;
import org.camunda.bpm.engine.runtime.Job;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.test.annotation.DirtiesContext;

/// Uses the real camunda-bpm-assert, which has to find the engine by itself.
@Tag("slow")
@DirtiesContext
@SuppressWarnings("JavaUtilDate")
@SpringBootTest(
    classes = ParcelApplication.class,
    properties = {
      "skep.camunda7.api=camunda",
      "skep.camunda7.wait-for-steps=true",
      "camunda.bpm.job-execution.enabled=false"
    })
class ManualJobsIT {
  private static final long HOUR_MS = Duration.ofHours(1).toMillis();
  private static final String FAILURE = "The scale is broken";

  @Autowired TestEngine engine;
  @Autowired Parcels parcels;

  @BeforeEach
  void deploy() {
    parcels.notes.clear();
    repositoryService()
        .createDeployment()
        .enableDuplicateFiltering(false)
        .addInputStream("claims.bpmn", getClass().getResourceAsStream("/claims.xml"))
        .addInputStream("share.dmn", getClass().getResourceAsStream("/share.xml"))
        .deploy();
  }

  @AfterEach
  void resetClock() {
    ClockUtil.reset();
  }

  private static ProcessInstance start(String process, Map<String, Object> variables) {
    return runtimeService().startProcessInstanceByKey(process, variables);
  }

  private static void assertFails(Executable call) {
    Throwable thrown = assertThrows(RuntimeException.class, call);
    assertEquals(FAILURE, NestedExceptionUtils.getMostSpecificCause(thrown).getMessage());
  }

  @Test
  void shouldStopAtEachContinuationAndPassTheAssertions() {
    ProcessInstance instance = start("claim", Map.of("nights", 3));
    assertThat(instance).isActive().isWaitingAtExactly("filed").job().hasActivityId("filed");

    execute(job("filed"));
    assertThat(instance).isWaitingAtExactly("review").hasVariables("nights", "total", "share");
    assertThat(instance).variables().containsEntry("total", 6L).containsEntry("share", 1.0);
    assertThat(task()).hasName("Review").hasCandidateGroup("clerks").isNotAssigned();
    assertThat(claim(task(), "ada")).isAssignedTo("ada");

    complete(task());
    assertThat(instance).isWaitingAtExactly("review").isNotWaitingFor("paid");
    execute(job());
    assertThat(instance).isWaitingFor("paid").hasNotPassed("payment");
    runtimeService()
        .createMessageCorrelation("paid")
        .processInstanceId(instance.getId())
        .correlate();
    complete(externalTask("archive"));

    assertThat(instance)
        .isEnded()
        .hasProcessDefinitionKey("claim")
        .hasPassedInOrder("filed", "price", "rate", "review", "payment", "archive", "closed")
        .hasVariables("total");
    assertThrows(AssertionError.class, () -> assertThat(instance).hasPassed("escalate"));
  }

  @Test
  void shouldNotPassAnAsynchronousStartEventBeforeItsJob() {
    ProcessInstance instance = start("claim", Map.of("nights", 3));
    var filed =
        historyService()
            .createHistoricActivityInstanceQuery()
            .processInstanceId(instance.getId())
            .activityId("filed");
    assertEquals(0, filed.count());

    execute(job(instance));

    assertEquals(1, filed.finished().count());
  }

  @Test
  void shouldListAWaitingContinuationAsATransitionOnly() {
    Map.of("claim", "filed", "lateFailure", "prepare")
        .forEach(
            (process, activity) -> {
              String id = start(process, Map.of()).getId();
              ActivityInstance tree = runtimeService().getActivityInstance(id);

              assertEquals(1, tree.getTransitionInstances(activity).length, activity);
              assertEquals(id, tree.getChildTransitionInstances()[0].getParentActivityInstanceId());
              assertEquals(0, tree.getChildActivityInstances().length, activity);
              assertEquals(
                  0,
                  historyService()
                      .createHistoricActivityInstanceQuery()
                      .processInstanceId(id)
                      .activityId(activity)
                      .count());
            });
  }

  @Test
  void shouldFireATimerOnlyByExecuteJob() {
    var now = new Date();
    ClockUtil.setCurrentTime(now);
    ProcessInstance instance = start("claim", Map.of("nights", 3));
    execute(job(instance));
    Job timer = job(jobQuery().timers(), instance);
    assertThat(timer).hasDueDate(new Date(now.getTime() + HOUR_MS)).hasRetries(3);

    var later = new Date(now.getTime() + 2 * HOUR_MS);
    managementService().setJobDuedate(timer.getId(), later);
    assertThat(timer).hasDueDate(later);
    assertEquals(0, jobQuery().processInstanceId(instance.getId()).executable().count());

    ClockUtil.setCurrentTime(later);
    engine.awaitIdle();
    assertThat(instance).isWaitingAtExactly("review");
    execute(job(jobQuery().executable()));

    assertEquals(List.of("escalated"), parcels.notes);
    assertThat(instance).isEnded().hasPassed("overdue");
  }

  @Test
  void shouldFollowTheRetryCycleAndResolveTheIncident() {
    ProcessInstance instance = start("failing", Map.of());
    Job job = job(instance);
    assertThat(job).hasRetries(2);
    assertEquals(List.of(), parcels.notes);

    assertFails(() -> execute(job));
    assertThat(job).hasRetries(1).hasExceptionMessage();
    assertThat(instance).isWaitingAt("fail");
    assertTrue(job().getDuedate().after(new Date()));
    assertTrue(managementService().getJobExceptionStacktrace(job.getId()).contains(FAILURE));

    assertFails(() -> execute(job));
    var incidents = runtimeService().createIncidentQuery().processInstanceId(instance.getId());
    assertEquals(job.getId(), incidents.singleResult().getConfiguration());

    managementService().setJobRetries(job.getId(), 5);
    assertThat(job).hasRetries(5);
    assertEquals(0, incidents.count());
    assertEquals(List.of("failed", "failed"), parcels.notes);
  }

  @Test
  void shouldKeepAJobThatFailsInLaterCode() {
    ProcessInstance instance = start("lateFailure", Map.of("broken", true));
    Job job = job(instance);

    assertFails(() -> execute(job));

    assertEquals(job.getId(), job("prepare").getId());
    assertEquals("break", job().getFailedActivityId());
    assertThat(job).hasRetries(2);
    assertThrows(UnsupportedCallException.class, () -> assertThat(instance).isWaitingAt("prepare"));
    runtimeService().setVariable(instance.getId(), "broken", false);
    execute(job);
    assertThat(instance).isEnded();
    assertThrows(ProcessEngineException.class, () -> managementService().executeJob(job.getId()));
  }

  @Test
  void shouldFindTheInstanceOfAFailedJobButNotByItsActivity() {
    ProcessInstance instance = start("lateFailure", Map.of("broken", true));
    assertFails(() -> execute(job(instance)));
    var query = processInstanceQuery().processInstanceId(instance.getId());

    assertEquals(1, query.count());
    var refusal =
        assertThrows(UnsupportedCallException.class, query.activityIdIn("prepare")::count);
    assertTrue(refusal.getMessage().contains(". ProcessInstanceQuery would"), refusal::getMessage);
  }

  @Test
  void shouldLeaveNoInstanceAfterAFailedStart() {
    long before = processInstanceQuery().count();

    assertFails(() -> start("failingCall", Map.of("broken", true)));

    assertEquals(before, processInstanceQuery().count());
  }

  @Test
  void shouldRefuseReadsOfAnInstanceThatWasNotRolledBack() {
    ProcessInstance instance = start("failingCall", Map.of("broken", false));

    assertFails(() -> complete(task(instance)));

    var refusal = assertThrows(ProcessEngineException.class, () -> task(instance));
    assertTrue(refusal.getMessage().contains("'onComplete'"), refusal::getMessage);
    assertThat(start("manual", Map.of())).isWaitingAt("check");
  }

  @Test
  void shouldFindWhatRepairsAFailedCallButNotTheInstanceByItsVariables() {
    ProcessInstance instance = start("failingCall", Map.of("broken", false));
    String id = instance.getId();
    assertFails(() -> complete(task(instance)));
    var query = processInstanceQuery().processInstanceId(id);

    assertEquals(1, query.count());
    assertEquals(1, runtimeService().createIncidentQuery().processInstanceId(id).count());
    assertEquals(1, historyService().createHistoricIncidentQuery().processInstanceId(id).count());
    assertEquals(1, jobQuery().processInstanceId(id).count());
    var refusal =
        assertThrows(
            ProcessEngineException.class, query.variableValueEquals("broken", false)::count);
    assertTrue(
        refusal.getMessage().startsWith("Expected ProcessInstanceQuery to"), refusal::getMessage);
  }

  @Test
  void shouldHoldEachItemOfALoopAndCountThem() {
    ProcessInstance instance = start("vote", Map.of());
    List<Job> jobs = jobQuery().processInstanceId(instance.getId()).messages().list();
    assertEquals(3, jobs.size());

    execute(jobs.getFirst());
    complete(task(instance));

    assertEquals(
        Map.of("nrOfInstances", 3, "nrOfCompletedInstances", 1, "nrOfActiveInstances", 2),
        historyService()
            .createHistoricVariableInstanceQuery()
            .processInstanceId(instance.getId())
            .variableNameLike("nrOf%")
            .list()
            .stream()
            .collect(
                Collectors.toMap(
                    HistoricVariableInstance::getName, HistoricVariableInstance::getValue)));
  }

  @Test
  void shouldFinishThePathThatEscalatesFirstAndListAPayloadOnce() {
    String id =
        runtimeService().startProcessInstanceByMessage("requested", Map.of("amount", 9)).getId();

    assertEquals(List.of("paid", "filed", "audited"), parcels.notes);
    assertEquals(
        1, historyService().createHistoricVariableInstanceQuery().processInstanceId(id).count());
  }

  @Test
  void shouldRefuseAnEnginePluginUnlessItIsIgnored() {
    var check = new PluginCheck(List.of("harmless"), getClass().getClassLoader());
    var plugin = new AbstractProcessEnginePlugin();

    assertEquals(plugin, check.postProcessAfterInitialization(plugin, "harmless"));
    assertThrows(
        UnsupportedCallException.class,
        () -> check.postProcessAfterInitialization(plugin, "audit"));
  }
}
