package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import org.jspecify.annotations.Nullable;

/// Wraps a command with the span of the request that sent it. Instances that the command starts
/// continue that trace, and a published message stores it.
///
/// @param command not another [TracedCommand]
public record TracedCommand(Command command, TraceContext trace) implements Envelope {

  /// Wraps a command that can start instances or is a message, if its call has a trace.
  ///
  /// @param traceparent `null` if there is none; see [TraceContext#parse]
  public static Command of(
      Command command, @Nullable String traceparent, @Nullable String tracestate) {
    Command own = command.itself();
    boolean isWanted =
        own instanceof CreateProcessInstance
            || own instanceof PublishMessage
            || own instanceof CorrelateAtOnce
            || own instanceof BroadcastSignal
            || own instanceof EvaluateConditional;
    TraceContext trace = isWanted ? TraceContext.parse(traceparent, tracestate) : null;
    return trace == null ? command : new TracedCommand(command, trace);
  }
}
