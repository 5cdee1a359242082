package io.skep.adapter.sbe.codec;

import io.skep.adapter.sbe.schema.MessageHeaderEncoder;
import io.skep.adapter.sbe.schema.NumberedCommandDecoder;
import io.skep.adapter.sbe.schema.NumberedCommandEncoder;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;

/// Encodes a [NumberedCommand]. The command inside keeps its own message, which is faster to write
/// and to read than its form.
final class NumberedCodec {
  private NumberedCodec() {}

  static int encode(NumberedCommand numbered, MutableDirectBuffer to, int at) {
    int lengthAt =
        new NumberedCommandEncoder()
            .wrapAndApplyHeader(to, at, new MessageHeaderEncoder())
            .gateway(numbered.gateway())
            .number(numbered.number())
            .limit();
    int commandAt = lengthAt + NumberedCommandEncoder.commandHeaderLength();
    int end = CommandCodec.encode(numbered.command(), to, commandAt);
    to.putInt(lengthAt, end - commandAt, ByteOrder.LITTLE_ENDIAN);
    return end;
  }

  static Command decode(Message message) {
    if (message.templateId() != NumberedCommandDecoder.TEMPLATE_ID)
      throw message.unknown("a numbered command");
    var from = message.as(new NumberedCommandDecoder());
    Command command = message.readPart(from::wrapCommand, NumberedCodec::decodeInner);
    return new NumberedCommand(command, from.gateway(), from.number());
  }

  private static Command decodeInner(Message message) {
    if (message.templateId() == NumberedCommandDecoder.TEMPLATE_ID)
      throw Message.malformed("Expected a command with one number, but it has several");
    return CommandCodec.decode(message);
  }
}
