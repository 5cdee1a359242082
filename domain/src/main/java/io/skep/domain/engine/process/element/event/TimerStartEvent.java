package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.PassingElement;

/// A timer start event of a process, which starts an instance when the timer is due.
///
/// @param timer a date or a cycle that can be evaluated without an instance
public record TimerStartEvent(Node node, TimerDefinition timer) implements PassingElement {}
