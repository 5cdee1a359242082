package io.skep.adapter.sbe.codec;

import io.skep.adapter.sbe.schema.ContinueFollowUpsDecoder;
import io.skep.adapter.sbe.schema.ContinueFollowUpsEncoder;
import io.skep.adapter.sbe.schema.MessageHeaderEncoder;
import io.skep.domain.engine.process.element.ElementCommand;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import org.agrona.MutableDirectBuffer;

/// The one step that a partition gives itself by way of the log. The others stay in their turn.
final class ElementCodec {
  private ElementCodec() {}

  static int encode(ElementCommand command, MutableDirectBuffer to, int at) {
    return switch (command) {
      case ContinueFollowUps() ->
          new ContinueFollowUpsEncoder()
              .wrapAndApplyHeader(to, at, new MessageHeaderEncoder())
              .limit();
      default -> NamedCodec.encode(command, to, at);
    };
  }

  static ElementCommand decode(Message message) {
    return switch (message.templateId()) {
      case ContinueFollowUpsDecoder.TEMPLATE_ID -> {
        message.as(new ContinueFollowUpsDecoder());
        yield new ContinueFollowUps();
      }
      default -> throw message.unknown("a command about elements");
    };
  }
}
