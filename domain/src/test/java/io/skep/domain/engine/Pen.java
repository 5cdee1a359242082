package io.skep.domain.engine;

import io.skep.domain.engine.ModelDraft.Draft;
import io.skep.domain.engine.ModelDraft.Maker;
import io.skep.domain.engine.process.element.container.ProcessRoot;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.expression.Expression;
import java.util.ArrayDeque;
import java.util.Deque;

/// The position at which a [ModelBuilder] continues: after which element, and in which scope.
final class Pen {
  final ModelBuilder model;
  final ModelDraft drawn = new ModelDraft();
  final Deque<Draft> scopes = new ArrayDeque<>();

  Draft process;

  /// The element before the next one, `null` if nothing leads to that.
  Draft current;

  /// Of the next flow, `null` if it has none.
  Expression condition;

  /// Whether the next flow is the default.
  boolean isDefault;

  /// How the next activity is run several times, `null` if it is not.
  Each each;

  Pen(ModelBuilder model) {
    this.model = model;
  }

  void beginProcess(String id) {
    process =
        add(
            id,
            ElementType.PROCESS,
            (draft, node, _) -> new ProcessRoot(node, draft.startEvent, draft.handlers));
    scopes.push(process);
  }

  /// The current element, in case it is run several times the one of them.
  Draft activity() {
    return current.inner == null ? current : current.inner;
  }

  /// Draws the next element, and the flow to it.
  ModelBuilder next(String id, ElementType type, Maker maker) {
    Each how = each;
    each = null;
    Draft draft =
        how == null ? add(id, type, maker) : add(id, ElementType.MULTI_INSTANCE_BODY, how.maker());
    if (how != null) {
      draft.inner = drawn.add(id, type, draft, maker);
      draft.inner.outer = draft;
    }
    if (current != null) connect(draft);
    current = draft;
    return model;
  }

  Draft add(String id, ElementType type, Maker maker) {
    return drawn.add(id, type, scopes.peek(), maker);
  }

  void connect(Draft to) {
    int flow = drawn.connect(current, to, condition);
    if (isDefault) current.defaultFlow = flow;
    condition = null;
    isDefault = false;
  }
}
