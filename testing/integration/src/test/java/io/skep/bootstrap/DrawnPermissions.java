package io.skep.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.access.caller.Caller;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Random authorizations of one user on [ReadSamples], and what they should allow. The verdicts go
/// by the JSON of items and by plain texts, so that they share no code with what they judge.
///
/// @param granted each as `RESOURCE_TYPE PERMISSION ID`, or with a property in place of the id
record DrawnPermissions(String name, List<String> groups, Set<String> granted) {
  private static final List<String> ID_PATTERNS =
      List.of("%s", "decision-%s", "graph-%s", "form-%s", "%s.md", "paid-%s", "limit-%s");

  /// More than SQLite gets as single parameters.
  private static final int MANY = 1_500;

  /// Permissions that read nothing are drawn too, and ids under types that have no such resource.
  static DrawnPermissions draw(SplittableRandom random) {
    var granted = new LinkedHashSet<String>();
    for (ResourceType type : ResourceType.values()) {
      for (PermissionType permission : type.permissions())
        for (String id : ids(type, permission, random))
          granted.add(type + " " + permission + " " + id);
    }
    return new DrawnPermissions(
        ReadSamples.USERS.get(random.nextInt(ReadSamples.USERS.size())),
        ReadSamples.GROUPS.stream().filter(_ -> random.nextBoolean()).toList(),
        granted);
  }

  private static List<String> ids(
      ResourceType type, PermissionType permission, SplittableRandom random) {
    int kind = random.nextInt(10);
    if (kind == 0 || (type == ResourceType.BATCH && kind < 5)) return List.of("*");
    if (kind < 3) return List.of();
    var ids = new ArrayList<String>();
    if (type == ResourceType.USER_TASK) {
      for (TaskProperty property : TaskProperty.values())
        if (random.nextBoolean()) ids.add(property.name());
      return Collections.unmodifiableList(ids);
    }
    if (type == ResourceType.AUDIT_LOG)
      return List.of(random.nextBoolean() ? "USER_TASKS" : "DEPLOYED_RESOURCES");
    for (String pattern : ID_PATTERNS)
      for (String process : ReadSamples.PROCESSES)
        if (random.nextInt(5) < 2) ids.add(pattern.formatted(process));
    // None of these is a pattern.
    ids.addAll(List.of("o*", "?oan", "%", "CLAIM", "') OR 1=1 --"));
    if (kind == 9 && permission.name().startsWith("READ"))
      IntStream.range(0, MANY).forEach(number -> ids.add("other-" + number));
    return Collections.unmodifiableList(ids);
  }

  Caller caller() {
    var grants = new Grants.Builder();
    for (String each : granted) {
      String[] parts = each.split(" ", 3);
      var permit = new Permit(ResourceType.valueOf(parts[0]), PermissionType.valueOf(parts[1]));
      if (permit.resourceType() == ResourceType.USER_TASK && !parts[2].equals("*"))
        grants.onTasks(permit.permission(), TaskProperty.valueOf(parts[2]));
      else grants.on(permit, parts[2]);
    }
    return new Caller(name, Set.of(), List.of(), false, grants.build(name, groups));
  }

  boolean has(String permit, String id) {
    return granted.contains(permit + " *") || granted.contains(permit + " " + id);
  }

  boolean readsInstancesOf(String processId) {
    return has("PROCESS_DEFINITION READ_PROCESS_INSTANCE", processId);
  }

  /// @param processes ids by the keys of instances
  boolean reads(String entity, JsonNode item, Map<String, String> processes) {
    return switch (entity) {
      case "process-instances",
          "element-instances",
          "element-instances/wait-states",
          "variables",
          "variable-values",
          "causes",
          "notes",
          "incidents",
          "jobs",
          "timers",
          "message-subscriptions",
          "correlated-message-subscriptions" ->
          readsInstancesOf(processes.get(text(item, "processInstanceKey")));
      case "tasks", "user-tasks" ->
          has("PROCESS_DEFINITION READ_USER_TASK", text(item, "processDefinitionId"))
              || isOwn(item);
      case "process-definitions", "message-start-events" ->
          has("PROCESS_DEFINITION READ_PROCESS_DEFINITION", text(item, "processDefinitionId"));
      case "decision-instances" ->
          has("DECISION_DEFINITION READ_DECISION_INSTANCE", text(item, "decisionDefinitionId"));
      case "decision-definitions" ->
          has("DECISION_DEFINITION READ_DECISION_DEFINITION", text(item, "decisionDefinitionId"));
      case "decision-requirements" ->
          has("DECISION_REQUIREMENTS_DEFINITION READ", text(item, "decisionRequirementsId"));
      case "forms" -> has("RESOURCE READ", text(item, "formId"));
      case "resources", "deployed-files" -> has("RESOURCE READ", text(item, "resourceId"));
      case "messages" -> has("MESSAGE READ", text(item, "name"));
      case "cluster-variables" -> has("CLUSTER_VARIABLE READ", text(item, "name"));
      case "batch-operations", "batch-operation-items" -> has("BATCH READ", "*");
      default -> throw new AssertionError("Expected a verdict on " + entity);
    };
  }

  private boolean isOwn(JsonNode task) {
    return has("USER_TASK READ", "*")
        || (has("USER_TASK READ", "ASSIGNEE") && name.equals(task.get("assignee").textValue()))
        || (has("USER_TASK READ", "CANDIDATE_USERS") && isCandidateUser(task))
        || (has("USER_TASK READ", "CANDIDATE_GROUPS") && isInCandidateGroup(task));
  }

  /// Whether the filter `isForMe` takes it.
  boolean isFor(JsonNode task) {
    return task.get("assignee").isNull()
        ? isCandidateUser(task) || isInCandidateGroup(task)
        : name.equals(text(task, "assignee"));
  }

  private boolean isCandidateUser(JsonNode task) {
    return task.get("candidateUsers").valueStream().anyMatch(user -> name.equals(user.asText()));
  }

  private boolean isInCandidateGroup(JsonNode task) {
    return task.get("candidateGroups").valueStream().anyMatch(one -> groups.contains(one.asText()));
  }

  private static String text(JsonNode item, String name) {
    return item.get(name).asText();
  }
}
