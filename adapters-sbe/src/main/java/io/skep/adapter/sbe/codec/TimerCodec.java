package io.skep.adapter.sbe.codec;

import io.skep.adapter.sbe.schema.MessageHeaderEncoder;
import io.skep.adapter.sbe.schema.TriggerDueDecoder;
import io.skep.adapter.sbe.schema.TriggerDueEncoder;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import org.agrona.MutableDirectBuffer;

/// Commands about time.
final class TimerCodec {
  private TimerCodec() {}

  static int encode(TimerCommand command, MutableDirectBuffer to, int at) {
    return switch (command) {
      case TriggerDue() ->
          new TriggerDueEncoder().wrapAndApplyHeader(to, at, new MessageHeaderEncoder()).limit();
      default -> NamedCodec.encode(command, to, at);
    };
  }

  static TimerCommand decode(Message message) {
    return switch (message.templateId()) {
      case TriggerDueDecoder.TEMPLATE_ID -> {
        message.as(new TriggerDueDecoder());
        yield new TriggerDue();
      }
      default -> throw message.unknown("a command about time");
    };
  }
}
