package io.skep.domain.engine;

import io.skep.domain.engine.process.deployment.DecisionDefinition;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.job.secret.SecretPlace;
import io.skep.domain.engine.process.variable.MappedSources;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ExpressionObserver;
import io.skep.domain.json.JsonObject;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Evaluates the expressions and decisions of a [Turn], with the turn's time and seed.
@NullMarked
public final class Evaluator {
  private final ScopeContext context;

  /// What the current turn has evaluated last, and in which scope.
  private @Nullable Expression last;

  private long lastScopeKey;

  Evaluator(ScopeContext context) {
    this.context = context;
  }

  void beginTurn() {
    last = null;
  }

  /// The variables that the last expression of this turn names, with those from which they are
  /// mapped; empty if it has evaluated none.
  ///
  /// @param self stands in for a scope that no longer exists
  public List<String> lastVariables(ElementInstance self, State state) {
    if (last == null) return List.of();
    var names = new LinkedHashSet<>(last.variables());
    last.variablesByTarget().values().forEach(names::addAll);
    ElementInstance scope = lastScopeKey == 0 ? null : state.elements().get(lastScopeKey);
    return MappedSources.including(names, scope == null ? self : scope, state);
  }

  /// Frees the memory of parsed variables, including those that no longer exist.
  void clearCache() {
    context.valueCache().clear();
  }

  /// The version that a call activity starts: the selected one, unless an observer repeats a run.
  public ProcessDefinition toCall(ProcessDefinition selected, Turn turn) {
    ExpressionObserver observer = context.observer();
    if (observer == null) return selected;
    long key = observer.calledProcess(selected.bpmnProcessId(), selected.key());
    return key == selected.key() ? selected : turn.state().processes().get(key);
  }

  /// The same for the decision of a business rule task.
  public DecisionDefinition toCall(DecisionDefinition selected, Turn turn) {
    ExpressionObserver observer = context.observer();
    if (observer == null) return selected;
    long key = observer.calledDecision(selected.decision().id(), selected.decision().key());
    return key == selected.decision().key() ? selected : turn.state().resources().decision(key);
  }

  /// Evaluates an expression against the variables that are visible in a scope.
  public Evaluation evaluate(Expression expression, long scopeKey) {
    last = expression;
    lastScopeKey = scopeKey;
    Evaluation result = expression.evaluate(context.of(expression, scopeKey));
    ExpressionObserver observer = context.observer();
    if (observer != null) observer.onResult(expression, scopeKey, result);
    return result;
  }

  /// Evaluates an expression against the variables of a scope and additional variables.
  ///
  /// @param more the additional variables, which shadow those of the scope
  public Evaluation evaluate(Expression expression, long scopeKey, JsonObject more) {
    context.add(more);
    try {
      return evaluate(expression, scopeKey);
    } finally {
      context.add(Turn.nothing());
    }
  }

  /// Evaluates an expression of a process without an instance, with the cluster variables of its
  /// tenant.
  public Evaluation evaluateInTenant(
      Expression expression, JsonObject variables, ProcessDefinition process) {
    return byRules(
        process.deployed().rules(),
        () -> inTenant(process.tenantId(), () -> evaluate(expression, 0, variables)));
  }

  /// Evaluates the condition of a rollout for an instance that is about to start, by the rules of
  /// the version that is rolled out. It always sees the cluster variables of the tenant.
  ///
  /// @param businessId empty if it has none
  public Evaluation evaluateForStart(
      Expression expression, JsonObject variables, ProcessDefinition candidate, String businessId) {
    context.showBusinessId(businessId);
    context.showClusterVariables(candidate.tenantId(), null);
    try {
      return byRules(candidate.deployed().rules(), () -> evaluate(expression, 0, variables));
    } finally {
      context.showClusterVariables(null, null);
      context.showBusinessId(null);
    }
  }

  private <T> T byRules(@Nullable ModelRules stored, Supplier<T> evaluation) {
    context.useRules(context.rulesOf(stored));
    try {
      return evaluation.get();
    } finally {
      context.useRules(null);
    }
  }

  private <T> T inTenant(String tenantId, Supplier<T> evaluation) {
    if (context.has(Feature.TENANT_VARIABLES_WITHOUT_INSTANCE))
      context.showClusterVariables(tenantId, null);
    try {
      return evaluation.get();
    } finally {
      context.showClusterVariables(null, null);
    }
  }

