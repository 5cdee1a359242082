package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the counterpart of an element or sequence flow in the target of a migration: the mapped
/// one, or else the one with the same ID.
///
/// @param ids target IDs by source ID, for elements and flows
record MigrationTargets(ProcessModel target, Map<String, String> ids) {

  /// The id to look for in the target.
  String idOf(String sourceId) {
    return ids.getOrDefault(sourceId, sourceId);
  }

  /// Returns the counterpart of an element; for a multi-instance activity, its body.
  ///
  /// @return `null` if there is none
  @Nullable Element element(String sourceId) {
    return target.find(idOf(sourceId));
  }

  /// The counterpart of a flow; `null` if there is none, or it does not end at a join.
  @Nullable Flow flowToJoin(Flow source) {
    String id = idOf(source.id());
    for (Flow flow : target.flows())
      if (flow.id().equals(id) && target.element(flow.target()).isJoin()) return flow;
    return null;
  }
}
