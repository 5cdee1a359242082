package io.skep.domain.expression;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import org.jspecify.annotations.NullMarked;

/// A place in a process or decision whose result depends on its [ModelRules].
///
/// @param definitionId the ID of the process or decision
/// @param elementId the ID of the element; in a decision, that of the decision
/// @param feature what the later rules have, and the earlier ones lack
/// @param text complete sentences that say what each of the rules gives
@NullMarked
public record RuleEffect(
    String definitionId, String elementId, Feature feature, Kind kind, String text) {

  /// Which of the results the author of the model wanted, as far as the file shows it.
  public enum Kind {
    /// The earlier rules can give a wrong value.
    CORRECTED,
    /// With the later rules, a mapping misses what a mapping above it sets. Probably a mistake.
    MISSED_MAPPING,
    /// The same, in a form that correct models have too.
    OUTER_VALUE,
    /// Another value, and either can be right.
    CHANGED_VALUE,
    /// It depends on something outside the file, such as the response of a server.
    ENVIRONMENT
  }

  /// Whether the place can give different results under two sets of rules, in either order.
  public boolean differs(ModelRules one, ModelRules other) {
    return one.has(feature) != other.has(feature);
  }

  /// Whether the place can give a wrong value under these rules.
  public boolean isWrongUnder(ModelRules rules) {
    return kind == Kind.CORRECTED && !rules.has(feature);
  }
}
