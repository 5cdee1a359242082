package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.BaseElement;
import io.camunda.zeebe.model.bpmn.instance.SubProcess;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.adapter.bpmn.model.ProcessOutline.Role;
import io.skep.domain.engine.process.job.RetryPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.camunda.bpm.model.xml.instance.DomElement;

/// Reads retry policies from the `zeebe:property` elements whose names begin with `skep.retry.`.
final class RetryReader {
  private static final String PREFIX = "skep.retry.";
  private static final String NO_RETRY_ON = "noRetryOn";
  private static final List<String> NAMES =
      List.of("backoff", "multiplier", "maxBackoff", "jitter", NO_RETRY_ON, "maxTimeouts");

  private RetryReader() {}

  /// Returns the retry policies of a process and its elements, by ID. An element without one
  /// inherits the policy of the nearest enclosing sub-process. An invalid policy is reported and
  /// omitted, because earlier releases deployed models with arbitrary properties, which must keep
  /// running.
  static Map<String, RetryPolicy> read(ProcessOutline outline, Problems problems) {
    var policies = new HashMap<String, RetryPolicy>();
    add(outline.process(), policies, problems);
    for (Placed placed : outline.nodes()) {
      if (placed.role() != Role.ITSELF) continue;
      // Sub-processes come before what they hold.
      if (placed.node().getParentElement() instanceof SubProcess around) {
        RetryPolicy inherited = policies.get(around.getId());
        if (inherited != null) policies.put(placed.node().getId(), inherited);
      }
      add(placed.node(), policies, problems);
    }
    return policies.isEmpty() ? Map.of() : policies;
  }

  private static void add(BaseElement element, Map<String, RetryPolicy> to, Problems problems) {
    List<DomElement> properties = propertiesOf(element);
    if (properties.isEmpty()) return;
    try {
      to.put(element.getId(), policyOf(properties));
    } catch (IllegalArgumentException e) {
      problems.add(element, "Properties '%s*': %s".formatted(PREFIX, e.getMessage()));
    }
  }

  private static List<DomElement> propertiesOf(BaseElement element) {
    var found = new ArrayList<DomElement>(0);
    for (DomElement extension : Extensions.of(element)) {
      if (!extension.getLocalName().equals("properties")) continue;
      for (DomElement property : extension.getChildElements())
        if (attribute(property, "name").strip().startsWith(PREFIX)) found.add(property);
    }
    return found;
  }

  private static RetryPolicy policyOf(List<DomElement> properties) {
    var settings = new HashMap<String, String>();
    var errors = new ArrayList<String>();
    for (DomElement property : properties) {
      String name = attribute(property, "name").strip().substring(PREFIX.length());
      String value = attribute(property, "value");
      if (!NAMES.contains(name))
        throw new IllegalArgumentException(
            "Expected one of %s, but the name is '%s'".formatted(String.join(", ", NAMES), name));
      if (name.equals(NO_RETRY_ON)) errors.add(value);
      else if (settings.put(name, value) != null)
        throw new IllegalArgumentException(
            "Expected %s once, but it is there again".formatted(name));
    }
    return RetryPolicy.parse(
        settings.getOrDefault("backoff", ""),
        settings.getOrDefault("multiplier", ""),
        settings.getOrDefault("maxBackoff", ""),
        settings.getOrDefault("jitter", ""),
        errors,
        settings.getOrDefault("maxTimeouts", ""));
  }

  private static String attribute(DomElement element, String name) {
    return Objects.requireNonNullElse(element.getAttribute(name), "");
  }
}