  /// Evaluates an expression whose result is only shown to people. The observer does not see it,
  /// and it takes none of the random numbers that the process would get.
  ///
  /// @param read receives the names of the variables that it reads, whether or not they exist
  public Evaluation evaluateForDisplay(Expression expression, long scopeKey, Set<String> read) {
    context.display(read);
    try {
      return expression.evaluate(context.of(expression, scopeKey));
    } finally {
      context.display(null);
    }
  }

  /// Evaluates an expression of a model once more, only to compare its result. Like
  /// [#evaluateForDisplay], and it is not recorded as a cause either.
  ///
  /// @param hiddenLocal names of the element's own variables that the expression does not see
  public Evaluation evaluateWithoutEffect(
      Expression expression, ElementInstance self, List<String> hiddenLocal) {
    context.hideLocal(hiddenLocal);
    context.showClusterVariables(self.definition().tenantId(), _ -> true);
    try {
      return evaluateForDisplay(expression, self.key(), new HashSet<>());
    } finally {
      context.showClusterVariables(null, null);
      context.hideLocal(List.of());
    }
  }

  /// Evaluates the input mappings of an element, which may name secrets: see [#placedSecrets].
  public Evaluation evaluateInputs(Expression mappings, ElementInstance self) {
    context.beginSecrets(self.definition().deployed().namesSecrets());
    try {
      return evaluate(mappings, self.key());
    } finally {
      context.endSecrets();
    }
  }

  /// Like [#evaluateInputs], for an element whose input mappings have already been applied.
  ///
  /// @param targets names of the element's own variables that the mappings do not see
  public Evaluation evaluateInputsAgain(
      Expression mappings, ElementInstance self, List<String> targets) {
    context.hideLocal(targets);
    try {
      return evaluateInputs(mappings, self);
    } finally {
      context.hideLocal(List.of());
    }
  }

  /// Evaluates a client's expression, which may name secrets: see [#placedSecrets].
  ///
  /// @param scopeKey 0 for none
  /// @param more additional variables, which shadow those of the scope
  /// @param tenantId the tenant whose cluster variables are visible
  /// @param isSeen selects the visible cluster variables by name
  public Evaluation evaluateForClient(
      Expression expression,
      long scopeKey,
      JsonObject more,
      String tenantId,
      Predicate<String> isSeen) {
    context.beginSecrets(true);
    context.showClusterVariables(tenantId, isSeen);
    try {
      return evaluate(expression, scopeKey, more);
    } finally {
      context.showClusterVariables(null, null);
      context.endSecrets();
    }
  }

  /// Like [#evaluateForClient], for a client that may not read all variables of the scope.
  ///
  /// @param hiddenLocal names of the element's own variables that the expression does not see
  /// @param isReadable is asked for each variable that the expression reads; the others are `null`
  public Evaluation evaluateRestricted(
      Expression expression,
      ElementInstance self,
      List<String> hiddenLocal,
      Predicate<String> isReadable,
      Predicate<String> isSeen) {
    context.hideLocal(hiddenLocal);
    context.restrictTo(isReadable);
    try {
      return evaluateForClient(
          expression, self.key(), Turn.nothing(), self.definition().tenantId(), isSeen);
    } finally {
      context.restrictTo(null);
      context.hideLocal(List.of());
    }
  }

  /// The secret references in the result of the last input mappings or client expression.
  public List<SecretPlace> placedSecrets() {
    return context.placed();
  }

  /// Evaluates output mappings.
  ///
  /// @param targets see [io.skep.domain.expression.EvaluationContext#target]
  public Evaluation evaluateOutputs(
      Expression mappings, long scopeKey, Function<String, byte[]> targets) {
    context.writeTo(targets);
    try {
      return evaluate(mappings, scopeKey);
    } finally {
      context.writeTo(null);
    }
  }

  /// Evaluates a decision against the variables that are visible in a scope.
  public DecisionOutcome evaluate(DecisionDefinition decision, long scopeKey) {
    return byRules(decision.requirements().rules(), () -> decide(decision, scopeKey));
  }

  /// Evaluates a decision against variables that belong to no scope.
  public DecisionOutcome evaluate(DecisionDefinition decision, JsonObject variables) {
    context.add(variables);
    try {
      return byRules(
          decision.requirements().rules(),
          () -> inTenant(decision.requirements().tenantId(), () -> decide(decision, 0)));
    } finally {
      context.add(Turn.nothing());
    }
  }

  private DecisionOutcome decide(DecisionDefinition decision, long scopeKey) {
    DecisionOutcome result =
        decision.model().evaluate(decision.decision().id(), context.of(null, scopeKey));
    ExpressionObserver observer = context.observer();
    if (observer != null) observer.onResult(result);
    return result;
  }
}
