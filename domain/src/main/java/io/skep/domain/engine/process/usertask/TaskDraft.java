package io.skep.domain.engine.process.usertask;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.PlacedPart;
import io.skep.domain.json.JsonObject;

/// The variables that a user has entered into a task but not yet submitted. The draft belongs to
/// the element instance, so it survives a migration that converts a job into a native user task.
public final class TaskDraft extends PlacedPart {
  JsonObject variables = JsonObject.empty();

  TaskDraft(long key, Place place) {
    super(key, place);
  }

  @Override
  protected long weighContent() {
    return Weight.of(variables);
  }

  @Override
  public void fields(Fields fields) {
    variables = fields.object(1, variables);
  }

  public JsonObject variables() {
    return variables;
  }
}
