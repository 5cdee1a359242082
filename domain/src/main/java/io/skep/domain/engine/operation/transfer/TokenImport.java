package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementEvent.FlowTaken;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.InclusiveJoin;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;

/// Installs the tokens of an imported scope. If the input does not name the flow of a token at a
/// join, chooses the most likely one.
final class TokenImport {
  private final Installation in;
  private final Turn turn;

  TokenImport(Installation in) {
    this.in = in;
    turn = in.turn;
  }

  /// Tokens at joins whose flows are unknown. They are placed after the rest of the scope.
  static final class AtJoins {
    private final List<Unplaced> tokens = new ArrayList<>();

    /// Adds a child of the scope that waits at a join.
    void add(Given child, Element join) {
      child.skip();
      tokens.add(new Unplaced(child, join));
    }
  }

  private record Unplaced(Given place, Element join) {}

  void install(Imported scope, AtJoins atJoins) {
    install(scope, atJoins, scope.given.get("tokens").items());
  }

  void install(Imported scope, AtJoins atJoins, List<Given> listed) {
    for (Given token : listed) {
      int count = token.get("count").integer(1, 1, Installation.MAX_KEYS);
      if (in.hasRoom(2 * (count + atJoins.tokens.size()))) read(token, count, scope, atJoins);
      else token.skip();
    }
    var reached = new HashMap<Integer, BitSet>();
    for (Unplaced token : atJoins.tokens) {
      BitSet ofJoin =
          reached.computeIfAbsent(
              token.join.index(),
              _ ->
                  InclusiveJoin.stillReached(token.join, scope.self(), aims(scope, atJoins), turn));
      Flow flow = likeliest(token.join, ofJoin, scope);
      token.place.workedOut("a token at '%s' by flow '%s'".formatted(token.join.id(), flow.id()));
      take(flow, scope, turn);
    }
  }

  private void read(Given token, int count, Imported scope, AtJoins atJoins) {
    Given gatewayId = token.get("gatewayId");
    if (token.has("flowId")) {
      Flow flow = scope.lookups.flow(token.get("flowId"), scope.element());
      if (flow == null) return;
      Element target = scope.model().element(flow.target());
      if (!target.isJoin()) token.get("flowId").expected("a flow that ends at a join");
      else if (!gatewayId.text(target.id()).equals(target.id()))
        gatewayId.expected("'%s', where the flow ends".formatted(target.id()));
      else for (int i = 0; i < count; i++) take(flow, scope, turn);
      return;
    }
    Element join =
        scope.lookups.element(
            gatewayId,
            each -> each.isJoin() && each.node().scope() == scope.element().index(),
            "a parallel or inclusive join in '%s'".formatted(scope.element().id()));
    if (join == null) return;
    for (int i = 0; i < count; i++) atJoins.tokens.add(new Unplaced(token.get("flowId"), join));
  }

  /// The elements that have tokens which the scope does not show yet.
  private List<Integer> aims(Imported scope, AtJoins atJoins) {
    var aims = new ArrayList<>(in.steps.aims(scope));
    for (Unplaced token : atJoins.tokens) aims.add(token.join.index());
    return aims;
  }

  /// The flow with the fewest tokens, counting one for each that something can still reach.
  private static Flow likeliest(Element join, BitSet reached, Imported scope) {
    List<Flow> incoming = join.node().incoming();
    Flow best = incoming.getFirst();
    int least = Integer.MAX_VALUE;
    for (int i = 0; i < incoming.size(); i++) {
      // On a tie, prefers the flow without a token, or the join could wait forever.
      int weight = 3 * scope.self().tokensOn(incoming.get(i)) + (reached.get(i) ? 2 : 0);
      if (weight >= least) continue;
      least = weight;
      best = incoming.get(i);
    }
    return best;
  }

  /// Installs the tokens of an element that has already taken the listed flows.
  void leave(Given given, Element element, Imported scope) {
    given.skip();
    scope.hasLeftChild = true;
    for (Given id : given.get("flowIds").items()) {
      Flow flow = scope.lookups.flow(id, scope.element());
      if (flow == null || !in.hasRoom(2)) continue;
      if (flow.source() != element.index())
        id.expected("a flow that leaves '%s'".formatted(element.id()));
      take(flow, scope, turn);
      in.steps.add(
          scope, StepKind.TAKE_FLOW, new ActivateElement(scope.key(), flow.target(), flow.index()));
    }
  }

  /// Puts a token on a flow.
  static void take(Flow flow, Imported scope, Turn turn) {
    var from = Elements.placeIn(scope.self(), scope.model().element(flow.source()), turn);
    boolean isCounted = scope.model().element(flow.target()).isJoin();
    turn.append(new FlowTaken(turn.nextKey(), from, flow, isCounted));
  }
}
