package io.skep.adapter.rest.definition;

import io.skep.adapter.rest.http.Part;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.DeploymentCommand.FileRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceNames;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads the parts `rules` of a deployment: `0.5` for all its BPMN and DMN files, or
/// `order.bpmn=0.5` for one, which takes precedence.
final class RequestedRules {
  static final String PART = "rules";

  private static final Set<String> MODEL_ENDINGS = Set.of("bpmn", "xml", "dmn");
  private static final Pattern VALUE = Pattern.compile("(.*=)?\\d+\\.\\d+\\s*");
  private static final int MAX_VALUE_BYTES = 1_024;

  private RequestedRules() {}

  /// Some clients give every part a file name, and others upload a DMN file in a part of this name.
  static boolean isRequest(Part part) {
    return part.name().equals(PART)
        && (!part.isFile()
            || (part.content().length <= MAX_VALUE_BYTES && VALUE.matcher(part.text()).matches()));
  }

  /// @throws Problem for unknown rules, a name that no BPMN or DMN file has, and contradictions
  static List<FileRules> of(List<String> values, List<Resource> files) {
    List<String> models =
        files.stream()
            .map(Resource::name)
            .filter(name -> MODEL_ENDINGS.contains(ResourceNames.ending(name)))
            .distinct()
            .toList();
    // The empty name stands for all files.
    var byName = new HashMap<String, ModelRules>();
    for (String value : values) {
      int sign = value.lastIndexOf('=');
      String name = sign < 0 ? "" : value.substring(0, sign);
      if (sign >= 0 && !models.contains(name))
        throw Problem.invalid(
            "Expected rules for a BPMN or DMN file of the deployment, but none is named '%s'"
                .formatted(name));
      ModelRules rules = named(value.substring(sign + 1).strip());
      ModelRules other = byName.put(name, rules);
      if (other != null && other != rules)
        throw Problem.invalid(
            "Expected one value of rules for %s, but got %s and %s"
                .formatted(
                    sign < 0 ? "all files" : "'" + name + "'", other.release(), rules.release()));
    }
    var requested = new ArrayList<FileRules>();
    for (String name : models) {
      ModelRules rules = byName.getOrDefault(name, byName.get(""));
      if (rules != null) requested.add(new FileRules(name, rules));
    }
    return requested;
  }

  private static ModelRules named(String release) {
    ModelRules rules = ModelRules.named(release);
    if (rules != null) return rules;
    throw Problem.invalid(
        "Expected rules to be one of %s, but got '%s'".formatted(ModelRules.names(), release));
  }
}
