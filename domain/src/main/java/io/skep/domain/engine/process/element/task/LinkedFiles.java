package io.skep.domain.engine.process.element.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ReleaseBindings;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/// Resolves the linked files of a task to resource keys, and passes them to the worker in the job
/// header `linkedResources`.
final class LinkedFiles {
  private static final String HEADER = "linkedResources";

  private LinkedFiles() {}

  /// The task's headers plus the one for its files, whose value is a JSON list of objects as a
  /// string.
  ///
  /// @return `null` if a file is missing, which raises an incident
  static JsonObject headers(ElementInstance self, JobTask task, Turn turn) {
    var files = new ArrayList<String>();
    for (LinkedFile linked : task.linked()) {
      DeployedResource found = find(self, linked, turn);
      if (found == null) return null;
      var file = new JsonObject.Builder();
      file.append("resourceKey", Json.quote(Long.toString(found.key())));
      file.append("resourceType", Json.quote(linked.type()));
      if (!linked.linkName().isEmpty()) file.append("linkName", Json.quote(linked.linkName()));
      files.add(new String(file.build().text(), UTF_8));
    }
    var headers = new JsonObject.Builder();
    JsonObject own = task.headers();
    for (int i = 0; i < own.size(); i++)
      if (!own.name(i).equals(HEADER)) headers.append(own.name(i), own, i);
    return headers.append(HEADER, Json.quote(list(files))).build();
  }

  private static String list(List<String> files) {
    return "[" + String.join(",", files) + "]";
  }

  private static DeployedResource find(ElementInstance self, LinkedFile linked, Turn turn) {
    String id = Extraction.text(self, linked.id(), turn);
    if (id == null) return null;
    DeployedResource found =
        ReleaseBindings.resource(linked.kind(), id, linked.binding(), self, turn);
    if (found == null)
      Incidents.raiseQuoting(
          self,
          IncidentType.RESOURCE_NOT_FOUND,
          "Expected to find a resource with id '%s'%s, but there is none. Deploy it, and resolve the incident."
              .formatted(id, linked.binding().describe()),
          List.of(linked.id()),
          turn);
    return found;
  }
}
