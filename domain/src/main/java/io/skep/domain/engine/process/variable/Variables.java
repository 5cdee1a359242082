package io.skep.domain.engine.process.variable;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.Overwritten;
import io.skep.domain.engine.process.usertask.UserTasks;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.engine.process.variable.VariableEvent.*;
import io.skep.domain.json.JsonObject;
import java.util.HashSet;
import java.util.List;

/// Where variables go, and which are seen.
public final class Variables {
  private Variables() {}

  public static void process(VariableCommand command, Turn turn) {
    switch (command) {
      case SetVariables(long key, JsonObject variables, boolean local, Expectation expected) -> {
        ElementInstance scope = turn.sender().visible(turn.state().elements().get(key));
        if (scope == null) {
          turn.reject(
              Reason.NOT_FOUND,
              "Expected to update variables for element with key '%d', but no such element was found"
                  .formatted(key));
          return;
        }
        if (expected != null && expected.refuses(scope, local, turn)) return;
        if (UserTasks.setVariables(scope, variables, local, turn)) return;
        // A repair changes the values that the operator sees, and is meant for the waiting steps.
        boolean isRepair = expected != null || turn.sender().batchKey() != 0 || turn.isDryRun();
        if (isRepair || !Delays.isBehind(scope, turn)) {
          turn.answer(new Answer.Done(set(key, variables, local, turn)));
        } else {
          turn.then(command);
          turn.answer(new Answer.Done(key));
        }
      }
    }
  }

  /// Sets variables that somebody gives.
  ///
  /// @param local whether all are set in this very scope
  /// @return the key of the event that tells it
  public static long set(long scopeKey, JsonObject variables, boolean local, Turn turn) {
    ElementInstance scope = turn.state().elements().get(scopeKey);
    if (local) setLocal(scopeKey, scope.processInstanceKey(), variables, turn);
    else merge(scopeKey, variables, turn);
    long key = turn.nextKey();
    turn.append(new VariablesSet(key, scopeKey));
    return key;
  }

  /// Sets variables in this very scope. A value that is there already is no event.
  public static void setLocal(
      long scopeKey, long processInstanceKey, JsonObject variables, Turn turn) {
    for (int i = 0; i < variables.size(); i++)
      setLocal(scopeKey, processInstanceKey, variables, i, turn);
  }

  /// As above, for one member of a document.
  public static void setLocal(
      long scopeKey, long processInstanceKey, JsonObject variables, int member, Turn turn) {
    VariableScope scope = turn.state().variables().get(scopeKey);
    int at = scope == null ? -1 : scope.indexOf(variables.name(member));
    if (at < 0) {
      // A new process instance gets its variables before it exists.
      ElementInstance owner = turn.state().elements().get(scopeKey);
      List<String> sources =
          owner == null
              ? List.of()
              : MappedSources.ofLocal(owner, variables.name(member), turn.state());
      turn.append(
          new VariableCreated(
              turn.nextKey(), scopeKey, processInstanceKey, variables, member, sources));
    } else if (!scope.hasValue(at, variables, member)) {
      turn.append(
          new VariableUpdated(scope.key(at), scopeKey, processInstanceKey, variables, member));
    } else {
      turn.inputs().valueRepeated(processInstanceKey, scopeKey, scope.key(at), variables, member);
    }
  }

  /// Sets each variable in the nearest scope that has it, from this one outwards, else in the
  /// process instance.
  ///
  /// With [Replayed#UNCHANGED_VARIABLES_PROPAGATE], the search skips a scope that already has the
  /// same value.
  public static void merge(long fromScopeKey, JsonObject variables, Turn turn) {
    for (int i = 0; i < variables.size(); i++) merge(fromScopeKey, variables, i, turn);
  }

