package io.skep.domain.engine.process.element.adhoc;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.compensation.Compensations;
import io.skep.domain.engine.process.element.ElementEvent.ElementCompleted;
import io.skep.domain.engine.process.element.ElementEvent.ElementCompleting;
import io.skep.domain.engine.process.element.ElementEvent.TokensSpent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.engine.process.element.lifecycle.Terminations;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Joins tokens across the activations of an ad-hoc sub-process, since separately activated
/// activities may lead to the same parallel gateway. The join fires once each incoming flow has a
/// token. An activation in which something still runs gives no token to another activation.
public final class AdHocJoins {
  private AdHocJoins() {}

  /// Checks the joins again after a token has moved in an activation.
  ///
  /// @return whether a join has fired
  public static boolean lookAgain(ElementInstance activation, Turn turn) {
    ElementInstance whole = turn.state().elements().get(activation.scopeKey());
    if (!waits(activation) || !whole.isActive() || whole.isInterrupted()) return false;
    List<Flow> flows = activation.definition().model().flows();
    long[] waiting = activation.tokensAtJoins();
    for (int i = 0; i < waiting.length; i += 2) {
      Element join = activation.definition().model().element(flows.get((int) waiting[i]).target());
      if (!(join instanceof ParallelGateway)) continue;
      Map<Long, List<Flow>> givers = givers(join, activation, whole, turn);
      if (givers == null) continue;
      givers.forEach((key, given) -> turn.append(new TokensSpent(key, given)));
      Elements.join(turn.state().elements().get(activation.key()), join, turn);
      for (long key : givers.keySet()) if (key != activation.key()) handOver(key, turn);
      return true;
    }
    if (waitInVain(whole, turn)) AdHocSubProcesses.goOnIfIdle(whole, turn);
    return false;
  }

  /// Handles an activation that has given its token to another one, whose result stands for both.
  private static void handOver(long giverKey, Turn turn) {
    ElementInstance giver = turn.state().elements().get(giverKey);
    if (!giver.isEmpty() || turn.replays(Replayed.AD_HOC_JOINS_WITH_RESULT)) {
      Scopes.left(giverKey, turn);
      return;
    }
    turn.append(new ElementCompleting(giver.place()));
    Compensations.remember(giver, turn);
    Terminations.endParts(giverKey, turn);
    turn.append(new ElementCompleted(giver.place()));
  }

  /// Whether all that is left in an ad-hoc sub-process are tokens at joins, which only further
  /// activities can release.
  static boolean waitInVain(ElementInstance whole, Turn turn) {
    if (turn.replays(Replayed.AD_HOC_JOINS_WITH_RESULT)) return false;
    if (!whole.hasChildren() || !whole.hasNoTokens()) return false;
    for (long key = whole.firstChild(); key != 0; ) {
      ElementInstance child = turn.state().elements().get(key);
      if (!(child.element() instanceof AdHocActivation) || !waits(child)) return false;
      if (canJoin(child, whole, turn)) return false;
      key = child.nextSibling();
    }
    return true;
  }

  /// Whether a join at which the activation's tokens wait may be about to fire.
  private static boolean canJoin(ElementInstance activation, ElementInstance whole, Turn turn) {
    ProcessModel model = activation.definition().model();
    long[] waiting = activation.tokensAtJoins();
    for (int i = 0; i < waiting.length; i += 2) {
      Element join = model.element(model.flows().get((int) waiting[i]).target());
      if (!(join instanceof ParallelGateway) || givers(join, activation, whole, turn) != null)
        return true;
    }
    return false;
  }

  /// Whether the activation contains only tokens that wait at joins.
  private static boolean waits(ElementInstance activation) {
    return activation.isActive()
        && !activation.hasNoTokens()
        && !activation.hasChildren()
        && !activation.isInterrupted()
        && !activation.isEmptied()
        && activation.hasOnlyCountedTokens();
  }

  /// The flows whose tokens each activation contributes, by its key; `null` if a token is missing.
  private static @Nullable Map<Long, List<Flow>> givers(
      Element join, ElementInstance activation, ElementInstance whole, Turn turn) {
    var givers = new LinkedHashMap<Long, List<Flow>>();
    for (Flow flow : join.node().incoming()) {
      ElementInstance giver =
          activation.tokensOn(flow) > 0 ? activation : giver(flow, activation, whole, turn);
      if (giver == null) return null;
      givers.computeIfAbsent(giver.key(), _ -> new ArrayList<>()).add(flow);
    }
    return givers;
  }

  @SuppressWarnings("ReferenceEquality") // a model has one object for each element
  private static @Nullable ElementInstance giver(
      Flow flow, ElementInstance activation, ElementInstance whole, Turn turn) {
    for (long key = whole.firstChild(); key != 0; ) {
      ElementInstance other = turn.state().elements().get(key);
      boolean isAlike = other.element() == activation.element();
      if (isAlike && other.tokensOn(flow) > 0 && waits(other)) return other;
      key = other.nextSibling();
    }
    return null;
  }
}
