package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.model.Tag;
import io.skep.mover.source.Notes;
import java.time.Instant;
import java.util.List;

/// External tasks become jobs, and user tasks stay what people have made of them.
final class Tasks {
  private static final int MAX_PRIORITY = 100;

  private Tasks() {}

  /// @param now for notes alone: the instance does not depend on when it is read
  static void read(Member member, Instant now) {
    List<Activity> active =
        member.activities().stream()
            .filter(activity -> activity.state == Activity.State.ACTIVE && !activity.isBody)
            .toList();
    long waiting = active.stream().filter(each -> each.node.kind().equals("userTask")).count();
    if (waiting > 0) {
      List<JsonNode> tasks = member.list("/task");
      if (tasks.size() < waiting)
        throw new Changed("some of its tasks have ended, or are hidden from this user");
      for (JsonNode task : tasks) userTask(task, member);
    }
    List<Activity> jobs = active.stream().filter(activity -> !jobType(activity).isEmpty()).toList();
    if (jobs.isEmpty()) return;
    for (JsonNode task : member.list("/external-task")) externalTask(task, member, now);
    for (Activity activity : jobs)
      if (!activity.members.has("job"))
        member
            .notes()
            .workedOut(activity.node.id(), "It waits without an external task, and gets a job");
  }

  private static void externalTask(JsonNode task, Member member, Instant now) {
    Activity activity = member.tree().find(text(task, "activityInstanceId"));
    if (activity == null) throw new Changed("it has an external task outside its activities");
    activity.existedAt(Times.of(task, "createTime"));
    ObjectNode job = activity.members.putObject("job").put("id", text(task, "id"));
    // A static type comes from the model, which the user may have edited.
    if (jobType(activity).startsWith("=")) job.put("type", text(task, "topicName"));
    if (task.hasNonNull("retries")) job.put("retries", Math.max(0, task.get("retries").asInt()));
    long priority = task.path("priority").asLong();
    if (priority != 0)
      job.put("priority", Math.clamp(priority, Integer.MIN_VALUE, Integer.MAX_VALUE));

    Instant lockedUntil = Times.of(task, "lockExpirationTime");
    if (lockedUntil == null || job.path("retries").asInt(1) == 0) return;
    // The engine keeps a worker's lock and the back-off after a failure in one field.
    boolean hasFailed = task.hasNonNull("errorMessage") || task.hasNonNull("retries");
    if (hasFailed) job.put("retryAt", lockedUntil.toString());
    if (!lockedUntil.isAfter(now)) return;
    member
        .notes()
        .lost(
            activity.node.id(),
            (hasFailed
                    ? "The result of worker '%s', if it is retrying right now: the job can be activated here from %s"
                    : "The result of worker '%s', which has locked the task until %s: the job can be activated again here")
                .formatted(text(task, "workerId"), lockedUntil));
  }

  private static void userTask(JsonNode task, Member member) {
    // A sub-task belongs to a task, and to no activity.
    if (task.hasNonNull("parentTaskId") && !task.hasNonNull("executionId")) return;
    Activity activity = member.tree().innermost(text(task, "executionId"), "a task");
    String elementId = activity.node.id();
    if (!elementId.equals(text(task, "taskDefinitionKey")))
      throw new Changed("it has a task outside its activities");
    Instant createdAt = Times.of(task, "created");
    activity.existedAt(createdAt);
    Notes notes = member.notes();
    if (activity.node.tag().child("extensionElements", "userTask") == null) {
      notes.lost(elementId, "The task's assignment and dates: the model implements it as a job");
      return;
    }
    ObjectNode userTask = activity.members.putObject("userTask").put("id", text(task, "id"));
    if (createdAt != null) userTask.put("createdAt", createdAt.toString());
    if (!text(task, "assignee").isEmpty()) userTask.put("assignee", text(task, "assignee"));
    List<JsonNode> links =
        member
            .api()
            .get("/task/%s/identity-links?type=candidate", text(task, "id"))
            .valueStream()
            .toList();
    candidates(links, "groupId", userTask.putArray("candidateGroups"));
    candidates(links, "userId", userTask.putArray("candidateUsers"));
    Instant due = Times.of(task, "due");
    if (due != null) userTask.put("dueDate", due.toString());
    Instant followUp = Times.of(task, "followUp");
    if (followUp != null) userTask.put("followUpDate", followUp.toString());
    int priority = task.path("priority").asInt();
    userTask.put("priority", Math.clamp(priority, 0, MAX_PRIORITY));
    if (priority < 0 || priority > MAX_PRIORITY)
      notes.lost(elementId, "The task's priority %d: here it is 0 to 100".formatted(priority));
    noteLosses(task, activity, notes);
  }

  private static void noteLosses(JsonNode task, Activity activity, Notes notes) {
    String elementId = activity.node.id();
    if (text(task, "delegationState").equals("PENDING"))
      notes.lost(
          elementId,
          "The delegation by '%s': '%s' completes the task, instead of handing it back"
              .formatted(text(task, "owner"), text(task, "assignee")));
    else if (task.hasNonNull("owner"))
      notes.lost(elementId, "The task's owner '%s'".formatted(text(task, "owner")));
    String name = text(task, "name");
    if (!name.isEmpty() && !name.equals(activity.node.tag().attribute("name")))
      notes.lost(elementId, "The task's own name: it has the name from the model here");
  }

  private static void candidates(List<JsonNode> links, String field, ArrayNode names) {
    links.stream()
        .map(link -> text(link, field))
        .filter(name -> !name.isEmpty())
        .distinct()
        .sorted()
        .forEach(names::add);
  }

  /// As the model writes it; empty if the activity offers no job.
  private static String jobType(Activity activity) {
    Tag definition = activity.node.tag().child("extensionElements", "taskDefinition");
    return definition == null ? "" : definition.attribute("type");
  }
}
