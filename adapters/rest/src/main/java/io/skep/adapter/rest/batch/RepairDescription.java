package io.skep.adapter.rest.batch;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.batch.VariableUpdate;
import io.skep.port.in.query.IncidentSummary;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Describes a batch operation on incidents. It names the properties of the filter without their
/// values, which can be personal data.
final class RepairDescription {
  private static final int MOST_ELEMENTS = 3;

  /// All selected incidents are active, and the console limits their time in `$or`.
  private static final Set<String> UNNAMED = Set.of("state", "$or");

  private RepairDescription() {}

  /// @param body of the request
  static String of(BatchWork work, IncidentSummary incidents, JsonNode body) {
    String places =
        incidents.elements().stream()
            .limit(MOST_ELEMENTS)
            .map(each -> each.id() + " in " + each.processDefinitionId())
            .collect(joining(", "));
    String properties =
        Stream.of("filter", "instanceFilter")
            .flatMap(name -> body.path(name).propertyStream())
            .map(Map.Entry::getKey)
            .filter(name -> !UNNAMED.contains(name))
            .map(RepairDescription::inWords)
            .distinct()
            .collect(joining(", "));
    return action(work)
        + (places.isEmpty() ? "" : " at " + places)
        + (incidents.elements().size() > MOST_ELEMENTS ? " and other elements" : "")
        + (properties.isEmpty() ? "" : ", selected by " + properties);
  }

  /// Turns `processDefinitionId` into `process`, and `errorType` into `error type`.
  private static String inWords(String property) {
    return property
        .replaceFirst("(?<=^process|^tenant|^element)(Definition)?Id$", "")
        .replaceAll("(?=[A-Z])", " ")
        .toLowerCase(Locale.ROOT);
  }

  private static String action(BatchWork work) {
    VariableUpdate update = work.variableUpdate();
    if (update == null) return work.withCurrentInputs() ? "Retry with current inputs" : "Retry";
    return "Set " + update.name() + (update.retries() ? " and retry" : "");
  }
}
