package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// A task that a worker does: a service task, or a send, script or business rule task with a job
/// type.
///
/// @param jobType gives a string
/// @param retries gives a number
/// @param headers what the model tells the worker, by name
/// @param linked files that the worker needs
/// @param priority gives a number, `null` for 0
public record JobTask(
    Node node,
    Expression jobType,
    Expression retries,
    JsonObject headers,
    List<LinkedFile> linked,
    Expression priority)
    implements Element {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    Jobs.Offer offer = offer(self, turn);
    if (offer == null || !Subscriptions.open(self, turn)) return;
    Jobs.create(self, offer, turn);
    Elements.activated(self, turn);
  }

  /// The job for an instance of this task; `null` if an incident was raised instead.
  public Jobs.Offer offer(ElementInstance self, Turn turn) {
    if (linked.isEmpty()) return Jobs.offer(self, this, turn);
    JsonObject told = LinkedFiles.headers(self, this, turn);
    return told == null ? null : Jobs.offer(self, this, told, turn);
  }
}
