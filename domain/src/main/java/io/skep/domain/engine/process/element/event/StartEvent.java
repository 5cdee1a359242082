package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.PassingElement;

/// A none start event.
public record StartEvent(Node node) implements PassingElement {}
