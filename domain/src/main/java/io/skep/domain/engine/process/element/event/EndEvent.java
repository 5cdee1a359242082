package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.PassingElement;

/// A none end event.
public record EndEvent(Node node) implements PassingElement {}
