package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;

/// Incidents stay open, so that nothing that has failed runs by itself after the move.
final class Incidents {
  private Incidents() {}

  /// Needs the jobs of the activities.
  static void read(Member member, List<Job> jobs) {
    List<JsonNode> all = member.list("/incident");
    all.sort(Comparator.comparing(incident -> text(incident, "id"), ActivityTree.BY_AGE));
    for (JsonNode incident : all) {
      // The engine repeats the incident of a called instance at each call activity above it.
      String cause = text(incident, "causeIncidentId");
      if (cause.isEmpty() || cause.equals(text(incident, "id"))) add(incident, jobs, member);
    }
    for (Job job : jobs) {
      if (job.told().hasNonNull("exceptionMessage") && job.told().path("retries").asInt() > 0)
        member
            .notes()
            .read(job.activityId(), "Its job has failed and has retries left: it is retried here");
      if (job.told().path("suspended").asBoolean() && !member.isSuspended())
        member.notes().lost(job.activityId(), "The suspension of its job: it runs here");
    }
  }

  private static void add(JsonNode told, List<Job> jobs, Member member) {
    String type = text(told, "incidentType");
    String subject = text(told, "configuration");
    String message = text(told, "incidentMessage");
    if (jobs.stream().anyMatch(job -> job.isTimer() && job.id().equals(subject))) {
      member
          .notes()
          .lost(
              text(told, "activityId"),
              "The incident of its timer, which fires again here: " + message);
      return;
    }
    Activity activity = member.tree().innermost(text(told, "executionId"), "an incident");
    ObjectNode incident;
    if (type.equals("failedExternalTask")
        && activity.members.get("job") instanceof ObjectNode job) {
      incident = job.putObject("incident");
    } else if (type.equals("failedJob") && activity.state != Activity.State.ACTIVE) {
      incident = activity.members.withArray("incidents").addObject();
    } else {
      // It holds nothing up there. Here it would.
      member
          .notes()
          .lost(activity.node.id(), "The incident of the type '%s': %s".formatted(type, message));
      return;
    }
    incident.put("id", text(told, "id")).put("message", message.isEmpty() ? type : message);
  }
}
