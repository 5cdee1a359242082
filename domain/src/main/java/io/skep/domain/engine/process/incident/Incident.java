package io.skep.domain.engine.process.incident;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.PlacedPart;

/// An element instance that cannot go on without help.
public final class Incident extends PlacedPart {
  private IncidentType type;
  private String message;

  /// 0 if it is not about a job.
  private long jobKey;

  Incident(IncidentEvent.IncidentCreated created) {
    this(created.key(), created.place());
    type = created.type();
    message = created.message();
    jobKey = created.jobKey();
  }

  /// One that is to be read.
  Incident(long key, Place holder) {
    super(key, holder);
    this.type = IncidentType.UNKNOWN;
    this.message = "";
  }

  @Override
  protected long weighContent() {
    return Weight.of(message);
  }

  @Override
  public void fields(Fields fields) {
    type = fields.choice(1, type, IncidentType.ALL);
    message = fields.text(2, message);
    jobKey = fields.number(3, jobKey);
  }

  /// The fact that it goes back to, for where its instance is now.
  public IncidentEvent.IncidentCreated created() {
    return new IncidentEvent.IncidentCreated(key(), type, message, place().key(), jobKey, place());
  }
}
