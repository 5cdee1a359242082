package io.skep.domain.engine;

import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.expression.Expression;

/// Builds process models as one would draw them: each element is connected to the one before it.
/// [#at] goes back to an earlier one, [#to] connects to one that is there already. A flow is called
/// by its ends, such as `start-task`.
public final class ModelBuilder implements ActivityDrawing, EventDrawing {
  private final Pen pen = new Pen(this);

  private ModelBuilder(String id) {
    pen.beginProcess(id);
  }

  @Override
  public Pen pen() {
    return pen;
  }

  public static ModelBuilder process(String id) {
    return new ModelBuilder(id);
  }

  /// @param elementId or the id of the process
  public ModelBuilder retrying(String elementId, RetryPolicy policy) {
    pen.drawn.retryPolicies.put(elementId, policy);
    return this;
  }

  public ModelBuilder versionTag(String tag) {
    pen.drawn.versionTag = tag;
    return this;
  }

  public ModelBuilder exclusive(String id) {
    return pen.next(
        id,
        ElementType.EXCLUSIVE_GATEWAY,
        (draft, node, all) ->
            new ExclusiveGateway(node, draft.defaultFlow < 0 ? null : all.get(draft.defaultFlow)));
  }

  public ModelBuilder inclusive(String id) {
    return pen.next(
        id,
        ElementType.INCLUSIVE_GATEWAY,
        (draft, node, all) ->
            new InclusiveGateway(node, draft.defaultFlow < 0 ? null : all.get(draft.defaultFlow)));
  }

  public ModelBuilder parallel(String id) {
    return pen.next(id, ElementType.PARALLEL_GATEWAY, (_, node, _) -> new ParallelGateway(node));
  }

  /// A gateway that waits for the first of the catch events behind it.
  public ModelBuilder firstOf(String id) {
    return pen.next(
        id, ElementType.EVENT_BASED_GATEWAY, (_, node, _) -> new EventBasedGateway(node));
  }

  /// Nothing leads to the next element.
  public ModelBuilder alone() {
    pen.current = null;
    return this;
  }

  /// Goes on from an element that is there already.
  public ModelBuilder at(String id) {
    pen.current = pen.drawn.find(id);
    return this;
  }

  /// Connects to an element that is there already.
  public ModelBuilder to(String id) {
    pen.connect(pen.drawn.find(id));
    return this;
  }

  /// The condition of the next flow.
  public ModelBuilder when(Expression condition) {
    pen.condition = condition;
    return this;
  }

  /// The next flow is the default.
  public ModelBuilder otherwise() {
    pen.isDefault = true;
    return this;
  }

  public ProcessModel build() {
    return build(new FaultPoints());
  }

  /// @param outgoing how the flows out of an element are looked at
  public ProcessModel build(ListView outgoing) {
    return pen.drawn.build(new FaultPoints(), outgoing);
  }

  /// @param faults sees each look at the model
  ProcessModel build(FaultPoints faults) {
    return pen.drawn.build(faults, ListView.UNCHANGED);
  }
}
