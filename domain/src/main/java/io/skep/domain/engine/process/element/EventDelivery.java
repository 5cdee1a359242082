package io.skep.domain.engine.process.element;

import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAwaited;
import io.skep.domain.engine.process.message.MessageCommand.CorrelateMessage;
import io.skep.domain.engine.process.signal.SignalCommand.ReachListeners;

/// A command that brings a message or a signal to the element instances that wait for it.
public sealed interface EventDelivery permits CorrelateMessage, CorrelateAwaited, ReachListeners {}
