package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.adhoc.AdHocJoins;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// Decides when an inclusive gateway with several incoming flows fires: once no token in its scope
/// can still arrive on a flow that has none yet.
///
/// BPMN's rule in detail: the gateway waits for a token elsewhere if that token can reach an
/// incoming flow without a token, but none with a token, both without passing the gateway itself. A
/// token in a loop after the gateway therefore does not block it.
public final class InclusiveJoin {
  private final Element gateway;

  /// For each element, the positions of the incoming flows that a token can reach from there;
  /// `null` if there are none.
  private final BitSet[] reach;

  /// @param before for each element, its direct predecessors
  private InclusiveJoin(Element gateway, List<List<Integer>> before) {
    this.gateway = gateway;
    this.reach = new BitSet[before.size()];
    List<Flow> incoming = gateway.node().incoming();
    for (int i = 0; i < incoming.size(); i++) findWaysTo(incoming.get(i), i, before);
  }

  /// All inclusive gateways of a process that join, by index.
  public static List<InclusiveJoin> allOf(List<Element> elements) {
    List<Element> gateways =
        elements.stream()
            .filter(each -> each instanceof InclusiveGateway && each.isJoin())
            .toList();
    if (gateways.isEmpty()) return List.of();
    List<List<Integer>> before = before(elements);
    return gateways.stream().map(gateway -> new InclusiveJoin(gateway, before)).toList();
  }

  private static List<List<Integer>> before(List<Element> elements) {
    var before = new ArrayList<List<Integer>>(elements.size());
    for (Element element : elements)
      before.add(new ArrayList<>(element.node().incoming().stream().map(Flow::source).toList()));
    for (Element element : elements) {
      for (int event : element.node().boundaryEvents()) before.get(event).add(element.index());
      if (element instanceof LinkThrowEvent link) before.get(link.target()).add(link.index());
    }
    return before;
  }

  private void findWaysTo(Flow flow, int place, List<List<Integer>> before) {
    var left = new ArrayDeque<Integer>();
    left.add(flow.source());
    while (!left.isEmpty()) {
      int at = left.remove();
      if (at == gateway.index()) continue;
      if (reach[at] == null) reach[at] = new BitSet();
      if (reach[at].get(place)) continue;
      reach[at].set(place);
      left.addAll(before.get(at));
    }
  }

  /// The flows whose tokens the gateway consumes if it fires now, `null` if it has to wait.
  @SuppressWarnings("ReferenceEquality") // a model has one object for each element
  static List<Flow> ready(Element gateway, ElementInstance scope, Turn turn) {
    for (InclusiveJoin join : scope.definition().model().inclusiveJoins())
      if (join.gateway == gateway) return join.ready(scope, turn);
    throw new IllegalStateException("Expected a join, but it is " + gateway.id());
  }

  private List<Flow> ready(ElementInstance scope, Turn turn) {
    // A token is in transit. The join is checked again when that token arrives.
    if (!scope.hasOnlyCountedTokens()) return null;
    List<Flow> arrived = arrived(scope);
    if (arrived.isEmpty()) return null;
    if (!isHeldUp(scope, turn)) return arrived;
    return !scope.hasChildren() && isFirstInCircle(scope, turn) ? arrived : null;
  }

  private List<Flow> arrived(ElementInstance scope) {
    var arrived = new ArrayList<Flow>();
    for (Flow flow : gateway.node().incoming()) if (scope.tokensOn(flow) > 0) arrived.add(flow);
    return arrived;
  }

  /// Whether the gateway has to wait for a token elsewhere in the scope.
  private boolean isHeldUp(ElementInstance scope, Turn turn) {
    var arrived = new BitSet();
    List<Flow> incoming = gateway.node().incoming();
    for (int i = 0; i < incoming.size(); i++) arrived.set(i, scope.tokensOn(incoming.get(i)) > 0);
    if (arrived.cardinality() == incoming.size()) return false;
    for (long key = scope.firstChild(); key != 0; ) {
      ElementInstance child = turn.state().elements().get(key);
      int at = child.endedBy() < 0 ? child.element().index() : child.endedBy();
      if (isAwaited(at, arrived)) return true;
      key = child.nextSibling();
    }
    long[] waiting = scope.tokensAtJoins();
    for (int i = 0; i < waiting.length; i += 2) {
      int at = scope.definition().model().flows().get((int) waiting[i]).target();
      if (at != gateway.index() && isAwaited(at, arrived)) return true;
    }
    return false;
  }

