package io.skep.adapter.sbe.codec;

import io.skep.adapter.sbe.codec.Message.Origin;
import io.skep.adapter.sbe.schema.ContinueFollowUpsDecoder;
import io.skep.adapter.sbe.schema.ContinueFollowUpsEncoder;
import io.skep.adapter.sbe.schema.Flag;
import io.skep.adapter.sbe.schema.MessageHeaderEncoder;
import io.skep.adapter.sbe.schema.ResolveIncidentDecoder;
import io.skep.adapter.sbe.schema.ResolveIncidentEncoder;
import io.skep.adapter.sbe.schema.SetVariablesDecoder;
import io.skep.adapter.sbe.schema.SetVariablesEncoder;
import io.skep.adapter.sbe.schema.TriggerDueDecoder;
import io.skep.adapter.sbe.schema.TriggerDueEncoder;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import io.skep.domain.engine.kernel.outbox.OutboxCommand;
import io.skep.domain.engine.process.deployment.DeploymentCommand;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.signal.SignalCommand;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionRequest;
import org.agrona.MutableDirectBuffer;

/// Commands by their concept. Each concept has ten template ids.
public final class CommandCodec {
  private CommandCodec() {}

  /// @throws IllegalArgumentException if it is a command that never leaves its turn
  public static byte[] encode(PartitionRequest request) {
    return request instanceof Command command
        ? Scratch.encode(command, CommandCodec::encode)
        : Scratch.encode(request, NamedCodec::encode);
  }

  /// Reads a command or any other request.
  ///
  /// @throws io.skep.port.out.LogCodec.MalformedCommandException if it is none that this version
  ///   knows
  public static PartitionRequest decodeRequest(byte[] bytes, Origin origin) {
    return Message.read(bytes, 0, bytes.length, origin, CommandCodec::decodeRequest);
  }

  private static PartitionRequest decodeRequest(Message message) {
    return message.templateId() / 10 == 20 ? NamedCodec.decodeRequest(message) : decode(message);
  }

  /// @throws io.skep.port.out.LogCodec.MalformedCommandException if it is none that this version
  ///   knows
  public static Command decode(byte[] bytes, Origin origin) {
    return Message.read(bytes, 0, bytes.length, origin, CommandCodec::decode);
  }

  /// The concepts with SBE messages are fixed. Any other command is written by its name.
  static int encode(Command command, MutableDirectBuffer to, int at) {
    if (command instanceof NumberedCommand c) return NumberedCodec.encode(c, to, at);
    if (command instanceof JobCommand c) return JobCodec.encode(c, to, at);
    if (command instanceof InstanceCommand c) return InstanceCodec.encode(c, to, at);
    if (command instanceof MessageCommand c) return MessageCodec.encode(c, to, at);
    if (command instanceof OutboxCommand c) return OutboxCodec.encode(c, to, at);
    if (command instanceof SignalCommand c) return SignalCodec.encode(c, to, at);
    if (command instanceof DeploymentCommand c) return DeploymentCodec.encode(c, to, at);
    if (command instanceof SetVariables(long key, JsonObject variables, boolean local, var expected)
        && expected == null) {
      return new SetVariablesEncoder()
          .wrapAndApplyHeader(to, at, new MessageHeaderEncoder())
          .elementInstanceKey(key)
          .onlyHere(local ? Flag.YES : Flag.NO)
          .putVariables(variables.text(), 0, variables.text().length)
          .limit();
    }
    if (command instanceof ResolveIncident(long key, boolean withInputs) && !withInputs) {
      return new ResolveIncidentEncoder()
          .wrapAndApplyHeader(to, at, new MessageHeaderEncoder())
          .incidentKey(key)
          .limit();
    }
    if (command instanceof TriggerDue)
      return new TriggerDueEncoder().wrapAndApplyHeader(to, at, new MessageHeaderEncoder()).limit();
    if (command instanceof ContinueFollowUps) {
      return new ContinueFollowUpsEncoder()
          .wrapAndApplyHeader(to, at, new MessageHeaderEncoder())
          .limit();
    }
    return NamedCodec.encode(command, to, at);
  }

  static Command decode(Message message) {
    return switch (message.templateId() / 10) {
      case 10 -> DeploymentCodec.decode(message);
      case 11 -> InstanceCodec.decode(message);
      case 12 -> JobCodec.decode(message);
      case 16 -> OutboxCodec.decode(message);
      case 18 -> MessageCodec.decode(message);
      case 19 -> SignalCodec.decode(message);
      case 20 -> NamedCodec.decodeCommand(message);
      case 21 -> NumberedCodec.decode(message);
      default -> decodeSingle(message);
    };
  }

  /// Reads a command that is the only one of its concept with an SBE message.
  private static Command decodeSingle(Message message) {
    return switch (message.templateId()) {
      case SetVariablesDecoder.TEMPLATE_ID -> {
        var from = message.as(new SetVariablesDecoder());
        yield new SetVariables(
            from.elementInstanceKey(),
            message.json(from::wrapVariables),
            Message.isYes(from.onlyHere()));
      }
      case ResolveIncidentDecoder.TEMPLATE_ID ->
          new ResolveIncident(message.as(new ResolveIncidentDecoder()).incidentKey());
      case TriggerDueDecoder.TEMPLATE_ID -> {
        message.as(new TriggerDueDecoder());
        yield new TriggerDue();
      }
      case ContinueFollowUpsDecoder.TEMPLATE_ID -> {
        message.as(new ContinueFollowUpsDecoder());
        yield new ContinueFollowUps();
      }
      default -> throw message.unknown("a command");
    };
  }
}
