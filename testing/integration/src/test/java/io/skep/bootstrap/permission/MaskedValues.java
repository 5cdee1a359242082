package io.skep.bootstrap.permission;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Plants [Things#MARKER] in masked variables, and reads as an administrator what is stored.
public final class MaskedValues {
  /// The masks. `limit` is a cluster variable.
  public static final String PATTERNS = "amount,*Iban,limit";

  private static final String AMOUNT = "{\"variables\":{\"amount\":{amount}}}";

  private final Things things;

  /// Also deploys the processes that `writes.txt` needs.
  public MaskedValues(Things things) {
    this.things = things;
    things.deploy("writes.bpmn", Things.file("writes.bpmn"), "deploymentKey");
    things.find("message-start-events", "\"toolName\":\"fileClaim\"", "toolName");
  }

  /// Plants the marker where [Things] has none: in local variables, a long value, a failed job with
  /// an incident, cluster variables, a draft, a completed task and an ended instance.
  ///
  /// @return other keys for the names in a row, such as a completed task for `{task}`
  public Map<String, List<String>> plant() {
    String element =
        things.find("tasks", "\"processInstanceKey\":\"{instance}\"", "elementInstanceKey");
    things.run(
        "PUT /v2/element-instances/" + element + "/variables",
        "{\"local\":true,\"variables\":{\"amount\":{amount},\"longIban\":\"%s\"}}"
            .formatted(Things.MARKER.repeat(1000)));
    things.run(
        "POST /v2/jobs/{newJob}/failure", "{\"retries\":0,\"variables\":{\"amount\":{amount}}}");
    for (String scope : List.of("global", "tenants/{tenant}"))
      things.run("PUT /v2/cluster-variables/" + scope + "/limit", "{\"value\":{amount}}");
    String drafted = things.fill("{newDraftedTask}");
    String completed = things.fill("{newTask}");
    things.run("POST /v2/tasks/" + completed + "/completion", AMOUNT);
    things.find(
        "tasks", "\"userTaskKey\":\"%s\",\"state\":\"COMPLETED\"".formatted(completed), "state");
    return Map.of(
        "{task}", List.of(drafted, completed),
        "{taskVariable}", List.of(drafted + "-amount", completed + "-amount"),
        "{instance}", List.of(things.fill("{newEndedInstance}")));
  }

  /// Changes a masked variable of `{instance}`.
  public void change() {
    things.run(
        "PUT /v2/element-instances/{instance}/variables",
        "{\"variables\":{\"amount\":[{amount},\"{unique}\"]}}");
  }

  /// Waits for the instance that has this note, and returns its values of `amount` in all scopes.
  public List<String> inInstanceWith(String note) {
    String instance = things.find("variables", noteFilter(note), "processInstanceKey");
    return search("\"name\":\"amount\",\"processInstanceKey\":\"%s\"".formatted(instance));
  }

  /// Returns whether a variable has this note.
  public boolean isStored(String note) {
    return !search(noteFilter(note)).isEmpty();
  }

  /// Returns the value of a variable in a draft, or nothing if the draft does not have it.
  ///
  /// @param save the call that saves the draft
  public List<String> inDraft(String save, String name) {
    var values = new ArrayList<String>();
    for (JsonNode variable : McpTools.read(things.run(save + "/search", ""))) {
      if (variable.get("name").asText().equals(name) && variable.hasNonNull("draft"))
        values.add(variable.at("/draft/value").asText());
    }
    return values;
  }

  private static String noteFilter(String note) {
    return "\"name\":\"note\",\"value\":\"\\\"%s\\\"\"".formatted(note);
  }

  private List<String> search(String filter) {
    return McpTools.read(
            things.run("POST /v2/variables/search", "{\"filter\":{%s}}".formatted(filter)))
        .findValuesAsText("value");
  }
}
