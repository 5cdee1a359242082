package io.skep.domain.engine.process.element;

import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.model.Element;

/// Where an element instance stands: what its events say of it, and what never changes.
///
/// @param key of the element instance
/// @param scopeKey the container instance it lives in, 0 for a process instance
public record Place(
    long key,
    long processInstanceKey,
    long scopeKey,
    ProcessDefinition definition,
    Element element) {}
