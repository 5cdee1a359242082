package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.model.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.model.dmn.DmnModelInstance;
import org.camunda.bpm.model.dmn.instance.BusinessKnowledgeModel;
import org.camunda.bpm.model.dmn.instance.Decision;
import org.camunda.bpm.model.dmn.instance.DrgElement;
import org.camunda.bpm.model.dmn.instance.InformationRequirement;
import org.camunda.bpm.model.dmn.instance.KnowledgeRequirement;

/// Checks what decisions require of each other. A required decision is evaluated again for each
/// that requires it, so a few dozen of them can ask for more evaluations than will ever end.
final class Requirements {
  static final int MAX_EVALUATIONS = 10_000;

  /// Each takes some of the stack.
  static final int MAX_DEPTH = 100;

  private final Problems problems;
  private final Map<String, Cost> costs = new HashMap<>();
  private final Set<String> open = new LinkedHashSet<>();

  private Requirements(Problems problems) {
    this.problems = problems;
  }

  /// What an element costs together with all that it requires.
  private record Cost(int evaluations, int depth) {
    static final Cost NONE = new Cost(0, 0);
  }

  static void check(DmnModelInstance model, Problems problems) {
    var requirements = new Requirements(problems);
    for (DrgElement element : model.getDefinitions().getDrgElements()) {
      if (!problems.isEmpty()) return;
      requirements.costOf(element);
    }
  }

  private Cost costOf(DrgElement element) {
    String id = element.getId();
    Cost known = costs.get(id);
    if (known != null) return known;
    if (!open.add(id)) {
      problems.add(
          element, "Must not require itself: %s > %s".formatted(String.join(" > ", open), id));
      return Cost.NONE;
    }
    int evaluations = 1;
    int depth = 1;
    for (DrgElement required : requiredBy(element)) {
      // What is wrong already would only be found again, deeper and deeper.
      if (!problems.isEmpty()) break;
      Cost cost = open.size() < MAX_DEPTH ? costOf(required) : new Cost(0, MAX_DEPTH);
      evaluations = Math.min(evaluations + cost.evaluations, MAX_EVALUATIONS + 1);
      depth = Math.max(depth, cost.depth + 1);
    }
    open.remove(id);
    var cost = new Cost(evaluations, depth);
    costs.put(id, cost);
    if (problems.isEmpty()) check(element, cost);
    return cost;
  }

  private void check(DrgElement element, Cost cost) {
    if (cost.depth > MAX_DEPTH) {
      problems.add(
          element,
          "Must have at most %d decisions that require each other in a row".formatted(MAX_DEPTH));
    } else if (cost.evaluations > MAX_EVALUATIONS) {
      problems.add(
          element,
          "Must not need more than %d evaluations. A decision is evaluated for each that requires it"
              .formatted(MAX_EVALUATIONS));
    }
  }

  private static List<DrgElement> requiredBy(DrgElement element) {
    return switch (element) {
      case Decision decision -> {
        var required = new ArrayList<DrgElement>();
        for (InformationRequirement requirement : decision.getInformationRequirements())
          add(requirement.getRequiredDecision(), required);
        addKnowledge(decision.getKnowledgeRequirements(), required);
        yield required;
      }
      case BusinessKnowledgeModel model -> {
        var required = new ArrayList<DrgElement>();
        addKnowledge(model.getKnowledgeRequirement(), required);
        yield required;
      }
      default -> List.of();
    };
  }

  private static void addKnowledge(
      Iterable<KnowledgeRequirement> requirements, List<DrgElement> to) {
    for (KnowledgeRequirement requirement : requirements)
      add(requirement.getRequiredKnowledge(), to);
  }

  private static void add(DrgElement element, List<DrgElement> to) {
    if (element != null) to.add(element);
  }
}
