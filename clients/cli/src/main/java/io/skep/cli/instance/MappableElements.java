package io.skep.cli.instance;

import static java.util.stream.Collectors.toCollection;

import io.skep.api.model.ModelDescription;
import io.skep.api.model.ModelElement;
import io.skep.cli.connection.ModelDescriptions;
import io.skep.cli.connection.Server;
import io.skep.mover.model.Node;
import io.skep.mover.model.Outline;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the activities, events and gateways of a process, which a migration maps by their IDs.
final class MappableElements {
  private static final Pattern TYPES =
      Pattern.compile(".*(Task|Event|Gateway)|task|subProcess|adHocSubProcess|callActivity");

  private MappableElements() {}

  /// Returns the IDs in document order.
  ///
  /// @param processId a file can contain several processes
  static Set<String> of(Server server, String processDefinitionKey, String processId) {
    return ModelDescriptions.find(server, processDefinitionKey)
        .map(model -> described(model, processId))
        .orElseGet(() -> ofEarlierServer(server, processDefinitionKey, processId))
        .collect(toCollection(LinkedHashSet::new));
  }

  private static Stream<String> described(ModelDescription model, String processId) {
    return model.elements().stream()
        .filter(each -> each.processDefinitionId().equals(processId))
        .filter(each -> TYPES.matcher(each.type()).matches())
        .map(ModelElement::elementId);
  }

  /// The mover reads the files of any engine, which includes earlier releases.
  private static Stream<String> ofEarlierServer(Server server, String key, String processId) {
    byte[] file = server.file("/process-definitions/" + key + "/xml");
    return Outline.of(processId, file).processes().stream()
        .filter(process -> process.id().equals(processId))
        .flatMap(MappableElements::withDescendants)
        .filter(node -> !node.id().isEmpty() && TYPES.matcher(node.kind()).matches())
        .map(Node::id);
  }

  private static Stream<Node> withDescendants(Node node) {
    return Stream.concat(
        Stream.of(node), node.children().stream().flatMap(MappableElements::withDescendants));
  }
}
