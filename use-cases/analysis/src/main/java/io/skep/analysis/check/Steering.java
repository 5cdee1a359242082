package io.skep.analysis.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.ValueType;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// Supplies the expressions of a [SteeredModel], and lets the search choose their results.
///
/// Before each command the search prescribes the first choices. Later choices take their first
/// option, and [#alternatives] lists the others.
final class Steering {
  /// How often one command may evaluate a condition in a loop without a wait state. Further
  /// iterations would repeat the same paths.
  private static final int LOOP_EVALUATIONS = 2;

  /// The same for any other choice.
  private static final int MAX_EVALUATIONS = 8;

  private static final Evaluation CUT = new Evaluation.Failure("The search ends here", List.of());

  private final Assumptions assumptions;
  private final List<Integer> chosen = new ArrayList<>();
  private final List<Integer> optionCounts = new ArrayList<>();
  private final IdentityHashMap<Object, Integer> evaluations = new IdentityHashMap<>();
  private final List<ConditionFault> faults = new ArrayList<>();
  private final Function<Element, List<ConditionFault>> faultsOfGateway;
  private List<Integer> prescribed = List.of();
  private boolean hasTakenFlow;
  private int cutAt = -1;

  /// A condition of a gateway.
  ///
  /// @param isFirst whether the gateway evaluates it before its other conditions
  /// @param isLastResort whether the gateway raises an incident if neither this nor an earlier
  ///   condition holds
  /// @param followsChange whether variables can change just before the gateway
  record Branch(
      Element gateway,
      Expression condition,
      boolean isFirst,
      boolean isLastResort,
      boolean isInInstantLoop,
      boolean followsChange) {}

  private record Steered(String text, Supplier<Evaluation> result) implements Expression {
    @Override
    public Evaluation evaluate(EvaluationContext context) {
      return result.get();
    }
  }

  Steering(Function<Element, List<ConditionFault>> faultsOfGateway, LongConsumer budget) {
    assumptions = new Assumptions(budget);
    this.faultsOfGateway = faultsOfGateway;
  }

  /// Prepares for the next command.
  void begin(List<Integer> choices) {
    prescribed = choices;
    chosen.clear();
    optionCounts.clear();
    evaluations.clear();
    faults.clear();
    assumptions.clear();
    cutAt = -1;
  }

  /// The choices of the last command.
  List<Integer> choices() {
    return List.copyOf(chosen);
  }

  /// Each prefix of choices that leaves those of the last command after its prescribed ones.
  List<List<Integer>> alternatives() {
    var alternatives = new ArrayList<List<Integer>>();
    for (int i = prescribed.size(); i < chosen.size(); i++) {
      for (int option = 1; option < optionCounts.get(i); option++) {
        var choices = new ArrayList<>(chosen.subList(0, i));
        choices.add(option);
        alternatives.add(choices);
      }
    }
    return alternatives;
  }

  /// The faults of the gateways that the last command passed, unless earlier conditions exclude
  /// their values.
  List<ConditionFault> faults() {
    return faults;
  }

  /// The index of an element that the last command passed too often, or -1.
  int cutAt() {
    return cutAt;
  }

  Expression condition(Branch branch) {
    return new Steered(branch.condition().text(), () -> decide(branch));
  }

  /// An expression that sets variables.
  Expression assignment() {
    return new Steered(
        "{}",
        () -> {
          assumptions.clear();
          return value(ValueType.OBJECT, "{}");
        });
  }

  /// The input mappings of a scope.
  Expression inputsOf(Node scope) {
    return new Steered(
        "{}",
        () -> {
          assumptions.clear(scope.index());
          return value(ValueType.OBJECT, "{}");
        });
  }

  /// The input collection of a multi-instance activity, with one item or none.
  Expression collection(Node body, Expression items) {
    Expression hasItems = StaticText.string("has items(" + items.text() + ")");
    return new Steered(
        items.text(),
        () -> {
          if (isCut(hasItems, body, MAX_EVALUATIONS)) return CUT;
          return value(ValueType.ARRAY, decide(body.scope(), hasItems, false) ? "[1]" : "[]");
        });
  }

  /// An expression that gives any of some values.
  ///
  /// @param options JSON texts, one or more
  Expression oneOf(Node owner, ValueType type, List<String> options) {
    var site = new Object();
    return new Steered(
        options.getFirst(),
        () -> {
          if (isCut(site, owner, MAX_EVALUATIONS)) return CUT;
          return value(type, options.get(choose(options.size())));
        });
  }

  private Evaluation decide(Branch branch) {
    int limit = branch.isInInstantLoop() ? LOOP_EVALUATIONS : MAX_EVALUATIONS;
    int scope = branch.gateway().node().scope();
    if (isCut(branch, branch.gateway().node(), limit)) return CUT;
    if (branch.isFirst()) {
      hasTakenFlow = false;
      if (branch.followsChange()) assumptions.clear();
      for (ConditionFault fault : faultsOfGateway.apply(branch.gateway()))
        if (fault.values().entrySet().stream()
            .allMatch(each -> assumptions.allows(scope, each.getKey(), each.getValue())))
          faults.add(fault);
    }
    // An incident would only end the path.
    boolean isNeeded = branch.isLastResort() && !hasTakenFlow;
    boolean result = decide(scope, branch.condition(), isNeeded);
    hasTakenFlow |= result;
    return value(ValueType.BOOLEAN, Boolean.toString(result));
  }

  private boolean decide(int scope, Expression condition, boolean holdsIfPossible) {
    boolean result = assumptions.allows(scope, condition, true);
    if (result && !holdsIfPossible && assumptions.allows(scope, condition, false))
      result = choose(2) == 0;
    assumptions.add(scope, condition, result);
    return result;
  }

  private boolean isCut(Object site, Node owner, int limit) {
    if (cutAt < 0 && evaluations.merge(site, 1, Integer::sum) > limit) cutAt = owner.index();
    return cutAt >= 0;
  }

  private int choose(int options) {
    int option = chosen.size() < prescribed.size() ? prescribed.get(chosen.size()) : 0;
    chosen.add(option);
    optionCounts.add(options);
    return option;
  }

  private static Evaluation value(ValueType type, String json) {
    return new Evaluation.Value(type, json.getBytes(UTF_8), List.of());
  }
}