  /// As above, for one member of a document.
  public static void merge(long fromScopeKey, JsonObject variables, int member, Turn turn) {
    String name = variables.name(member);
    long scopeKey = fromScopeKey;
    while (true) {
      ElementInstance instance = turn.state().elements().get(scopeKey);
      if (instance.scopeKey() == 0) {
        setLocal(scopeKey, scopeKey, variables, member, turn);
        return;
      }
      VariableScope scope = turn.state().variables().get(scopeKey);
      int at = scope == null ? -1 : scope.indexOf(name);
      if (at >= 0 && !scope.hasValue(at, variables, member)) {
        turn.append(
            new VariableUpdated(
                scope.key(at), scopeKey, instance.processInstanceKey(), variables, member));
        return;
      }
      if (at >= 0 && !turn.replays(Replayed.UNCHANGED_VARIABLES_PROPAGATE)) {
        turn.inputs()
            .valueRepeated(
                instance.processInstanceKey(), scopeKey, scope.key(at), variables, member);
        return;
      }
      // A tool that hands back what it was given must not pass that on to other tool calls.
      if (at >= 0
          && instance.element() instanceof AdHocActivation
          && !turn.replays(Replayed.PARTIAL_AD_HOC_RESULTS)) return;
      scopeKey = instance.scopeKey();
    }
  }

  /// What is visible in a scope: its own variables and those around it that they do not hide.
  ///
  /// @param names the only ones wanted; empty for all
  public static JsonObject visible(long scopeKey, List<String> names, Turn turn) {
    if (!turn.overwritten().isEmpty()) return overlaid(scopeKey, names, turn);
    VariableScope only = null;
    for (long key = scopeKey; key != 0; key = turn.state().elements().get(key).scopeKey()) {
      VariableScope scope = turn.state().variables().get(key);
      if (scope == null) continue;
      if (only != null) return overlaid(scopeKey, names, turn);
      only = scope;
    }
    return members(only, names);
  }

  /// No less than the bytes of the values in [#visible]: hidden ones count, too. Allocates nothing.
  public static long mostVisibleBytes(long scopeKey, Turn turn) {
    long bytes = 0;
    for (long key = scopeKey; key != 0; key = turn.state().elements().get(key).scopeKey()) {
      VariableScope scope = turn.state().variables().get(key);
      int size = scope == null ? 0 : scope.size();
      for (int i = 0; i < size; i++) bytes += scope.length(i);
    }
    return bytes;
  }

  /// The bytes of the names and values in [#visible], without making it.
  public static long visibleBytes(long scopeKey, List<String> names, Turn turn) {
    long bytes = 0;
    var seen = new HashSet<String>();
    for (long key = scopeKey; key != 0; key = turn.state().elements().get(key).scopeKey()) {
      VariableScope scope = turn.state().variables().get(key);
      int size = scope == null ? 0 : scope.size();
      for (int i = 0; i < size; i++) {
        String name = scope.name(i);
        if (isWanted(name, names) && seen.add(name)) bytes += name.length() + scope.length(i);
      }
    }
    return bytes;
  }

  private static JsonObject overlaid(long scopeKey, List<String> names, Turn turn) {
    var object = new JsonObject.Builder();
    var seen = new HashSet<String>();
    for (long key = scopeKey; key != 0; key = turn.state().elements().get(key).scopeKey()) {
      VariableScope scope = turn.state().variables().get(key);
      int size = scope == null ? 0 : scope.size();
      for (int i = 0; i < size; i++) {
        String name = scope.name(i);
        Overwritten earlier = Overwritten.find(turn.overwritten(), key, name);
        if (earlier != null && earlier.before().isEmpty()) continue;
        if (!isWanted(name, names) || !seen.add(name)) continue;
        if (earlier == null) scope.appendTo(object, i);
        else object.append(name, earlier.before(), 0);
      }
    }
    return object.build();
  }

  /// The variables of this scope alone.
  ///
  /// @param names the only ones wanted; empty for all
  public static JsonObject local(long scopeKey, List<String> names, Turn turn) {
    return members(turn.state().variables().get(scopeKey), names);
  }

  /// @param scope `null` if there are no variables
  private static JsonObject members(VariableScope scope, List<String> names) {
    if (scope == null) return JsonObject.empty();
    if (names.isEmpty() && scope.document() != null) return scope.document();
    var object = new JsonObject.Builder();
    for (int i = 0; i < scope.size(); i++)
      if (isWanted(scope.name(i), names)) scope.appendTo(object, i);
    return object.build();
  }

  private static boolean isWanted(String name, List<String> names) {
    return names.isEmpty() || names.contains(name);
  }
}
