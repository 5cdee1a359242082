package io.skep.domain.engine.process.usertask;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;

/// What somebody has entered into a task and not sent yet. It belongs to the element instance, so
/// it stays when a migration makes a user task of a job.
public final class TaskDraft extends Part {
  private final transient long key;
  private transient Place place;
  JsonObject variables = JsonObject.empty();

  TaskDraft(long key, Place place) {
    this.key = key;
    this.place = place;
  }

  @Override
  public void fields(Fields fields) {
    variables = fields.object(1, variables);
  }

  @Override
  public long key() {
    return key;
  }

  @Override
  public Place place() {
    return place;
  }

  @Override
  protected void move(Place to) {
    place = to;
  }

  public JsonObject variables() {
    return variables;
  }
}
