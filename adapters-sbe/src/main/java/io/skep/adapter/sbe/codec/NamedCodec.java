package io.skep.adapter.sbe.codec;

import io.skep.adapter.sbe.schema.MessageHeaderEncoder;
import io.skep.adapter.sbe.schema.NamedAnswerDecoder;
import io.skep.adapter.sbe.schema.NamedAnswerEncoder;
import io.skep.adapter.sbe.schema.NamedCommandDecoder;
import io.skep.adapter.sbe.schema.NamedCommandEncoder;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import org.agrona.MutableDirectBuffer;

/// Encodes commands and answers that have no SBE message, by the names and forms of their records.
final class NamedCodec {
  private NamedCodec() {}

  /// @throws IllegalArgumentException if it is a step of its turn
  static int encode(PartitionRequest request, MutableDirectBuffer to, int at) {
    if (request instanceof Command command && command.kind().isStep()) {
      throw new IllegalArgumentException(
          "Expected a command that may leave its turn, but it is " + command);
    }
    var out = new StateWriter();
    PartitionRequest.FORM.write(request, out);
    var message = new NamedCommandEncoder().wrapAndApplyHeader(to, at, new MessageHeaderEncoder());
    out.drainTo((bytes, length) -> message.putCommand(bytes, 0, length));
    return message.limit();
  }

  static int encode(PartitionResponse answer, MutableDirectBuffer to, int at) {
    var out = new StateWriter();
    PartitionResponse.FORM.write(answer, out);
    var message = new NamedAnswerEncoder().wrapAndApplyHeader(to, at, new MessageHeaderEncoder());
    out.drainTo((bytes, length) -> message.putAnswer(bytes, 0, length));
    return message.limit();
  }

  /// For the log and for messages between partitions, which hold nothing but commands.
  static Command decodeCommand(Message message) {
    PartitionRequest request = decodeRequest(message);
    if (request instanceof Command command) return command;
    throw Message.malformed(
        "Expected a command, but it is a %s".formatted(request.getClass().getSimpleName()));
  }

  static PartitionRequest decodeRequest(Message message) {
    if (message.templateId() != NamedCommandDecoder.TEMPLATE_ID)
      throw message.unknown("a command by its name");
    PartitionRequest request =
        message.form(message.as(new NamedCommandDecoder())::wrapCommand, PartitionRequest.FORM);
    if (request instanceof Command command && kindOf(command).isStep()) {
      throw Message.malformed(
          "Expected a command that comes from outside, but it is a %s"
              .formatted(command.getClass().getSimpleName()));
    }
    return request;
  }

  /// A form reads any record or enum as `null`, also one that the command's kind follows from.
  private static CommandKind kindOf(Command command) {
    try {
      return command.kind();
    } catch (NullPointerException _) {
      throw Message.malformed(
          "Expected a %s that says what it is about, but that is missing"
              .formatted(command.getClass().getSimpleName()));
    }
  }

  static PartitionResponse decodeAnswer(Message message) {
    return message.form(message.as(new NamedAnswerDecoder())::wrapAnswer, PartitionResponse.FORM);
  }
}
