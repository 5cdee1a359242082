package io.skep.mover.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.deploy.Name.Kind;
import io.skep.mover.model.Node;
import io.skep.mover.model.Outline;
import io.skep.mover.model.Tag;
import io.skep.mover.source.Resource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// What a file defines and refers to.
///
/// @param timed the processes that have a timer start event
record Contents(List<Name> defined, List<Reference> references, List<Name> timed) {

  /// @param binding `latest`, `deployment` or `versionTag`
  record Reference(Name name, String binding) {}

  /// A file that cannot be read has nothing; its deployment will say why.
  static Contents of(String tenantId, Resource file) {
    var contents = new Contents(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    String name = file.name();
    try {
      switch (name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
        case "bpmn", "xml" -> contents.addModel(tenantId, Outline.of(name, file.content()));
        case "dmn" -> contents.addDecisions(tenantId, Outline.xml(name, file.content()));
        case "form" -> contents.defined.add(new Name(Kind.FORM, tenantId, id(file)));
        case "rpa" -> contents.defined.add(new Name(Kind.OTHER, tenantId, id(file)));
        default -> contents.defined.add(new Name(Kind.OTHER, tenantId, name));
      }
    } catch (ClientException | IOException _) {
      contents.defined.add(new Name(Kind.OTHER, tenantId, name));
    }
    return contents;
  }

  /// Whether it works only beside the files that it was deployed with.
  boolean isBound() {
    return references.stream().anyMatch(reference -> reference.binding.equals("deployment"));
  }

  private static String id(Resource file) throws IOException {
    JsonNode json = Json.MAPPER.readTree(file.content());
    return json.path("id").asText(file.name());
  }

  private void addDecisions(String tenantId, Tag definitions) {
    defined.add(new Name(Kind.DECISIONS, tenantId, definitions.attribute("id")));
    for (Tag decision : definitions.all("decision"))
      defined.add(new Name(Kind.DECISION, tenantId, decision.attribute("id")));
  }

  private void addModel(String tenantId, Outline model) {
    for (Node process : model.processes()) {
      if (!Set.of("true", "1").contains(process.tag().attribute("isExecutable"))) continue;
      Name name = Name.ofProcess(tenantId, process.id());
      defined.add(name);
      if (process.children().stream()
          .anyMatch(node -> node.kind().equals("startEvent") && node.eventKind().equals("timer")))
        timed.add(name);
    }
    for (Node node : model.nodes()) {
      refer(tenantId, node, Kind.PROCESS, "processId", "calledElement");
      refer(tenantId, node, Kind.DECISION, "decisionId", "calledDecision");
      refer(tenantId, node, Kind.FORM, "formId", "formDefinition");
      refer(tenantId, node, Kind.OTHER, "resourceId", "linkedResources", "linkedResource");
    }
  }

  private void refer(String tenantId, Node node, Kind kind, String attribute, String... path) {
    for (Tag extensions : node.tag().all("extensionElements"))
      for (Tag link : extensions.all(path)) {
        String id = link.attribute(attribute).strip();
        if (id.isEmpty()) continue;
        String binding = link.attribute("bindingType");
        references.add(
            new Reference(
                new Name(kind, tenantId, id.startsWith("=") ? "" : id),
                binding.isEmpty() ? "latest" : binding));
      }
  }
}
