package io.skep.domain.engine.process.incident;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import java.util.List;

/// What has become of incidents.
public sealed interface IncidentEvent extends Event {

  long elementInstanceKey();

  /// 0 if it is not about a job.
  long jobKey();

  Place place();

  /// @param variables the names of the variables whose values the message may quote, with those
  ///   from which they are mapped. The state does not keep them
  record IncidentCreated(
      long key,
      IncidentType type,
      String message,
      long elementInstanceKey,
      long jobKey,
      Place place,
      List<String> variables)
      implements IncidentEvent {
    /// An incident whose message does not come from an expression.
    public IncidentCreated(
        long key,
        IncidentType type,
        String message,
        long elementInstanceKey,
        long jobKey,
        Place place) {
      this(key, type, message, elementInstanceKey, jobKey, place, List.of());
    }

    /// The same with other [#variables].
    public IncidentCreated quoting(List<String> names) {
      return new IncidentCreated(key, type, message, elementInstanceKey, jobKey, place, names);
    }
  }

  /// Its element instance goes on by another definition.
  record IncidentMigrated(
      long key,
      IncidentType type,
      String message,
      long elementInstanceKey,
      long jobKey,
      Place place)
      implements IncidentEvent {}

  record IncidentResolved(
      long key,
      IncidentType type,
      String message,
      long elementInstanceKey,
      long jobKey,
      Place place)
      implements IncidentEvent {}
}
