package io.skep.adapter.sbe.codec;

import io.skep.adapter.sbe.schema.MessageHeaderEncoder;
import io.skep.adapter.sbe.schema.RejectedDecoder;
import io.skep.adapter.sbe.schema.RejectedEncoder;
import io.skep.adapter.sbe.schema.RejectionReason;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.problem.ProblemCode;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;

/// Rejections. Their reasons have numbers of their own, so that the enum may be rearranged.
final class RejectionCodec {
  /// The schema version of a rejection that has a code behind its message.
  private static final int VERSION_WITH_CODE = 9;

  private RejectionCodec() {}

  static int encode(Rejection rejection, MutableDirectBuffer to, int at) {
    var header = new MessageHeaderEncoder();
    int end =
        new RejectedEncoder()
            .wrapAndApplyHeader(to, at, header)
            .reason(encode(rejection.reason()))
            .message(rejection.message())
            .limit();
    ProblemCode code = rejection.code();
    if (code == null) return end;
    header.version(VERSION_WITH_CODE);
    return end + to.putStringAscii(end, code.name(), ByteOrder.LITTLE_ENDIAN);
  }

  static Rejection decode(Message message) {
    var from = message.as(new RejectedDecoder());
    Reason reason = decode(from.reason());
    String text = message.text(from::wrapMessage);
    ProblemCode code = ProblemCode.named(message.undeclaredText());
    return code == null ? new Rejection(reason, text) : new Rejection(reason, text, code);
  }

  private static RejectionReason encode(Reason reason) {
    return switch (reason) {
      case INVALID_ARGUMENT -> RejectionReason.INVALID_ARGUMENT;
      case NOT_FOUND -> RejectionReason.NOT_FOUND;
      case ALREADY_EXISTS -> RejectionReason.ALREADY_EXISTS;
      case INVALID_STATE -> RejectionReason.INVALID_STATE;
      case FORBIDDEN -> RejectionReason.FORBIDDEN;
      case PROCESSING_ERROR -> RejectionReason.PROCESSING_ERROR;
      case EXCEEDED_BATCH_RECORD_SIZE -> RejectionReason.EXCEEDED_BATCH_RECORD_SIZE;
    };
  }

  private static Reason decode(RejectionReason reason) {
    return switch (reason) {
      case INVALID_ARGUMENT -> Reason.INVALID_ARGUMENT;
      case NOT_FOUND -> Reason.NOT_FOUND;
      case ALREADY_EXISTS -> Reason.ALREADY_EXISTS;
      case INVALID_STATE -> Reason.INVALID_STATE;
      case EXCEEDED_BATCH_RECORD_SIZE -> Reason.EXCEEDED_BATCH_RECORD_SIZE;
      case FORBIDDEN -> Reason.FORBIDDEN;
      case PROCESSING_ERROR, SBE_UNKNOWN, NULL_VAL -> Reason.PROCESSING_ERROR;
    };
  }
}
