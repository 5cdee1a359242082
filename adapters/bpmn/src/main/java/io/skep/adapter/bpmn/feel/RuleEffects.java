package io.skep.adapter.bpmn.feel;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.expression.RuleEffect;
import io.skep.domain.expression.RuleEffect.Kind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.jspecify.annotations.NullMarked;

/// Collects the places of one file whose results differ between two sets of rules.
@NullMarked
public final class RuleEffects {
  private static final int QUOTED_CHARS = 80;

  private final ModelRules one;
  private final ModelRules other;
  private final ConstantComparison constants = new ConstantComparison();
  private final Set<RuleEffect> found = new LinkedHashSet<>();

  public RuleEffects(ModelRules one, ModelRules other) {
    this.one = one;
    this.other = other;
  }

  /// Whether only one of the two sets has a feature.
  public boolean compares(Feature feature) {
    return one.has(feature) != other.has(feature);
  }

  /// In the order in which they were added, without repetitions.
  public List<RuleEffect> all() {
    return List.copyOf(found);
  }

  /// The place for an element of a process, or for a decision.
  public Place at(String definitionId, String elementId) {
    return new Place(definitionId, elementId);
  }

  /// Examines the parts of an element or decision.
  public final class Place {
    private final String definitionId;
    private final String elementId;

    private Place(String definitionId, String elementId) {
      this.definitionId = definitionId;
      this.elementId = elementId;
    }

    /// Adds an effect, if its feature is compared.
    public void add(Feature feature, Kind kind, String text) {
      if (compares(feature))
        found.add(new RuleEffect(definitionId, elementId, feature, kind, text));
    }

    /// Examines which values the sources of all input or all output mappings read.
    public void mappings(List<Mapping> mappings, boolean areOutputs) {
      if (!compares(Feature.MAPPINGS_AS_ONE_CONTEXT)) return;
      for (MappingEffects.Found each : MappingEffects.of(mappings, areOutputs))
        add(Feature.MAPPINGS_AS_ONE_CONTEXT, each.kind(), each.text());
    }

    /// Examines an expression, or the unary tests of a cell.
    public void expression(ParsedExpression expression) {
      if (!compares(Feature.STANDARD_EXPRESSIONS)) return;
      boolean hadSteps = !constants.isExhausted();
      String effect = ExpressionEffects.of(expression.expression(), constants);
      if (effect != null)
        add(
            Feature.STANDARD_EXPRESSIONS,
            Kind.CORRECTED,
            "The expression '%s' %s.".formatted(quoted(expression), effect));
      if (hadSteps && constants.isExhausted())
        add(
            Feature.STANDARD_EXPRESSIONS,
            Kind.CORRECTED,
            "From the expression '%s' on, the constants of this file were not compared, because they take too long. Their results may differ."
                .formatted(quoted(expression)));
    }

    /// Examines the cluster variables of an expression that can be evaluated without an instance.
    ///
    /// @param occasion begins a sentence, such as "In a start event"
    public void withoutInstance(ParsedExpression expression, String occasion) {
      if (!compares(Feature.TENANT_VARIABLES_WITHOUT_INSTANCE)) return;
      for (List<String> path : new FreeNames().of(expression.expression())) {
        String name = String.join(".", path);
        if (name.matches("(?s)camunda\\.vars\\.(env|tenant)(\\..*)?"))
          add(
              Feature.TENANT_VARIABLES_WITHOUT_INSTANCE,
              Kind.ENVIRONMENT,
              "%s, '%s' sees only global cluster variables under the rules of 0.4. Under later rules it also sees those of the tenant."
                  .formatted(occasion, name));
      }
    }
  }

  private static String quoted(ParsedExpression expression) {
    String text = expression.text().strip().replaceAll("\\s+", " ");
    return ConstantComparison.excerpt(text, 0, QUOTED_CHARS);
  }
}
