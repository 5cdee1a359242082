package io.skep.domain.expression;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The compiled decisions of a deployed DMN file, with their dependencies. Stateless and safe to
/// share between partitions.
public interface DecisionModel {

  /// The ID of the decision requirements graph, unique in a deployment.
  String id();

  String name();

  /// The namespace of the file's definitions; empty if there is none.
  String namespace();

  /// The rules that the file selects with [ModelRules#PROPERTY]; `null` if it selects none.
  default @Nullable ModelRules rules() {
    return null;
  }

  /// Why a new version with these rules cannot be deployed, in the form of
  /// [ProcessReader.Unreadable]; empty if it can. Versions that exist keep running.
  default String objections(ModelRules rules) {
    return "";
  }

  /// As [#objections(ModelRules)], for a file that has never been deployed.
  default String objections() {
    ModelRules selected = rules();
    return objections(selected == null ? ModelRules.CURRENT : selected);
  }

  /// The decision tables whose result depends on the rules, as far as the file shows it.
  /// Differences within FEEL expressions are not included.
  default List<RuleDifference> ruleDifferences() {
    return List.of();
  }

  /// The decisions in file order; may be empty.
  List<Decision> decisions();

  /// Evaluates a decision and all that it requires against the variables of a scope. Errors in the
  /// model or the variables are returned as a failure, never thrown.
  ///
  /// @param decisionId the ID of one of [#decisions]
  DecisionOutcome evaluate(String decisionId, EvaluationContext context);

  /// One decision of the file.
  ///
  /// @param versionTag empty if the model gives it none
  record Decision(String id, String name, String versionTag) {}

  /// A reason why a result can differ between rules with and without a feature.
  ///
  /// @param decisionId the ID of the decision or knowledge model that contains the table
  /// @param text complete sentences that name the decision and say what differs
  record RuleDifference(String decisionId, Feature feature, String text) {}
}
