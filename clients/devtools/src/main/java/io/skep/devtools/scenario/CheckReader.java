package io.skep.devtools.scenario;

import io.skep.analysis.scenario.Check;
import io.skep.analysis.scenario.Check.ExpectedIncident;
import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.domain.engine.process.incident.IncidentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Reads the expectations of a scenario.
final class CheckReader {
  private static final List<String> KEYS =
      List.of("state", "path", "visited", "notVisited", "waitsAt", "variables", "incidents");
  private static final List<String> STATES =
      Stream.of(InstanceState.values()).map(InstanceState::word).toList();
  private static final List<String> INCIDENT_TYPES =
      Stream.of(IncidentType.values()).map(Enum::name).toList();

  private CheckReader() {}

  static List<Check> read(YamlValue expect) {
    var checks = new ArrayList<Check>();
    expect.allowing(KEYS).map().forEach((key, value) -> checks.add(read(key, value)));
    if (checks.isEmpty())
      throw new MalformedScenario(
          expect.line(),
          "Add one of the keys %s under 'expect'".formatted(String.join(", ", KEYS)));
    return checks;
  }

  private static Check read(String key, YamlValue value) {
    int line = value.line();
    return switch (key) {
      case "state" ->
          new Check.HasState(
              line, InstanceState.valueOf(value.oneOf(STATES).toUpperCase(Locale.ROOT)));
      case "path" -> new Check.HasPath(line, value.ids());
      case "visited" -> new Check.Visited(line, value.ids());
      case "notVisited" -> new Check.NotVisited(line, value.ids());
      case "waitsAt" -> new Check.WaitsAt(line, value.ids());
      case "variables" -> new Check.HasVariables(line, value.variables());
      default -> {
        List<YamlValue> items = value.kind() == YamlValue.Kind.LIST ? value.list() : List.of(value);
        yield new Check.HasIncidents(line, items.stream().map(CheckReader::incident).toList());
      }
    };
  }

  private static ExpectedIncident incident(YamlValue item) {
    if (item.kind() != YamlValue.Kind.MAP) return new ExpectedIncident(item.id(), null, "");
    item.allowing(List.of("element", "type", "message"));
    return new ExpectedIncident(
        item.get("element").id(),
        item.has("type") ? IncidentType.valueOf(item.get("type").oneOf(INCIDENT_TYPES)) : null,
        item.text("message"));
  }
}