  /// The positions of a join's incoming flows that a token in the scope can still reach. Works for
  /// parallel joins too.
  static BitSet stillReached(Element join, ElementInstance scope, Turn turn) {
    return stillReached(join, scope, List.of(), turn);
  }

  /// The same for a scope with tokens in transit.
  ///
  /// @param aims the indexes of the elements at which those tokens will arrive
  public static BitSet stillReached(
      Element join, ElementInstance scope, List<Integer> aims, Turn turn) {
    ProcessModel model = scope.definition().model();
    BitSet[] reach = new InclusiveJoin(join, before(model.elements())).reach;
    var living = new ArrayList<>(aims);
    for (long key = scope.firstChild(); key != 0; ) {
      ElementInstance child = turn.state().elements().get(key);
      if (child.endedBy() >= 0) living.add(child.endedBy());
      else if (child.state() != ElementState.TERMINATING) living.add(child.element().index());
      key = child.nextSibling();
    }
    long[] waiting = scope.tokensAtJoins();
    for (int i = 0; i < waiting.length; i += 2)
      living.add(model.flows().get((int) waiting[i]).target());
    var reached = new BitSet();
    for (int at : living) if (reach[at] != null) reached.or(reach[at]);
    return reached;
  }

  /// Joins may wait for each other in a cycle, or for a join that never fires. If nothing else can
  /// move in the scope, the first of them fires.
  private boolean isFirstInCircle(ElementInstance scope, Turn turn) {
    if (!turn.replays(Replayed.JOINS_IN_CHECKED_ORDER) && hasReadyParallelJoin(scope)) return false;
    InclusiveJoin first = null;
    for (InclusiveJoin join : scope.definition().model().inclusiveJoins()) {
      if (!join.isIn(scope) || join.arrived(scope).isEmpty()) continue;
      if (!join.isHeldUp(scope, turn)) return false;
      if (first == null) first = join;
    }
    return first == this;
  }

  /// Whether a parallel join has all its tokens, and the step that consumes them is still pending.
  private static boolean hasReadyParallelJoin(ElementInstance scope) {
    ProcessModel model = scope.definition().model();
    long[] waiting = scope.tokensAtJoins();
    for (int i = 0; i < waiting.length; i += 2) {
      Element join = model.element(model.flows().get((int) waiting[i]).target());
      if (join instanceof ParallelGateway
          && join.node().incoming().stream().allMatch(flow -> scope.tokensOn(flow) > 0))
        return true;
    }
    return false;
  }

  private boolean isIn(ElementInstance scope) {
    return gateway.node().scope() == scope.element().index();
  }

  /// Whether the gateway has to wait for a token at the given element.
  private boolean isAwaited(int element, BitSet arrived) {
    BitSet reached = reach[element];
    return reached != null && !reached.intersects(arrived);
  }

  /// Checks the joins of a scope again after a token has moved, and activates one that is ready.
  static void lookAgain(long scopeKey, Turn turn) {
    ElementInstance scope = turn.state().elements().get(scopeKey);
    if (scope == null || scope.tokens == 0) return;
    if (scope.element() instanceof AdHocActivation && AdHocJoins.lookAgain(scope, turn)) return;
    List<InclusiveJoin> joins = scope.definition().model().inclusiveJoins();
    if (joins.isEmpty() || !scope.isActive() || scope.isInterrupted()) return;
    for (InclusiveJoin join : joins) {
      if (!join.isIn(scope)) continue;
      List<Flow> arrived = join.ready(scope, turn);
      if (arrived == null) continue;
      int flow = arrived.getFirst().index();
      turn.then(new ActivateElement(scopeKey, join.gateway.index(), flow));
      return;
    }
  }
}
