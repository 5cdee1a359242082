package io.skep.adapter.rest.task;

import static io.skep.adapter.rest.search.SearchFixture.K;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.view.Entity;
import io.skep.gateway.task.TaskUseCases;
import io.skep.http.Problem;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Two tasks of one instance: a user task in a sub-process, and one with a job.
class TaskRoutesTest {
  private static final long INSTANCE = K + 1;
  private static final long SUB_PROCESS = K + 2;
  private static final long TASK = K + 10;
  private static final long JOB = K + 20;

  private final SearchFixture api = new SearchFixture();
  private final List<Object> sent = new ArrayList<>();

  TaskRoutesTest() {
    CommandGateway commands =
        (command, _, _, listener) -> {
          sent.add(command);
          listener.onReply(new Reply.Answered(new Answer.Done(0)));
        };
    new TaskRoutes(
            api.cluster.inbox,
            api.cluster.tasks,
            TaskUseCases.postponements(api.cluster.queries),
            commands)
        .addTo(api.table);
    task(TASK, "USER_TASK", SUB_PROCESS);
    task(JOB, "JOB", INSTANCE);
    variable(K + 31, INSTANCE, "a", "1");
    variable(K + 32, SUB_PROCESS, "a", "2");
    variable(K + 33, JOB - 1, "b", "3");
  }

  private void task(long key, String implementation, long scopeKey) {
    var values = new ArrayList<Object>(List.of("implementation", implementation));
    values.addAll(List.of("state", "CREATED", "assignee", "ada", "tenantId", "ours"));
    values.addAll(List.of("elementInstanceKey", key - 1, "flowScopeKey", scopeKey));
    values.addAll(List.of("processInstanceKey", INSTANCE));
    api.with(Entity.TASK, key, values.toArray());
  }

  private void variable(long key, long scopeKey, String name, String value) {
    var values = new ArrayList<Object>(List.of("name", name, "value", value, "tenantId", "ours"));
    values.addAll(List.of("scopeKey", scopeKey, "processInstanceKey", INSTANCE));
    api.with(Entity.VARIABLE, key, values.toArray());
  }

  private List<Long> having(String variable) {
    String body = "{'filter':{'state':'CREATED','variables':[%s]}}".formatted(variable);
    var keys = new ArrayList<Long>();
    for (JsonNode item : api.json("POST /v2/tasks/search", body).get("items"))
      keys.add(item.get("userTaskKey").asLong());
    return keys;
  }

  private List<String> columns() {
    String body = "{'userTaskKeys':['%d','%d'],'names':['a','b']}".formatted(TASK, JOB);
    var cells = new ArrayList<String>();
    for (JsonNode item : api.json("POST /v2/tasks/variables", body).get("items")) {
      String task = item.get("userTaskKey").asLong() == JOB ? "job " : "task ";
      cells.add(task + item.get("name").asText() + "=" + item.get("value").asText());
    }
    return cells;
  }

  private void complete(long key, String body) {
    api.response("POST /v2/tasks/%d/completion".formatted(key), body);
  }

  @Test
  void shouldFindTasksByTheVariablesAroundThem() {
    assertEquals(List.of(TASK), having("{'name':'a','value':'2'}"));
    assertEquals(List.of(JOB), having("{'name':'b','value':'3'}"));
    assertEquals(List.of(TASK), having("{'name':'b','value':{'$exists':false}}"));
  }

  @Test
  void shouldSayWhetherTheInstanceOfATaskIsSuspended() {
    assertFalse(api.json("GET /v2/tasks/" + JOB).get("isSuspended").asBoolean(true));

    api.with(Entity.PROCESS_INSTANCE, INSTANCE, "state", "SUSPENDED", "tenantId", "ours");

    assertTrue(api.json("GET /v2/tasks/" + JOB).get("isSuspended").asBoolean());
    JsonNode page = api.json("POST /v2/tasks/search", "{}");
    assertEquals(List.of("true", "true"), page.findValuesAsText("isSuspended"));
  }

  @Test
  void shouldGiveEachTaskTheInnermostVariables() {
    assertEquals(List.of("task a=2", "job a=1", "job b=3"), columns());
  }

  @Test
  void shouldCompleteEachKindByItsCommandInTheNameGiven() {
    api.by("ours");

    complete(TASK, "{'completedBy':'ada'}");
    complete(JOB, "{'completedBy':'bob','allowOverride':true}");

    var ofTask = (AttributedCommand) sent.getFirst();
    var ofJob = (AttributedCommand) sent.getLast();
    assertEquals("ada bob", ofTask.username() + " " + ofJob.username());
    assertInstanceOf(CompleteUserTask.class, ofTask.itself());
    assertInstanceOf(CompleteJob.class, ofJob.itself());
    assertEquals(List.of("ours"), ((RestrictedCommand) ofJob.command()).tenantIds());
  }

  @Test
  void shouldRefuseToCompleteAnotherUsersTask() {
    for (String body : List.of("{}", "{'completedBy':'bob'}")) {
      String refusal = assertThrows(Problem.class, () -> complete(TASK, body)).getMessage();
      assertTrue(refusal.contains("assigned to 'ada'. Claim it first"), refusal);
    }
    assertEquals(List.of(), sent);
  }

  @Test
  void shouldKeepTheTasksOfOtherTenantsOutOfSight() {
    api.by("theirs");

    assertEquals(List.of(), columns());
    for (String call :
        List.of(
            "GET /v2/tasks/%d/form",
            "GET /v2/tasks/%d/documentation",
            "GET /v2/tasks/%d/diagram",
            "POST /v2/tasks/%d/effective-variables/search",
            "POST /v2/tasks/%d/completion")) {
      var refusal = assertThrows(Problem.class, () -> api.response(call.formatted(JOB), "{}"));
      assertTrue(refusal.getMessage().endsWith("but there is none"), refusal.getMessage());
    }
  }
}
