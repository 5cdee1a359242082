package io.skep.domain.engine.process.element.event.definition;

/// What an event waits for.
public sealed interface EventDefinition
    permits TimerDefinition,
        MessageDefinition,
        SignalDefinition,
        ThrownDefinition,
        CompensationDefinition,
        ConditionDefinition {}
