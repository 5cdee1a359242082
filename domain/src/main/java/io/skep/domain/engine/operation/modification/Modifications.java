package io.skep.domain.engine.operation.modification;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.trace.SpanNote.Kind;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.operation.modification.ModificationEvent.InstanceModified;
import io.skep.domain.engine.process.element.ElementCommand.EnterElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementEvent.TokenDropped;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.DirectActivations;
import io.skep.domain.engine.process.instance.FlowScopes;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.trace.Spans;
import io.skep.domain.engine.process.variable.VariableTable;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Handles process instance modifications: validates all instructions, then activates and
/// terminates the elements atomically.
public final class Modifications {
  private Modifications() {}

  public static void process(ModifyProcessInstance command, Turn turn) {
    ElementInstance root =
        turn.sender().visible(turn.state().elements().get(command.processInstanceKey()));
    if (root == null
        || root.scopeKey() != 0
        || (!root.isActive() && turn.replays(Replayed.UNCHECKED_ACTIVATIONS))) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to modify process instance but no process instance found with key '%d'"
              .formatted(command.processInstanceKey()));
      return;
    }
    if (root.isTerminating()) {
      reject(Reason.INVALID_STATE, root, "it is being terminated", turn);
      return;
    }
    Moves resolved = Moves.resolve(command, root, turn);
    if (resolved.command() != null) modify(resolved.command(), command, root, turn);
    else reject(Reason.INVALID_ARGUMENT, root, requireNonNull(resolved.problem()), turn);
  }

  private static void reject(Reason reason, ElementInstance root, String problem, Turn turn) {
    turn.reject(
        reason,
        "Expected to modify instance of process '%s' but %s"
            .formatted(root.definition().bpmnProcessId(), problem));
  }

  /// @param given the command before its moves were resolved
  private static void modify(
      ModifyProcessInstance command, ModifyProcessInstance given, ElementInstance root, Turn turn) {
    var ending = new LinkedHashSet<Long>(command.terminations());
    String problem = problemOf(command, root, ending, turn);
    if (problem != null) {
      reject(Reason.INVALID_ARGUMENT, root, problem, turn);
      return;
    }
    String obstacle = obstacleTo(command, root, ending, turn);
    if (obstacle != null) {
      reject(Reason.INVALID_STATE, root, obstacle, turn);
      return;
    }
    if (Delays.isBehind(root, turn) && !runsAhead(given, root, ending, turn)) return;
    // Elements are entered after the terminations. The tokens created here keep their scopes alive.
    List<EnterElement> entered = prepare(command, root, ending, turn);
    if (turn.replays(Replayed.UNAWAITED_ENDINGS)) {
      for (long key : ending) turn.then(new TerminateElement(key));
    } else {
      ElementInstance now = turn.state().elements().get(root.key());
      var scopes = new ModifiedScopes(now, ending, scopesAround(entered, turn), turn);
      JsonObject passed = passedNames(command);
      if (!passed.isEmpty() && !turn.replays(Replayed.OUTPUTS_OVERWRITE_PASSED_VARIABLES))
        scopes.keep(passed);
      scopes.terminate();
    }
    entered.forEach(turn::then);

    Spans.appendNoted(new InstanceModified(root.key(), command), Kind.INSTANCE_MODIFIED, turn);
    turn.answer(new Answer.Done(root.key()));
  }

  /// Queues a modification behind the causes that wait in its instance, unless it is a repair of a
  /// stopped token.
  ///
  /// @return `false` if the command has been answered
  private static boolean runsAhead(
      ModifyProcessInstance command, ElementInstance root, Set<Long> ending, Turn turn) {
    long doneKey = Delays.withResult(root, ending, turn);
    if (doneKey != 0) {
      String problem =
          "the work of element instance '%d' is done, and its result waits for earlier steps: modify the instance after these have run"
              .formatted(doneKey);
      reject(Reason.INVALID_STATE, root, problem, turn);
      return false;
    }
    if (Delays.allowsRepair(root, ending, turn)) return true;
    turn.then(command);
    turn.answer(new Answer.Done(root.key()));
    return false;
  }

  /// The names of the variables that a modification sets outside the elements that it activates.
  private static JsonObject passedNames(ModifyProcessInstance command) {
    var names = new LinkedHashSet<String>();
    for (Activation activation : command.activations())
      for (ScopeVariables given : activation.variables())
        if (!given.scopeId().equals(activation.elementId()))
          for (int i = 0; i < given.variables().size(); i++) names.add(given.variables().name(i));
    return JsonObject.of(List.copyOf(names), Collections.nCopies(names.size(), Json.nullValue()));
  }

  /// Returns why the instance's state prevents an activation, or `null` if it does not.
  private static @Nullable String obstacleTo(
      ModifyProcessInstance command, ElementInstance root, Set<Long> ending, Turn turn) {
    if (turn.replays(Replayed.UNCHECKED_ACTIVATIONS)) return null;
    for (Activation activation : command.activations()) {
      String obstacle =
          ModificationObstacles.toActivationIn(
              scopesOf(activation, root, ending, turn).around(), turn);
      if (obstacle != null) return obstacle;
    }
    return null;
  }

  private static Set<Long> scopesAround(List<EnterElement> entered, Turn turn) {
    var keys = new HashSet<Long>();
    for (EnterElement enter : entered) {
      long key = enter.scopeKey();
      while (key != 0 && keys.add(key)) key = turn.state().elements().get(key).scopeKey();
    }
    return keys;
  }

  /// Creates the scopes and tokens of all activations.
  ///
  /// @return the commands that enter the elements
  private static List<EnterElement> prepare(
      ModifyProcessInstance command, ElementInstance root, Set<Long> ending, Turn turn) {
    var entered = new ArrayList<EnterElement>();
    int steps = ending.isEmpty() ? 0 : EnterElement.AFTER_TERMINATIONS;
    if (turn.replays(Replayed.UNAWAITED_ENDINGS)) steps = FormerModifications.steps(ending, turn);
    // A scope created for one activation may make the ancestor of another ambiguous.
    var before = new ArrayList<FlowScopes>();
    for (Activation activation : command.activations())
      before.add(scopesOf(activation, root, ending, turn));
    for (int i = 0; i < before.size(); i++) {
      Activation activation = command.activations().get(i);
      FlowScopes now = scopesOf(activation, root, ending, turn);
      FlowScopes scopes = now.problem() == null ? now : before.get(i);
      EnterElement enter = prepare(root, activation, scopes, steps, turn);
      if (isJoined(enter, entered, root.definition().model()))
        turn.append(new TokenDropped(enter.scopeKey()));
      else entered.add(enter);
    }
    return entered;
  }

  /// Whether another activation already enters the same join, so that the two tokens merge.
  private static boolean isJoined(
      EnterElement enter, List<EnterElement> others, ProcessModel model) {
    return model.element(enter.element()).isJoin()
        && enter.variables().size() == 0
        && others.stream()
            .anyMatch(
                other ->
                    other.scopeKey() == enter.scopeKey() && other.element() == enter.element());
  }

  private static @Nullable String problemOf(
      ModifyProcessInstance command, ElementInstance root, Set<Long> ending, Turn turn) {
    ProcessModel model = root.definition().model();
    var unknown = new ArrayList<String>();
    for (Activation activation : command.activations())
      if (model.find(activation.elementId()) == null) unknown.add(activation.elementId());
    if (!unknown.isEmpty())
      return "it contains one or more activate instructions with an element that could not be found: '%s'"
          .formatted(String.join("', '", unknown));
    for (Activation activation : command.activations()) {
      String problem = problemOf(activation, root, ending, turn);
      if (problem != null) return "it contains one or more " + problem;
    }
    for (long key : command.terminations()) {
      ElementInstance instance = turn.state().elements().get(key);
      if (instance == null || instance.processInstanceKey() != root.key())
        return "it contains one or more terminate instructions with an element instance that could not be found: '%d'"
            .formatted(key);
    }
    return root.callerKey() != 0 && !stays(command, root, ending, turn)
        ? "the given instructions would terminate the instance. The instance was created by a call activity in the parent process. To terminate this instance please modify the parent process instead."
        : null;
  }

  /// Whether the process instance survives: an element remains, or is activated in a surviving
  /// scope.
  private static boolean stays(
      ModifyProcessInstance command, ElementInstance root, Set<Long> ending, Turn turn) {
    if (!turn.replays(Replayed.UNAWAITED_ENDINGS))
      return !command.activations().isEmpty()
          || !new ModifiedScopes(root, ending, Set.of(), turn).endsInstance();
    return FormerModifications.stays(command, root, ending, turn);
  }

  /// Returns the parent scope of an instance, or `null` for the process instance.
  static ElementInstance scopeOf(ElementInstance instance, Turn turn) {
    return turn.state().elements().get(instance.scopeKey());
  }

  static FlowScopes scopesOf(
      Activation activation, ElementInstance root, Set<Long> ending, Turn turn) {
    Element element = root.definition().model().find(activation.elementId());
    return FlowScopes.of(root, element.index(), activation.ancestorKey(), ending, turn);
  }

  private static @Nullable String problemOf(
      Activation activation, ElementInstance root, Set<Long> ending, Turn turn) {
    ProcessModel model = root.definition().model();
    Element element = model.find(activation.elementId());
    String unsupported = DirectActivations.unsupported(element, model, turn);
    if (unsupported != null)
      return "activate instructions for elements that are unsupported: '%s'. %s"
          .formatted(element.id(), unsupported);
    FlowScopes scopes = scopesOf(activation, root, ending, turn);
    if (scopes.problem() != null) return "activate instructions " + scopes.problem();
    var around = new ArrayList<String>(List.of("", element.id(), root.element().id()));
    for (int scope : FlowScopes.path(model, element.index())) around.add(model.element(scope).id());
    for (ScopeVariables variables : activation.variables()) {
      if (around.contains(variables.scopeId())) continue;
      return model.find(variables.scopeId()) == null
          ? "variable instructions with a scope element id that could not be found: '%s'"
              .formatted(variables.scopeId())
          : "variable instructions with a scope element that doesn't belong to the activating element's flow scope. These variables should be set before or after the modification. Scope '%s' is not around element '%s'."
              .formatted(variables.scopeId(), element.id());
    }
    return null;
  }

  /// Creates the missing scopes of an element, and sets variables in the existing ones.
  ///
  /// @return the command that enters the element
  private static EnterElement prepare(
      ElementInstance root, Activation activation, FlowScopes scopes, int steps, Turn turn) {
    Element element = root.definition().model().find(activation.elementId());
    for (ElementInstance at = scopes.around(); at != null; at = scopeOf(at, turn)) {
      for (ScopeVariables given : activation.variables())
        if (given.scopeId().equals(at.element().id())
            || (given.scopeId().isEmpty() && at.scopeKey() == 0))
          Variables.setLocal(at.key(), root.key(), given.variables(), turn);
    }
    return scopes.enter(element, each -> of(activation, each), steps, turn);
  }

  private static JsonObject of(Activation activation, Element scope) {
    var all = new JsonObject.Builder();
    for (ScopeVariables given : activation.variables()) {
      if (!given.scopeId().equals(scope.id())) continue;
      for (int i = 0; i < given.variables().size(); i++)
        if (!all.has(given.variables().name(i)))
          all.append(given.variables().name(i), given.variables(), i);
    }
    return all.build();
  }

  /// Rejects a modification if the variables of the elements that it activates do not fit.
  static boolean refusesForSize(ModifyProcessInstance modify, Turn turn) {
    long bytes = 0;
    for (var activation : modify.activations()) bytes += bytesOf(activation.variables());
    for (var move : modify.moves()) bytes += bytesOf(move.variables());
    return InstanceSizeLimit.refusesNew(modify.processInstanceKey(), bytes, turn);
  }

  private static long bytesOf(List<ScopeVariables> scopes) {
    long bytes = 0;
    for (ScopeVariables scope : scopes) bytes += VariableTable.bytesOf(scope.variables());
    return bytes;
  }
}
