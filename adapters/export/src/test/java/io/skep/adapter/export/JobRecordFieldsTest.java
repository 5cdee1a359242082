package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.export.stream.PackedJson;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.EndEvent;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Searches and records expose the same job fields. A new field must be in both, or be listed here.
class JobRecordFieldsTest {
  /// Names of the record protocol that differ from those of the REST API.
  private static final Map<String, String> SEARCHED_AS =
      Map.of(
          "bpmnProcessId",
          "processDefinitionId",
          "jobKind",
          "kind",
          "jobListenerEventType",
          "listenerEventType",
          "jobLeaseToken",
          "isLeased");

  /// A record has these in its key, intent and timestamp, or only for some events and contexts.
  private static final Set<String> NOT_IN_EVERY_RECORD =
      Set.of(
          "jobKey",
          "state",
          "creationTime",
          "lastUpdateTime",
          "endTime",
          "failureTime",
          "assignmentTime",
          "failureCount",
          "failures",
          "nextRetryTime",
          "isReleased",
          "activationNumber",
          "errorCode",
          "errorMessage",
          "hasFailedWithRetriesLeft",
          "isDenied",
          "deniedReason",
          "businessId",
          "rootProcessInstanceKey");

  private static final Set<String> NOT_SEARCHED =
      Set.of("elementType", "processDefinitionVersion", "version");

  @Test
  void shouldExportEverySearchableField() {
    Set<String> missing = searchable();
    missing.removeAll(exported());

    assertEquals(new TreeSet<>(NOT_IN_EVERY_RECORD), missing);
  }

  @Test
  void shouldDeclareEveryExportedFieldForSearches() {
    Set<String> missing = exported();
    missing.removeAll(searchable());

    assertEquals(new TreeSet<>(NOT_SEARCHED), missing);
  }

  private static Set<String> searchable() {
    var names = new TreeSet<String>();
    Entity.JOB.fields().forEach(field -> names.add(field.name()));
    return names;
  }

  @Test
  void shouldExportThePriorityAndTheLeaseOfAJob() {
    JsonObject value = created();
    assertEquals("5", new String(value.value(value.indexOf("priority")), UTF_8));
    assertEquals(
        "\"0000000000000006\"", new String(value.value(value.indexOf("jobLeaseToken")), UTF_8));
  }

  private static JsonObject created() {
    var definition =
        new ProcessDefinition(
            new DeployedProcess("order", 1, 1, null, "<default>", false), null, 1);
    var place =
        new Place(
            3,
            2,
            2,
            definition,
            new EndEvent(
                new Node(
                    0,
                    "task",
                    ElementType.END_EVENT,
                    0,
                    List.of(),
                    List.of(),
                    null,
                    null,
                    List.of(),
                    List.of())));
    var details = new JobOrigin.Details(JobKind.BPMN_ELEMENT, JsonObject.empty(), 5, 6, 0);
    var created = new JobEvent.JobCreated(new JobOrigin(4, "work", place, details), 3);
    JsonLine line = new JsonLine().begin();
    JobRecordMapper.of(created, null, null).value().accept(line);
    return JsonObject.parse(PackedJson.text(line.end()));
  }

  private static Set<String> exported() {
    JsonObject value = created();
    var names = new TreeSet<String>();
    for (int i = 0; i < value.size(); i++)
      names.add(SEARCHED_AS.getOrDefault(value.name(i), value.name(i)));
    return names;
  }
}
