package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.PassingElement;

/// Does nothing but pass on: a manual or undefined task, a none throw event.
public record PassThrough(Node node) implements PassingElement {}
