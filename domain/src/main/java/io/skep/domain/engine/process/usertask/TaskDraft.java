package io.skep.domain.engine.process.usertask;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.PlacedPart;
import io.skep.domain.json.JsonObject;

/// What somebody has entered into a task and not sent yet. It belongs to the element instance, so
/// it stays when a migration makes a user task of a job.
public final class TaskDraft extends PlacedPart {
  JsonObject variables = JsonObject.empty();

  TaskDraft(long key, Place place) {
    super(key, place);
  }

  @Override
  public void fields(Fields fields) {
    variables = fields.object(1, variables);
  }

  public JsonObject variables() {
    return variables;
  }
}
