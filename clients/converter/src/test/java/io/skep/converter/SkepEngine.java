package io.skep.converter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Converts the model and runs it on Skep's engine. Listeners run as soon as they have a job.
final class SkepEngine implements ComparedEngine {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> TENANTS = List.of(EngineFixture.TENANT);

  private final Sandbox box = new Sandbox(Models::read, EngineFixture.START_MS, 1);
  private Map<String, UnaryOperator<Map<String, Object>>> listeners;
  private long instance;

  @Override
  public void start(
      Resource model,
      Map<String, UnaryOperator<Map<String, Object>>> listeners,
      Map<String, Object> variables) {
    this.listeners = listeners;
    Resource converted =
        new Converter(ConversionOptions.defaults()).convert(List.of(model)).getFirst().resource();
    var file =
        new io.skep.domain.engine.process.deployment.Resource(model.name(), converted.content());
    accepted(box.deploy(List.of(file)));
    instance =
        assertInstanceOf(Answer.InstanceCreated.class, box.start("p", json(variables)))
            .processInstanceKey();
    runListeners();
  }

  @Override
  public List<Task> tasks() {
    var tasks = new ArrayList<Task>();
    for (Job job : box.jobs())
      tasks.add(
          new Task(job.place().element().id(), visible(job.place().key()), true, "" + job.key()));
    for (var task : box.userTasks())
      tasks.add(
          new Task(
              task.place().element().id(), visible(task.place().key()), false, "" + task.key()));
    return tasks;
  }

  @Override
  public void complete(Task task, Map<String, Object> variables, Map<String, Object> local) {
    var all = new LinkedHashMap<>(variables);
    local.forEach((name, value) -> all.put("local:" + name, value));
    long key = Long.parseLong(task.handle());
    run(
        task.isExternal()
            ? new CompleteJob(key, json(all), null, "", "")
            : new CompleteUserTask(key, json(all), ""));
  }

  @Override
  public void throwError(Task task, String code, String message, Map<String, Object> variables) {
    long key = Long.parseLong(task.handle());
    run(new ThrowError(key, code, message == null ? "" : message, json(variables)));
  }

  @Override
  public void move(String from, String to) {
    var activation = new Activation(to, 0, List.of());
    run(
        new ModifyProcessInstance(
            instance, List.of(activation), List.of(), List.of(from), List.of()));
  }

  @Override
  public List<String> messages() {
    return box.messageSubscriptions().stream().map(each -> each.start().messageName()).toList();
  }

  @Override
  public void correlate(String message, Map<String, Object> variables) {
    run(new PublishMessage(message, "" + instance, 0, "", json(variables), EngineFixture.TENANT));
  }

  @Override
  public Map<String, Object> variables() {
    return box.isActive(instance) ? visible(instance) : null;
  }

  private void run(Command command) {
    accepted(box.process(command));
    runListeners();
  }

  private void runListeners() {
    for (Job next; (next = nextListener()) != null; ) {
      var activate = new ActivateJobs(next.type(), "worker", 1, 1, List.of(), TENANTS, 1_000_000);
      ActivatedJob job =
          assertInstanceOf(Answer.JobsActivated.class, box.process(activate)).jobs().getFirst();
      Map<String, Object> result = listeners.get(next.type()).apply(map(job.variables()));
      accepted(box.process(new CompleteJob(job.key(), json(result), null, "", "")));
    }
    assertEquals(
        List.of(), box.incidents().stream().map(each -> each.created().message()).toList());
  }

  private Job nextListener() {
    return box.jobs().stream()
        .filter(job -> job.origin().kind() != JobKind.BPMN_ELEMENT)
        .findFirst()
        .orElse(null);
  }

  private static void accepted(Answer answer) {
    assertFalse(answer instanceof Rejection, () -> answer.toString());
  }

  private Map<String, Object> visible(long key) {
    return map(box.variables(key));
  }

  private static Map<String, Object> map(JsonObject variables) {
    return ComparedEngine.comparable(
        JSON.convertValue(Run.json(variables.text()), new TypeReference<Map<String, Object>>() {}));
  }

  private static JsonObject json(Map<String, Object> variables) {
    return EngineFixture.json(JSON.valueToTree(variables).toString());
  }
}
