package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.view.Entity;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/// Sends a text through each way by which personal data enters a cluster, and finds it again.
final class PersonalDataInputs {
  static final Await PATIENTLY = Await.within(Duration.ofMinutes(2)).every(100);

  /// Has a name, so that the audit log records the calls.
  static final Caller ADMIN = new Caller("admin", Set.of(Role.ADMINISTER), List.of());

  /// The setting that the inputs through `/engine-rest` need.
  static final String ENGINE_REST = "skep.gateway.engineRest.enabled=true";

  private static final String A_DAY = "'timeToLive':86400000";

  private final Api api;
  private final List<String> documentIds = new ArrayList<>();
  private final List<String> taskKeys = new ArrayList<>();

  PersonalDataInputs(Api api) throws IOException {
    this.api = api;
    var files = Map.of("a.bpmn", file("processes.bpmn"), "a.dmn", file("rating.dmn"));
    api.upload("deployments", "resources", files).json();
  }

  private static String file(String name) throws IOException {
    try (InputStream in = PersonalDataInputs.class.getResourceAsStream("erasure/" + name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  /// The inputs that an erasure by value must leave nothing of, by name.
  Map<String, Consumer<String>> erasable() {
    var all = new LinkedHashMap<String, Consumer<String>>();
    all.put("variable", text -> cancel(start("ask", "{'a':{'b':['%s']}}".formatted(text))));
    all.put(
        "URL",
        text ->
            cancel(
                start(
                    "ask",
                    "{'a':'https://example.com/?to=%s'}".formatted(text.replace("@", "%40")))));
    all.put("previous value", this::previousValue);
    all.put(
        "business ID",
        text -> run("'processDefinitionId':'rate','businessId':'%s'".formatted(text)));
    all.put(
        "parent",
        text ->
            run("'processDefinitionId':'caller','variables':{'customer':'%s'}".formatted(text)));
    all.put(
        "job failure",
        text -> endJob("failure", "{'retries':0,'errorMessage':'%s'}".formatted(text)));
    all.put(
        "error",
        text -> endJob("error", "{'errorCode':'bad','errorMessage':'%s'}".formatted(text)));
    all.put("form", this::form);
    all.put("note", this::note);
    all.put("deleted note", this::deletedNote);
    all.put(
        "cancellation reason",
        text -> cancel(start("ask", "{}"), "{'reason':'Asked by %s.'}".formatted(text)));
    all.put("draft", text -> draft("{}", "'%s'".formatted(text)));
    all.put(
        "file in a draft",
        text ->
            draft(
                "{'a':'%s'}".formatted(text), upload("documents", "scan.png", "image").toString()));
    all.put("task upload", this::taskUpload);
    all.put(
        "buffered message",
        text -> publish("nobody", A_DAY + ",'variables':{'a':'%s'}".formatted(text)));
    all.put("message ID", text -> publish("nobody", "'messageId':'%s'".formatted(text)));
    all.put("correlation key", text -> publish(text, A_DAY));
    all.put("correlated message", this::correlatedMessage);
    all.put("webhook", this::webhook);
    all.put("decision", this::decision);
    all.put("document content", text -> upload("documents", "letter.txt", "To " + text));
    all.put("document name", text -> upload("documents", text + ".pdf", "%PDF"));
    all.put(
        "File variable",
        text -> typed("'File','valueInfo':{'filename':'a.txt'}", "Write to " + text + "."));
    all.put("Bytes variable", text -> typed("'Bytes'", text));
    all.put(
        "rejection",
        text ->
            assertEquals(
                404,
                api.withKey(UUID.randomUUID().toString())
                    .post("process-instances", "{'processDefinitionId':'%s'}".formatted(text))
                    .status()));
    all.put("imported instance", this::importInstance);
    all.put("imported message", this::importMessage);
    return all;
  }

  /// The inputs that an erasure cannot remove, by name.
  Map<String, Consumer<String>> remaining() {
    var all = new LinkedHashMap<String, Consumer<String>>();
    all.put("running instance", text -> start("ask", "{'a':'%s'}".formatted(text)));
    all.put(
        "cluster variable",
        text ->
            ok(
                api.post(
                    "cluster-variables/global",
                    "{'name':'v%s','value':'%s'}"
                        .formatted(UUID.randomUUID().toString().replace("-", ""), text))));
    all.put("assignee", this::assignee);
    all.put(
        "longer word",
        text ->
            run(
                "'processDefinitionId':'rate','variables':{'person':'x%sx'}"
                    .formatted(text.replace(' ', 'x'))));
    all.put(
        "deployed file",
        text ->
            api.upload("deployments", "resources", Map.of(UUID.randomUUID() + ".md", text)).json());
    return all;
  }

  String start(String process, String variables) {
    String body = "{'processDefinitionId':'%s','variables':%s}".formatted(process, variables);
    return api.post("process-instances", body).json().path("processInstanceKey").asText();
  }

  /// Runs an instance to its end. The idempotency key has its variables stored once more.
  private void run(String properties) {
    api.withKey(UUID.randomUUID().toString())
        .post("process-instances", "{%s,'awaitCompletion':true}".formatted(properties))
        .json();
  }

  void cancel(String instance) {
    cancel(instance, "{}");
  }

  private void cancel(String instance, String body) {
    ok(api.post("process-instances/" + instance + "/cancellation", body));
    awaitEnd(instance);
  }

  private void awaitEnd(String instance) {
    PATIENTLY.until(
        "the end of " + instance,
        () -> api.get("process-instances/" + instance).json().hasNonNull("endDate"));
  }

  /// Starts and ends an instance through `/engine-rest`, with a variable in Base64.
  private void typed(String type, String content) {
    String body =
        "{'variables':{'a':{'type':%s,'value':'%s'}}}"
            .formatted(type, Base64.getEncoder().encodeToString(content.getBytes(UTF_8)));
    cancel(
        api.post("/engine-rest/process-definition/key/ask/start", body).json().path("id").asText());
  }

  private void previousValue(String text) {
    String instance = start("ask", "{'a':'%s'}".formatted(text));
    ok(api.put("element-instances/" + instance + "/variables", "{'variables':{'a':1}}"));
    cancel(instance);
  }

  private void endJob(String how, String body) {
    String instance = start("work", "{}");
    JsonNode job = api.search("jobs", ReadSamples.ofInstance(instance)).items().getFirst();
    ok(api.post("jobs/" + job.path("jobKey").asText() + "/" + how, body));
    cancel(instance);
  }

  private String task(String instance) {
    JsonNode task = api.search("tasks", ReadSamples.ofInstance(instance)).items().getFirst();
    taskKeys.add(task.path("userTaskKey").asText());
    return taskKeys.getLast();
  }

  private void note(String text) {
    String instance = start("ask", "{}");
    ok(
        api.withKey(UUID.randomUUID().toString())
            .post("tasks/" + task(instance) + "/notes", "{'text':'Called %s.'}".formatted(text)));
    cancel(instance);
  }

  /// The text matches nothing any more, but is still in the files.
  private void deletedNote(String text) {
    String notes = "process-instances/" + start("ask", "{}") + "/notes";
    JsonNode added = api.post(notes, "{'text':'%s'}".formatted(text)).json();
    ok(api.delete(notes + "/" + added.path("noteKey").asText()));
  }

  private void form(String text) {
    String instance = start("ask", "{}");
    ok(
        api.post(
            "user-tasks/" + task(instance) + "/completion",
            "{'variables':{'a':'%s'}}".formatted(text)));
    awaitEnd(instance);
  }

  private void draft(String variables, String value) {
    String instance = start("ask", variables);
    String task = task(instance);
    ok(api.post("user-tasks/" + task + "/assignment", "{'assignee':'admin'}"));
    String quoted = value.replaceAll("['\"]", "\\\\'");
    ok(
        api.post(
            "/v1/tasks/" + task + "/variables",
            "{'variables':[{'name':'b','value':'%s'}]}".formatted(quoted)));
    cancel(instance);
  }

  private void taskUpload(String text) {
    String instance = start("ask", "{'a':'%s'}".formatted(text));
    upload("tasks/" + task(instance) + "/documents", "scan.png", "image");
    cancel(instance);
  }

  private void assignee(String text) {
    String instance = start("ask", "{}");
    ok(
        api.post(
            "user-tasks/" + task(instance) + "/assignment", "{'assignee':'%s'}".formatted(text)));
    cancel(instance);
  }

  private void publish(String correlationKey, String properties) {
    api.post(
            "messages/publication",
            "{'name':'paid','correlationKey':'%s',%s}".formatted(correlationKey, properties))
        .json();
  }

  private void correlatedMessage(String text) {
    String id = UUID.randomUUID().toString();
    String instance = start("wait", "{'id':'%s'}".formatted(id));
    publish(id, A_DAY + ",'variables':{'a':'%s'}".formatted(text));
    awaitEnd(instance);
  }

  private void webhook(String text) {
    Answer answer =
        PATIENTLY.value(
            () -> api.post("/inbound/people", "{'a':'%s'}".formatted(text)),
            each -> each.status() != 404 && each.status() != 503,
            Answer::toString);
    awaitEnd(answer.json().path("processInstanceKey").asText());
  }

  private void decision(String text) {
    String body = "{'decisionDefinitionId':'rating','variables':{'person':'%s'}}".formatted(text);
    api.withKey(UUID.randomUUID().toString()).post("decision-definitions/evaluation", body).json();
  }

  JsonNode upload(String path, String name, String content) {
    JsonNode document =
        api.withKey(UUID.randomUUID().toString())
            .upload(path, "file", Map.of(name, content))
            .json();
    documentIds.add(document.path("documentId").asText());
    return document;
  }

  private void importInstance(String text) {
    String body =
        "{'instances':[{'formatVersion':1,'source':'old','id':'%s','process':{'id':'ask'},'state':'BEFORE','variables':{'a':'%s'}}]}"
            .formatted(UUID.randomUUID(), text);
    JsonNode result = api.post("process-instances/import", body).json().at("/results/0");
    assertEquals("IMPORTED", result.path("status").asText(), result::toString);
    cancel(result.path("processInstanceKey").asText());
  }

  private void importMessage(String text) {
    String body =
        "{'name':'paid','correlationKey':'nobody','deadline':'2999-01-01T00:00:00Z','variables':{'a':'%s'}}"
            .formatted(text);
    ok(api.post("messages/import", body));
  }

  private static void ok(Answer answer) {
    assertEquals(2, answer.status() / 100, answer::toString);
  }

  /// The IDs of the uploaded documents that still exist.
  List<String> existingDocuments() {
    return documentIds.stream().filter(id -> api.get("documents/" + id).status() == 200).toList();
  }

  /// The places in which the REST API returns a text, by the names that a receipt has for them.
  Set<String> placesWith(String text) {
    var places = new TreeSet<String>();
    for (Entity entity : Entity.values()) {
      Answer found =
          api.post(entity.path() + "/search?truncateValues=false", "{'page':{'limit':1000}}");
      // Some entities have no search of their own.
      if (found.status() == 404 || found.status() == 405) continue;
      var all = new StringBuilder(found.json().toString());
      for (JsonNode item : found.items()) {
        String address = entity.path() + "/" + item.path(entity.key().name()).asText();
        if (entity == Entity.DECISION_INSTANCE) all.append(api.get(address).json());
        if (entity == Entity.RESOURCE) all.append(api.get(address + "/content").body());
      }
      if (all.indexOf(text) >= 0) places.add(entity == Entity.USER_TASK ? "tasks" : entity.path());
    }
    for (String id : existingDocuments())
      if (api.get("documents/" + id).body().contains(text)) places.add("documents");
    for (String task : taskKeys)
      if (api.get("tasks/" + task).body().contains(text)) places.add("tasks");
    return places;
  }
}
