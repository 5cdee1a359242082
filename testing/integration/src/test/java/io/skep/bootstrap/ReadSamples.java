package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Fills a broker with items of each kind that can be searched. Each of three processes has an
/// instance that calls the next process, and one more that does not call and is canceled or left.
final class ReadSamples {
  static final List<String> PROCESSES = List.of("order", "loan", "claim");
  static final List<String> USERS = List.of("ada", "bob", "eve");
  static final List<String> GROUPS = List.of("sales", "legal", "staff");

  /// Assignee, candidate users and candidate groups. Some names only resemble those of callers.
  private static final List<String> ASSIGNMENTS =
      List.of(
          "{'assignee':'ada','users':[],'groups':[]}",
          "{'assignee':'','users':['ada','bob'],'groups':[]}",
          "{'assignee':'','users':[],'groups':['sales']}",
          "{'assignee':'bob','users':['eve'],'groups':['legal','sales']}",
          "{'assignee':'','users':[],'groups':[]}",
          "{'assignee':'Ada','users':['adam','sales'],'groups':['ada','Sales','sale']}",
          "{'assignee':'','users':['eve'],'groups':['legal']}");

  private final Api admin;
  private int tasks;

  /// The reference to a document with the text `for ada`, which only the first instance has.
  final JsonNode document;

  /// Of `order`. Its user task is assigned to ada, its job has ada and bob as candidates.
  final String firstInstance;

  final String batchKey;

  ReadSamples(Api admin) throws Exception {
    this.admin = admin;
    deploy();
    document = admin.upload("documents", "file", Map.of("a.txt", "for ada")).json();
    firstInstance = create("order", 1, true, document.toString());
    create("loan", 2, true, "null");
    create("claim", 3, true, "null");
    String canceled = create("order", 4, false, "null");
    String paid = create("loan", 5, false, "null");
    String alsoCanceled = create("claim", 6, false, "null");
    awaitSubscriptions(9);
    for (String instance : List.of(firstInstance, paid, alsoCanceled)) {
      post("process-instances/" + instance + "/notes", "{'text':'For operators'}");
      JsonNode task = admin.search("tasks", ofInstance(instance)).items().getFirst();
      post("tasks/" + task.get("userTaskKey").asText() + "/notes", "{'text':'For the task'}");
    }
    for (String process : PROCESSES) {
      post(
          "messages/publication",
          "{'name':'paid-%s','correlationKey':'5','timeToLive':86400000}".formatted(process));
      post("cluster-variables/global", "{'name':'limit-%s','value':1}".formatted(process));
    }
    for (String instance : List.of(paid, canceled)) {
      for (JsonNode task : admin.search("tasks", ofInstance(instance)).items())
        post(
            "tasks/" + task.get("userTaskKey").asText() + "/completion",
            "{'variables':{'level':2},'allowOverride':true}");
    }
    String both =
        "{'filter':{'processInstanceKey':{'$in':['%s','%s']}}}".formatted(canceled, alsoCanceled);
    batchKey = post("process-instances/cancellation", both).get("batchOperationKey").asText();
    await(() -> count("process-instances", "{'state':'TERMINATED'}") == 2);
    await(() -> count("batch-operations", "{'state':'COMPLETED'}") == 1);
    await(() -> count("correlated-message-subscriptions", "{}") == 1);
    await(() -> count("messages", "{'state':'CORRELATED'}") == 1);
    awaitSubscriptions(6);
    assertEquals(6, count("incidents", "{}"));
  }

  static String ofInstance(String key) {
    return "{'processInstanceKey':'%s'}".formatted(key);
  }

  private void deploy() throws IOException {
    var files = new HashMap<String, String>();
    for (String id : PROCESSES) {
      String called = PROCESSES.get((PROCESSES.indexOf(id) + 1) % PROCESSES.size());
      files.put(id + ".bpmn", file("process.bpmn", id).replace("CALLED", called));
      files.put(id + ".dmn", file("decision.dmn", id));
      files.put(
          id + ".form",
          "{\"type\":\"default\",\"id\":\"form-%s\",\"components\":[]}".formatted(id));
      files.put(id + ".md", "About " + id);
    }
    admin.upload("deployments", "resources", files).json();
  }

  private static String file(String name, String processId) throws IOException {
    try (InputStream in = ReadSamples.class.getResourceAsStream("reads/" + name)) {
      return new String(in.readAllBytes(), UTF_8).replace("NAME", processId);
    }
  }

  private String create(String processId, int number, boolean isCaller, String file) {
    String body =
        "{'processDefinitionId':'%s','variables':{'number':'%d','isCaller':%b,'review':%s,'sign':%s,'file':%s}}"
            .formatted(processId, number, isCaller, next(), next(), file);
    return post("process-instances", body).get("processInstanceKey").asText();
  }

  private String next() {
    return ASSIGNMENTS.get(tasks++ % ASSIGNMENTS.size());
  }

  private JsonNode post(String path, String body) {
    return admin.post(path, body).json();
  }

  private int count(String entity, String filter) {
    return admin.search(entity, filter).items().size();
  }

  private void awaitSubscriptions(int open) throws InterruptedException {
    await(() -> count("message-subscriptions", "{'messageSubscriptionState':'CREATED'}") == open);
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    Await.within(Duration.ofMinutes(2))
        .every(10)
        .until("the samples to come to rest", condition::getAsBoolean);
  }
}
