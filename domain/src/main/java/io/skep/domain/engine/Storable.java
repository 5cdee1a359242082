package io.skep.domain.engine;

import io.skep.domain.encoding.NullCheck;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.deployment.ProcessSummary;
import io.skep.domain.engine.process.element.ElementEvent.FlowTaken;
import io.skep.domain.engine.process.element.ElementEvent.LifeEvent;
import io.skep.domain.engine.process.element.ElementEvent.LoopImported;
import org.jspecify.annotations.NullMarked;

/// Checks that what an event carries can be stored and sent. Checkpoints and messages are encoded
/// after the commit, where a failure would repeat after each restart. Within the turn, it only
/// fails the command.
@NullMarked
final class Storable {
  private Storable() {}

  /// Checks an event before it is applied.
  ///
  /// @throws IllegalArgumentException if a required value is `null`
  static void check(Event event) {
    // These are most events, and carry only numbers and references to the model.
    if (event instanceof LifeEvent || event instanceof FlowTaken) return;
    if (event instanceof ProcessDeployed(var definition)) {
      // Of the model, only its summary is stored.
      ProcessSummary summary = ProcessSummary.of(definition.model());
      NullCheck.of(definition.deployed());
      summary.inbound().forEach(NullCheck::of);
      for (ProcessSummary.Start start : summary.starts())
        if (start.name() == null)
          throw new IllegalArgumentException("Expected a name of a start event, but it is null");
    } else if (!(event instanceof LoopImported)) {
      // The progress of a loop has its own encoding, in which its items are optional.
      NullCheck.within(event);
    }
  }
}
