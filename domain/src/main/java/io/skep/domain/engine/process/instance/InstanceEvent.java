package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// What has become of process instances beyond their elements.
public sealed interface InstanceEvent extends Event {

  /// @param processInstanceKey the instance it made
  record InstanceCreated(
      long key,
      long processInstanceKey,
      ProcessDefinition definition,
      JsonObject variables,
      InstanceDetails details)
      implements InstanceEvent {}

  /// The instance that was just created replaces an ended one.
  ///
  /// @param key of the new instance
  /// @param startEventId where a later restart of the new instance begins; empty if unknown
  record InstanceRestarted(long key, String startEventId) implements InstanceEvent {}

  /// Somebody waits for the instance to complete.
  ///
  /// @param key of the instance
  /// @param request whom to answer
  record ResultAwaited(long key, long request, List<String> fetchVariables)
      implements InstanceEvent {}

  /// The one who waited was answered.
  ///
  /// @param variables of the answer
  record ResultGiven(long key, JsonObject variables) implements InstanceEvent {}

  /// A running process instance was given a business id.
  ///
  /// @param key of the instance
  record BusinessIdAssigned(long key, Place place, String businessId) implements InstanceEvent {}
}
