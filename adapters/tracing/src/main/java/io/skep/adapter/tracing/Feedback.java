package io.skep.adapter.tracing;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.rpc.RetryInfo;
import com.google.rpc.Status;
import io.grpc.Metadata;
import io.opentelemetry.exporter.internal.RetryUtil;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The parts of an OTLP response that the SDK's exporter ignores. Malformed parts count as absent.
///
/// @param rejected how many spans of a successful request the receiver has rejected
/// @param message the receiver's explanation for that, as one short line; after a failed gRPC call,
///   what [Obstacles] found
/// @param pause how long the receiver asks to wait, at most an hour; `null` if it does not ask
record Feedback(long rejected, String message, @Nullable Duration pause) {
  static final Feedback NONE = new Feedback(0, "", null);

  private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
  private static final int LONGEST_MESSAGE = 300;
  private static final Metadata.Key<byte[]> STATUS_DETAILS =
      Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

  // Field numbers of ExportTraceServiceResponse and ExportTracePartialSuccess.
  private static final int PARTIAL_SUCCESS = 1;
  private static final int REJECTED_SPANS = 1;
  private static final int ERROR_MESSAGE = 2;

  /// Reads the body of a successful response.
  static Feedback ofBody(byte[] body) {
    try {
      var response = UnknownFieldSet.parseFrom(body);
      var partial = UnknownFieldSet.parseFrom(bytes(response, PARTIAL_SUCCESS));
      List<Long> rejected = partial.getField(REJECTED_SPANS).getVarintList();
      String message = bytes(partial, ERROR_MESSAGE).toStringUtf8();
      return new Feedback(
          rejected.isEmpty() ? 0 : Math.max(0, rejected.getLast()),
          message
              .substring(0, Math.min(message.length(), LONGEST_MESSAGE))
              .replaceAll("\\p{C}", " "),
          null);
    } catch (InvalidProtocolBufferException _) {
      return NONE;
    }
  }

  private static ByteString bytes(UnknownFieldSet message, int field) {
    List<ByteString> values = message.getField(field).getLengthDelimitedList();
    return values.isEmpty() ? ByteString.EMPTY : values.getLast();
  }

  /// Reads the header `Retry-After` of a failed HTTP request.
  static Feedback ofRetryAfter(String header) {
    var nanos = RetryUtil.retryAfterNanos(header);
    return nanos.isPresent() ? ofPause(Duration.ofNanos(nanos.getAsLong())) : NONE;
  }

  /// Reads the `RetryInfo` in the trailers of a failed gRPC call.
  static Feedback ofTrailers(Metadata trailers) {
    byte[] details = trailers.get(STATUS_DETAILS);
    if (details == null) return NONE;
    try {
      for (Any detail : Status.parseFrom(details).getDetailsList()) {
        if (!detail.is(RetryInfo.class)) continue;
        var delay = detail.unpack(RetryInfo.class).getRetryDelay();
        long seconds = Math.clamp(delay.getSeconds(), 0, LONGEST_PAUSE.toSeconds());
        return ofPause(Duration.ofSeconds(seconds, delay.getNanos()));
      }
      return NONE;
    } catch (InvalidProtocolBufferException _) {
      return NONE;
    }
  }

  private static Feedback ofPause(Duration pause) {
    return new Feedback(0, "", pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause);
  }
}
