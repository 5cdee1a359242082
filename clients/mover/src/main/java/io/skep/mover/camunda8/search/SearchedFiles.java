package io.skep.mover.camunda8.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.api.Search;
import io.skep.mover.camunda8.draft.DeployedFile;
import io.skep.mover.camunda8.draft.DeployedFile.Kind;
import io.skep.mover.camunda8.draft.Library;
import io.skep.mover.camunda8.draft.Model;
import io.skep.mover.model.Node;
import io.skep.mover.source.Deployment;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Reads what is deployed. Forms cannot be listed: they are found by the start events and the tasks
/// that have them.
final class SearchedFiles {
  private final Searches searches;
  private final Endpoint api;
  private final Library library = new Library();
  private final Set<Long> askedForms = new HashSet<>();

  private SearchedFiles(Searches searches) {
    this.searches = searches;
    api = searches.api();
  }

  static Library read(Searches searches) {
    var files = new SearchedFiles(searches);
    for (JsonNode item : searches.all("process-definitions", Json.object())) files.process(item);
    for (JsonNode item : searches.all("decision-requirements", Json.object()))
      files.add(Kind.DECISIONS, item, "decisionRequirements", "/decision-requirements/%d/xml");
    if (searches.has("resources"))
      for (JsonNode item : searches.all("resources", Json.object()))
        files.add(Kind.OTHER, item, "resource", "/resources/%d/content/binary");
    files.formsOfOpenTasks();
    return files.library;
  }

  private void process(JsonNode item) {
    if (item.path("state").asText().equals("DELETED")) return;
    DeployedFile file = add(Kind.PROCESS, item, "processDefinition", "/process-definitions/%d/xml");
    for (Node node : Library.nodesOf(file)) {
      if (Model.extension(node, "formDefinition", "formId").isEmpty()) continue;
      if (node.kind().equals("startEvent"))
        form("/process-definitions/%d/form".formatted(file.key()));
      else
        formOfTask(
            searches.first(
                "user-tasks",
                Searches.where("processDefinitionKey", file.key()).put("elementId", node.id())));
    }
  }

  /// @param prefix of the names of the item's key and id
  private DeployedFile add(Kind kind, JsonNode item, String prefix, String path) {
    long key = item.path(prefix + "Key").asLong();
    String id = item.path(prefix + "Id").asText();
    var file =
        new DeployedFile(
            kind,
            key,
            tenantOf(item),
            id,
            item.path("version").asInt(),
            item.path("resourceName").asText(id),
            content(path.formatted(key)),
            0);
    if (file.content().length > 0) library.add(file);
    return file;
  }

  /// Empty if it has been deleted meanwhile.
  private byte[] content(String path) {
    try {
      return api.bytes(path);
    } catch (Refusal e) {
      if (e.status() == 404) return new byte[0];
      throw e;
    }
  }

  private void formsOfOpenTasks() {
    ObjectNode filter = Json.object();
    var states = filter.putObject("state").putArray("$in");
    List.of("CREATING", "CREATED", "ASSIGNING", "UPDATING").forEach(states::add);
    new Search("user-tasks")
        .matching(filter).sorted("creationDate", "ASC").stream(api, task -> task)
            .forEach(this::formOfTask);
  }

  private void formOfTask(JsonNode task) {
    long formKey = task.path("formKey").asLong(-1);
    if (formKey > 0 && askedForms.add(formKey))
      form("/user-tasks/%d/form".formatted(task.path("userTaskKey").asLong()));
  }

  private void form(String path) {
    JsonNode form = api.find(path);
    if (form == null || !form.path("schema").isTextual() || form.path("formKey").asLong() <= 0)
      return;
    String id = form.path("formId").asText();
    library.add(
        new DeployedFile(
            Kind.FORM,
            form.path("formKey").asLong(),
            tenantOf(form),
            id,
            form.path("version").asInt(),
            id + ".form",
            form.path("schema").asText().getBytes(UTF_8),
            0));
  }

  private static String tenantOf(JsonNode item) {
    return item.path("tenantId").asText(Deployment.DEFAULT_TENANT);
  }
}
