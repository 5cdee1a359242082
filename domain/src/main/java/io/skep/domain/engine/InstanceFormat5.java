package io.skep.domain.engine;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.Place;

/// Reads process instances from state files of the legacy format 5, which stores each kind of part
/// in a fixed order and without field names.
final class InstanceFormat5 {
  private final State state;
  private final StateReader in;
  private final Aggregate owner;
  private final ProcessDefinition definition;

  InstanceFormat5(State state, StateReader in, Aggregate owner, ProcessDefinition definition) {
    this.state = state;
    this.in = in;
    this.owner = owner;
    this.definition = definition;
  }

  /// Loads an element instance with its variables, parts and children.
  void load(long scopeKey) {
    ElementInstanceTable elements = state.elements();
    ElementInstance instance = elements.loadFormat5(in, owner, scopeKey, definition);
    long key = instance.key();
    Place place = instance.place();
    state.variables().load(key, owner, in);
    if (in.readBoolean()) {
      long jobKey = state.jobs().loadFormat5(place, owner, in);
      if (in.readBoolean()) {
        long incidentKey = state.incidents().loadFormat5(jobKey, place, owner, in);
        state.jobs().loadIncidentFormat5(jobKey, incidentKey);
        elements.loadJobIncidentFormat5(instance, incidentKey);
      }
    }
    if (in.readBoolean()) state.incidents().loadFormat5(0, place, owner, in);
    for (int left = in.readCount(); left > 0; left--) state.timers().loadFormat5(place, owner, in);
    for (int left = in.readCount(); left > 0; left--)
      state.processSubscriptions().loadFormat5(place, owner, in);
    for (int left = in.readCount(); left > 0; left--)
      state.signalSubscriptions().loadFormat5(place, owner, in);
    for (int left = in.readCount(); left > 0; left--) load(key);
  }
}
