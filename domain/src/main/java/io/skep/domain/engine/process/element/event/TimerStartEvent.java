package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.PassingElement;

/// The start event of a process that makes an instance of it when its time has come.
///
/// @param timer a date or a cycle, known without any instance
public record TimerStartEvent(Node node, TimerDefinition timer) implements PassingElement {}
