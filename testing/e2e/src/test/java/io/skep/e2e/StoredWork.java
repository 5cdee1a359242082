package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.harness.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Instances in every wait state that version 0.1.0 supports. All of them end with a job of the
/// same type, which identifies the instance's scenario.
final class StoredWork {
  private static final String LAST = "last";
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration YEARS = Duration.ofDays(3650);

  private final ZeebeClient client;

  StoredWork(ZeebeClient client) {
    this.client = client;
  }

  /// The stories with what their last job sees besides.
  private static final Map<String, Map<String, Object>> STORIES =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("job", Map.of("done", "job")),
              Map.entry("failed-job", Map.of("done", "failed-job")),
              Map.entry("timer", Map.of()),
              Map.entry("message", Map.of("paid", 7)),
              Map.entry("kept-message", Map.of("paid", 8)),
              Map.entry("signal", Map.of("stopped", true)),
              Map.entry("incident", Map.of("amount", 11)),
              Map.entry("race", Map.of("paid", 9)),
              Map.entry("boundary", Map.of("paid", 10)),
              Map.entry("join", Map.of("done", "join-2")),
              Map.entry("start", Map.of("began", 1))));

  private static BpmnModelInstance task(String id) {
    return Bpmn.createExecutableProcess(id)
        .startEvent()
        .serviceTask("task", task -> task.zeebeJobType(id))
        .serviceTask(LAST, task -> task.zeebeJobType(LAST))
        .endEvent()
        .done();
  }

  private static List<BpmnModelInstance> models() {
    return List.of(
        task("job"),
        task("failed-job"),
        Bpmn.createExecutableProcess("timer")
            .startEvent()
            .intermediateCatchEvent("wait", event -> event.timerWithDuration("PT5S"))
            .serviceTask(LAST, task -> task.zeebeJobType(LAST))
            .endEvent()
            .done(),
        Models.messageThenTask("message", "paid", "story", LAST),
        Models.messageThenTask("kept-message", "kept", "story", LAST),
        Bpmn.createExecutableProcess("signal")
            .startEvent()
            .intermediateCatchEvent("wait", event -> event.signal("stop"))
            .serviceTask(LAST, task -> task.zeebeJobType(LAST))
            .endEvent()
            .done(),
        Bpmn.createExecutableProcess("incident")
            .startEvent()
            .exclusiveGateway("decide")
            .conditionExpression("amount > 10")
            .serviceTask(LAST, task -> task.zeebeJobType(LAST))
            .endEvent()
            .moveToLastExclusiveGateway()
            .defaultFlow()
            .endEvent()
            .done(),
        Bpmn.createExecutableProcess("race")
            .startEvent()
            .eventBasedGateway()
            .intermediateCatchEvent("late", event -> event.timerWithDuration("P3650D"))
            .endEvent()
            .moveToLastGateway()
            .intermediateCatchEvent(
                "paid",
                event -> event.message(m -> m.name("paid").zeebeCorrelationKeyExpression("story")))
            .serviceTask(LAST, task -> task.zeebeJobType(LAST))
            .endEvent()
            .done(),
        Bpmn.createExecutableProcess("boundary")
            .startEvent()
            .subProcess("sub")
            .embeddedSubProcess()
            .startEvent()
            .serviceTask("never", task -> task.zeebeJobType("never"))
            .endEvent()
            .subProcessDone()
            .boundaryEvent(
                "paid",
                event -> event.message(m -> m.name("paid").zeebeCorrelationKeyExpression("story")))
            .serviceTask(LAST, task -> task.zeebeJobType(LAST))
            .endEvent()
            .moveToActivity("sub")
            .endEvent()
            .done(),
        Bpmn.createExecutableProcess("join")
            .startEvent()
            .parallelGateway("fork")
            .serviceTask("one", task -> task.zeebeJobType("join-1"))
            .parallelGateway("both")
            .serviceTask(LAST, task -> task.zeebeJobType(LAST))
            .endEvent()
            .moveToNode("fork")
            .serviceTask("two", task -> task.zeebeJobType("join-2"))
            .connectTo("both")
            .done(),
        Bpmn.createExecutableProcess("start")
            .startEvent()
            .message("begin")
            .serviceTask(LAST, task -> task.zeebeJobType(LAST))
            .endEvent()
            .done());
  }

  /// Has one instance of each story wait, but for one that a message starts later.
  ///
  /// @param records of the broker, which know the incident; the story of the job carries its key
  void begin(RecordLogFile records) {
    models().forEach(model -> Models.deploy(client, model));
    long stuck = Models.create(client, "incident", "{\"story\":\"incident\"}");
    long incident = records.incident(stuck).get("key").asLong();
    for (String story : STORIES.keySet())
      if (!List.of("start", "incident").contains(story))
        Models.create(
            client,
            story,
            "{\"story\":\"%s\",\"stuck\":%d,\"incident\":%d}".formatted(story, stuck, incident));
  }

  /// Goes a step further with some of them.
  void goOn() {
    complete("join-1");
    var failed = Calls.activate(client, "failed-job").getFirst();
    client.newFailCommand(failed).retries(1).errorMessage("once").send().join();
    publish("later", "nobody", Map.of());
  }

  /// Advances all instances to their last job, and completes that job.
  void end() {
    for (String type : List.of("failed-job", "join-2")) complete(type);
    var job = Calls.activate(client, "job").getFirst();
    client.newCompleteCommand(job).variables(Map.of("done", "job")).send().join();
    long stuck = (long) job.getVariable("stuck");
    client.newSetVariablesCommand(stuck).variables(Map.of("amount", 11)).send().join();
    client.newResolveIncidentCommand((long) job.getVariable("incident")).send().join();
    publish("paid", "message", Map.of("paid", 7));
    publish("kept", "kept-message", Map.of("paid", 8));
    publish("paid", "race", Map.of("paid", 9));
    publish("paid", "boundary", Map.of("paid", 10));
    publish("begin", "", Map.of("story", "start", "began", 1));
    client
        .newBroadcastSignalCommand()
        .signalName("stop")
        .variables(Map.of("stopped", true))
        .send()
        .join();

    // The timer may still have to run when the other stories have ended.
    var ended = new TreeMap<String, Map<String, Object>>();
    Await.within(PATIENCE)
        .every(1)
        .isMet(
            () -> {
              for (var last : Calls.activate(client, LAST)) {
                var variables = new HashMap<>(last.getVariablesAsMap());
                variables.keySet().removeAll(Set.of("stuck", "incident"));
                ended.put((String) variables.remove("story"), variables);
                client.newCompleteCommand(last).send().join();
                Calls.assertNotFound(
                    () ->
                        client
                            .newCancelInstanceCommand(last.getProcessInstanceKey())
                            .send()
                            .join());
              }
              return ended.size() >= STORIES.size();
            });
    assertEquals(STORIES, ended);
    assertEquals(List.of(), Calls.activate(client, LAST));
  }

  private void complete(String type) {
    for (var job : Calls.activate(client, type))
      client.newCompleteCommand(job).variables(Map.of("done", type)).send().join();
  }

  private void publish(String name, String key, Map<String, Object> variables) {
    client
        .newPublishMessageCommand()
        .messageName(name)
        .correlationKey(key)
        .timeToLive(YEARS)
        .variables(variables)
        .send()
        .join();
  }
}
