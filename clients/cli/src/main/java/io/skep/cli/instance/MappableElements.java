package io.skep.cli.instance;

import static java.util.stream.Collectors.toCollection;

import io.skep.api.model.ModelElement;
import io.skep.cli.connection.ModelDescriptions;
import io.skep.cli.connection.Server;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the activities, events and gateways of a process, which a migration maps by their IDs.
final class MappableElements {
  private static final Pattern TYPES =
      Pattern.compile(".*(Task|Event|Gateway)|task|subProcess|adHocSubProcess|callActivity");

  private MappableElements() {}

  /// Returns the IDs in document order.
  ///
  /// @param processId a file can contain several processes
  static Set<String> of(Server server, String processDefinitionKey, String processId) {
    return ModelDescriptions.of(server, processDefinitionKey).elements().stream()
        .filter(each -> each.processDefinitionId().equals(processId))
        .filter(each -> TYPES.matcher(each.type()).matches())
        .map(ModelElement::elementId)
        .collect(toCollection(LinkedHashSet::new));
  }
}
