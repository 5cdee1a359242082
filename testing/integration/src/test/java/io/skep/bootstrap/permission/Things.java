package io.skep.bootstrap.permission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the calls of [Row]s are about, made by an administrator when a row names it.
public final class Things {
  /// Is in every value of the variables `amount` and `payerIban`, and in nothing else.
  public static final String MARKER = "planted-7f3a";

  /// The value of the variable `amount` in a new instance, as JSON.
  public static final String AMOUNT = "{\"owner\":\"" + MARKER + "\"}";

  private static final Pattern NAME = Pattern.compile("\\{(\\w+)}");
  private static final String MODEL =
      "<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='urn:%s'><process id='spare' isExecutable='true'><startEvent id='start'/></process></definitions>";
  private static final String DECISIONS =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="%s" name="Prices" namespace="urn:test">
        <decision id="%s" name="Price">
          <variable name="price"/><literalExpression><text>5</text></literalExpression>
        </decision>
      </definitions>
      """;
  private static final String FORM = "{\"id\":\"%s\",\"type\":\"default\",\"components\":[]}";

  private static final String AUTHORIZATION =
      """
      {"ownerType":"CLIENT","ownerId":"{unique}","resourceType":"MESSAGE","resourceId":"*","permissionTypes":["READ"]}
      """;

  private final Identities identities = new Identities(this);
  private final Client client;
  private final String administrator;
  private final Provider provider;
  private final Map<String, String> lasting = new HashMap<>();
  private int count;

  /// @param provider signs the tokens of `root`, the administrator, and of `ada`, who makes the
  ///   calls
  public Things(Client client, Provider provider) {
    this.client = client;
    this.provider = provider;
    administrator = provider.tokenOf("root", List.of());
    // Until the gateway has the directory, with the administrator in it.
    await("GET /v2/roles/admin", "", "roleId");
    lasting.put("form", deploy("check.form", FORM.formatted("check"), "formKey"));
    deploy("order.bpmn", file("order.bpmn"), "deploymentKey");
    // What searches are to find.
    fill(
        "{instance} {task} {taskNote} {variableValue} {resource} {decisionInstance} {message} {batch} {clusterVariable} {stagedProcess} {policy}");
    run("POST /v2/messages/correlation", "{\"name\":\"ordered\"}");
    find("correlated-message-subscriptions", "", "messageKey");
    await("POST /v2/process-definitions/statistics/late-instances", "", "lateInstanceCount");
  }

  /// The ids of the things here; none if the permission is given on `*` only.
  static List<String> idsOf(Permit permit) {
    return switch (permit.resourceType()) {
      case PROCESS_DEFINITION -> List.of("order", "simple", "quick", "delegating", "staged");
      case DECISION_DEFINITION -> List.of("price");
      case DECISION_REQUIREMENTS_DEFINITION -> List.of("prices");
      case RESOURCE ->
          switch (permit.permission()) {
            case CREATE -> List.of();
            case READ -> List.of("order", "check", "notes.md");
            default -> List.of("spare");
          };
      case MESSAGE -> List.of("paid");
      case SECRET -> List.of("camunda.secrets.TOKEN");
      case CLUSTER_VARIABLE ->
          permit.permission() == PermissionType.READ ? manyNames() : List.of("spare");
      case USER, GROUP, ROLE, TENANT, MAPPING_RULE -> List.of("spare", "member");
      case AUDIT_LOG -> List.of("USER_TASKS");
      default -> List.of();
    };
  }

  /// More than go along with other commands than expressions.
  private static List<String> manyNames() {
    return Stream.concat(
            Stream.of("limit"), IntStream.range(0, Permissions.MOST_IDS).mapToObj(i -> "v" + i))
        .toList();
  }

  static String file(String name) {
    try (var file = Things.class.getResourceAsStream(name)) {
      return new String(file.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// A call or a body of a row, with things in place of their names.
  public String fill(String text) {
    if (text.startsWith("@")) return Client.upload(text.substring(1), "more.md", unique());
    return NAME.matcher(text).replaceAll(name -> Matcher.quoteReplacement(get(name.group(1))));
  }

  private String get(String name) {
    if (name.startsWith("new") || name.equals("unique")) return makeAnew(name);
    if (!lasting.containsKey(name)) lasting.put(name, makeOnce(name));
    return lasting.get(name);
  }

  private String makeOnce(String name) {
    String ofInstance = "\"processInstanceKey\":\"{instance}\"";
    return switch (name) {
      case "member" -> identities.member();
      case "missing" -> "missing";
      case "sharedView" ->
          field(
              run(
                  "POST /v2/saved-views",
                  "{\"name\":\"Shared\",\"path\":\"tasks\",\"visibility\":\"TENANT\"}"),
              "savedViewKey");
      case "viewers" -> {
        Groups.createWithOnly(this, name, new Permit(ResourceType.BATCH, PermissionType.READ));
        yield name;
      }
      case "stagedProcess" -> withStagedVersion("staged");
      case "release" -> releaseOf(get("stagedProcess"));
      case "policy" -> {
        run("PUT /v2/staging-policies/{stagedProcess}", "");
        yield get("stagedProcess");
      }
      case "orderId" -> "order";
      case "quickId" -> "quick";
      case "amountName" -> "amount";
      case "backup" -> "1";
      case "tenant" -> "%3Cdefault%3E";
      case "amount" -> AMOUNT;
      case "model" -> MODEL.formatted("more");
      case "now" -> String.valueOf(System.currentTimeMillis());
      case "from" -> Instant.now().minus(Duration.ofHours(1)).toString();
      case "to" -> Instant.now().plus(Duration.ofHours(1)).toString();
      case "process" -> definition("order");
      case "quick" -> definition("quick");
      case "target" -> definition("simple");
      case "resource" -> known("resources", deploy("notes.md", "notes", "resourceKey"));
      case "instance" -> start("order", "lasting");
      case "task" -> find("tasks", ofInstance, "userTaskKey");
      case "taskWithLocal" -> {
        String key = get("newTask");
        String element = field(run("GET /v2/user-tasks/" + key, ""), "elementInstanceKey");
        run(
            "PUT /v2/element-instances/" + element + "/variables",
            "{\"local\":true,\"variables\":{\"amount\":{amount}}}");
        yield key;
      }
      case "timer" -> find("timers", ofInstance, "timerKey");
      case "taskNote" ->
          field(run("POST /v2/tasks/{task}/notes", "{\"text\":\"Seen\"}"), "noteKey");
      case "auditEntry" -> {
        run("PATCH /v2/user-tasks/{task}", "{\"changeset\":{\"priority\":60}}");
        yield find(
            "audit-logs", "\"userTaskKey\":\"{task}\",\"result\":\"SUCCESS\"", "auditLogKey");
      }
      case "auditedTask" -> field(run("GET /v2/audit-logs/{auditEntry}", ""), "userTaskKey");
      case "taskVariable" -> get("task") + "-amount";
      case "formId" -> "check";
      case "incident" -> find("incidents", ofInstance, "incidentKey");
      case "brokenElement" -> find("incidents", ofInstance, "elementInstanceKey");
      case "adHoc" ->
          find("element-instances", ofInstance + ",\"elementId\":\"help\"", "elementInstanceKey");
      case "errorHash" ->
          await("POST /v2/incidents/statistics/process-instances-by-error", "", "errorHashCode");
      case "variable" -> find("variables", ofInstance + ",\"name\":\"amount\"", "variableKey");
      case "variableValue" -> {
        run(
            "PUT /v2/element-instances/{instance}/variables",
            "{\"variables\":{\"amount\":[{amount}]}}");
        yield find("variable-values", ofInstance, "variableValueKey");
      }
      case "requirements" ->
          deploy("prices.dmn", DECISIONS.formatted("prices", "price"), "decisionRequirementsKey");
      case "decision" ->
          find(
              "decision-definitions",
              "\"decisionRequirementsKey\":\"{requirements}\"",
              "decisionDefinitionKey");
      case "decisionInstance" -> get("newEvaluation") + "-1";
      case "message" ->
          known(
              "messages",
              field(
                  run(
                      "POST /v2/messages/publication",
                      "{\"name\":\"paid\",\"correlationKey\":\"early\",\"timeToLive\":3600000,\"variables\":{\"amount\":{amount}}}"),
                  "messageKey"));
      case "batch" -> endedBatch();
      case "clusterVariable" -> {
        putClusterVariables("limit");
        find("cluster-variables", "\"scope\":\"TENANT\"", "name");
        yield "limit";
      }
      case "upload" -> run("POST /v2/documents", "@file");
      case "document" -> field(get("upload"), "documentId");
      case "taskDocument" -> {
        run(
            "PUT /v2/element-instances/{instance}/variables",
            "{\"variables\":{\"receipt\":{upload}}}");
        find("variables", "\"name\":\"receipt\"", "variableKey");
        yield get("document");
      }
      case "contentHash" -> field(get("upload"), "contentHash");
      case "link" ->
          field(run("POST /v2/documents/{document}/links", ""), "url").replaceFirst(".*\\?", "");
      default ->
          throw new IllegalArgumentException("Expected the name of a thing, but it is " + name);
    };
  }

  private String makeAnew(String name) {
    String id = unique();
    return switch (name) {
      case "unique" -> id;
      case "newProcess" -> deploy("spare.bpmn", MODEL.formatted(id), "processDefinitionKey");
      case "newStagedProcess" -> withStagedVersion(id);
      case "newRelease" -> releaseOf(withStagedVersion(id));
      case "newRequirements" ->
          deploy("spare.dmn", DECISIONS.formatted("spare", id), "decisionRequirementsKey");
      case "newForm" -> deploy("spare.form", FORM.formatted("spare"), "formKey");
      case "newResource" -> deploy("spare", id, "resourceKey");
      case "newInstance" -> start("simple", id);
      case "newNote" ->
          field(
              run("POST /v2/process-instances/{instance}/notes", "{\"text\":\"Seen\"}"), "noteKey");
      case "newDelegatingInstance" -> start("delegating", id);
      case "newSuspendedInstance" -> {
        String key = start("simple", id);
        run("POST /v2/process-instances/" + key + "/suspension", "");
        yield key;
      }
      case "newEndedInstance" ->
          find(
              "process-instances",
              ofInstance("quick", id) + ",\"state\":\"COMPLETED\"",
              "processInstanceKey");
      case "newBrokenInstance" -> find("incidents", ofInstance("order", id), "processInstanceKey");
      case "newIncident" -> find("incidents", ofInstance("order", id), "incidentKey");
      case "newTask" -> find("tasks", ofInstance("order", id), "userTaskKey");
      case "newOwnTask" -> {
        String key = get("newTask");
        run("POST /v2/user-tasks/" + key + "/assignment", "{\"assignee\":\"ada\"}");
        yield key;
      }
      case "newDraftedTask" -> {
        String key = get("newTask");
        String assignment = "POST /v2/user-tasks/" + key + "/assignment";
        run(assignment, "{\"assignee\":\"root\"}");
        run(
            "POST /v1/tasks/" + key + "/variables",
            "{\"variables\":[{\"name\":\"amount\",\"value\":\"%s\"}]}"
                .formatted(AMOUNT.replace("\"", "\\\"")));
        run(assignment, "{\"assignee\":\"ada\"}");
        yield key;
      }
      case "newCanceledInstance" -> {
        String key = start("simple", id);
        run("POST /v2/process-instances/" + key + "/cancellation", "");
        yield find(
            "process-instances",
            "\"processInstanceKey\":\"%s\",\"state\":\"TERMINATED\"".formatted(key),
            "processInstanceKey");
      }
      case "newAdHoc" ->
          find(
              "element-instances",
              ofInstance("order", id) + ",\"elementId\":\"help\"",
              "elementInstanceKey");
      case "newJobType" -> {
        start("simple", id);
        yield id;
      }
      case "newJob" -> activateJobOf("simple", id);
      case "newCatchableJob" -> activateJobOf("catching", id);
      case "newAdHocJob" -> activateJobOf("choosing", id);
      case "newFailedJob" -> {
        String key = get("newJob");
        run("POST /v2/jobs/" + key + "/failure", "{\"retries\":1,\"retryBackOff\":600000}");
        yield key;
      }
      case "newTimer" -> find("timers", ofInstance("order", id), "timerKey");
      case "newPausedProcess", "newUnpausedProcess" -> {
        String change = name.equals("newPausedProcess") ? "suspension" : "resumption";
        attempt("POST /v2/start-timers/" + change, "{\"processDefinitionId\":\"simple\"}");
        yield "simple";
      }
      case "newCorrelationKey" -> openCorrelationKey();
      case "newSignal" -> {
        find("message-subscriptions", ofInstance("order", id), "processInstanceKey");
        yield id;
      }
      case "newEvaluation" -> {
        String key =
            field(
                run(
                    "POST /v2/decision-definitions/evaluation",
                    "{\"decisionDefinitionKey\":\"{decision}\",\"variables\":{\"amount\":{amount}}}"),
                "decisionEvaluationKey");
        known("decision-instances", key + "-1");
        yield key;
      }
      case "newFreeName" -> {
        attempt("DELETE /v2/cluster-variables/global/spare", "");
        attempt("DELETE /v2/cluster-variables/tenants/{tenant}/spare", "");
        yield "spare";
      }
      case "newTakenName" -> putClusterVariables(get("newFreeName"));
      case "newDocument" -> field(run("POST /v2/documents", "@file"), "documentId");
      case "newOwnView" -> {
        String token = provider.tokenOf("ada", List.of(get("viewers")));
        String body = "{\"name\":\"%s\",\"path\":\"tasks\"}".formatted(id);
        yield field(
            client.send(token, "POST /v2/saved-views", body, Client.PATIENCE).text(),
            "savedViewKey");
      }
      case "newListener" -> {
        run(
            "POST /v2/global-task-listeners",
            "{\"id\":\"%s\",\"type\":\"told\",\"eventTypes\":[\"canceling\"]}".formatted(id));
        yield id;
      }
      case "newAuthorization" ->
          field(run("POST /v2/authorizations", AUTHORIZATION), "authorizationKey");
      default -> identities.make(name);
    };
  }

  /// Returns the key of a subscription on the partition of its instance. On another partition it
  /// would open only some time after a search shows it, and a correlation does not wait.
  private String openCorrelationKey() {
    var routing = new Routing(ClusterSpec.DEFAULT_PARTITIONS);
    while (true) {
      String id = unique();
      if (routing.ofCorrelationKey(id) != 1) continue;
      String instance = start("order", id);
      if (Routing.ofKey(Long.parseLong(instance)) != 1) continue;
      find(
          "message-subscriptions",
          "\"processInstanceKey\":\"%s\"".formatted(instance),
          "processInstanceKey");
      return id;
    }
  }

  private String activateJobOf(String process, String id) {
    start(process, id);
    String body =
        "{\"type\":\"%s\",\"timeout\":600000,\"maxJobsToActivate\":1,\"worker\":\"w\"}"
            .formatted(id);
    return field(run("POST /v2/jobs/activation", body), "jobKey");
  }

  private String unique() {
    return "u" + ++count;
  }

  String deploy(String fileName, String content, String keyName) {
    return field(
        run("POST /v2/deployments", Client.upload("resources", fileName, content)), keyName);
  }

  /// Deploys version 1 of a process, stages version 2, and returns the process ID.
  private String withStagedVersion(String id) {
    String model = MODEL.replace("'spare'", "'" + id + "'");
    deploy("staged.bpmn", model.formatted("first"), "processDefinitionKey");
    String upload = Client.upload("resources", "staged.bpmn", model.formatted("second"));
    run("POST /v2/deployments", Client.staged(upload));
    return id;
  }

  /// The deployment key of the staged version of a process.
  private String releaseOf(String processId) {
    String status = run("GET /v2/rollouts/" + processId, "");
    return field(status.substring(status.indexOf("withheldVersions")), "deploymentKey");
  }

  private String definition(String id) {
    return find(
        "process-definitions",
        "\"processDefinitionId\":\"%s\"".formatted(id),
        "processDefinitionKey");
  }

  /// @param id the instance's job type, signal and correlation key
  private String start(String process, String id) {
    String body =
        "{\"processDefinitionId\":\"%s\",\"variables\":{\"id\":\"%s\",\"amount\":{amount}}}"
            .formatted(process, id);
    return field(run("POST /v2/process-instances", body), "processInstanceKey");
  }

  /// The filter for a new instance.
  private String ofInstance(String process, String id) {
    return "\"processInstanceKey\":\"%s\"".formatted(start(process, id));
  }

  private String endedBatch() {
    String filter =
        "\"processInstanceKey\":\"%s\"".formatted(known("process-instances", get("newInstance")));
    String key =
        field(
            run("POST /v2/process-instances/cancellation", "{\"filter\":{%s}}".formatted(filter)),
            "batchOperationKey");
    return find(
        "batch-operations",
        "\"batchOperationKey\":\"%s\",\"state\":\"COMPLETED\"".formatted(key),
        "batchOperationKey");
  }

  private String putClusterVariables(String name) {
    String body = "{\"name\":\"%s\",\"value\":\"hidden\"}".formatted(name);
    run("POST /v2/cluster-variables/global", body);
    run("POST /v2/cluster-variables/tenants/{tenant}", body);
    return name;
  }

  // ---- calls of the administrator

  Client.Answer attempt(String call, String body) {
    return client.send(administrator, fill(call), fill(body), Client.PATIENCE);
  }

  public String run(String call, String body) {
    Client.Answer answer = attempt(call, body);
    assertEquals(2, answer.status() / 100, () -> call + ": " + answer);
    return answer.text();
  }

  /// The key, once the history has it.
  private String known(String path, String key) {
    await("GET /v2/%s/%s".formatted(path, key), "", "tenantId");
    return key;
  }

  String find(String path, String filter, String field) {
    return await("POST /v2/" + path + "/search", "{\"filter\":{%s}}".formatted(filter), field);
  }

  private String await(String call, String body, String field) {
    String name = "\"" + field + "\":";
    Predicate<Client.Answer> hasField =
        answer -> answer.status() == 200 && answer.text().contains(name);
    Client.Answer last =
        Await.within(Client.PATIENCE)
            .every(5)
            .valueOrLast(() -> attempt(call, body), hasField.or(answer -> answer.status() == 400));
    assertTrue(
        hasField.test(last),
        () -> "Expected %s of %s %s, but got %s".formatted(field, call, body, last));
    return field(last.text(), field);
  }

  /// The first of this name, at any depth.
  private static String field(String json, String name) {
    Matcher found = Pattern.compile("\"" + name + "\":\"?([^\",}]+)").matcher(json);
    assertTrue(found.find(), () -> "Expected %s in %s".formatted(name, json));
    return found.group(1);
  }
}
