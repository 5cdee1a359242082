package io.skep.adapter.raft.ratis;

import io.skep.state.delta.IncomingSnapshots;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.protobuf.ProtoUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// Receives the requests of a [DeltaChannel] on the port of the internal API.
///
/// A request is wrapped in Ratis' message for a piece of a snapshot, so that the [ReplicationGate]
/// applies the same checks to both. Ratis never sees it.
public final class DeltaService {
  public static final String NAME = "io.skep.SnapshotDelta";

  static final MethodDescriptor<InstallSnapshotRequestProto, BytesValue> CALL =
      MethodDescriptor.<InstallSnapshotRequestProto, BytesValue>newBuilder()
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(MethodDescriptor.generateFullMethodName(NAME, "Call"))
          .setRequestMarshaller(
              ProtoUtils.marshaller(InstallSnapshotRequestProto.getDefaultInstance()))
          .setResponseMarshaller(ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
          .build();

  private DeltaService() {}

  public static ServerServiceDefinition definition(SnapshotChecks partitions) {
    return ServerServiceDefinition.builder(NAME)
        .addMethod(
            CALL, ServerCalls.asyncUnaryCall((request, out) -> respond(partitions, request, out)))
        .build();
  }

  private static void respond(
      SnapshotChecks partitions,
      InstallSnapshotRequestProto request,
      StreamObserver<BytesValue> out) {
    try {
      out.onNext(BytesValue.of(ByteString.copyFrom(answer(partitions, request))));
      out.onCompleted();
    } catch (IOException e) {
      Status status =
          e instanceof InterruptedIOException ? Status.ABORTED : Status.FAILED_PRECONDITION;
      out.onError(status.withDescription(e.getMessage()).asException());
    }
  }

  private static byte[] answer(SnapshotChecks partitions, InstallSnapshotRequestProto request)
      throws IOException {
    IncomingSnapshots incoming = partitions.recipientOf(request);
    if (incoming == null) throw new InterruptedIOException("the partition is closed");
    ByteBuffer content =
        request.getSnapshotChunk().getFileChunksList().stream()
            .findFirst()
            .map(FileChunkProto::getData)
            .orElse(ByteString.EMPTY)
            .asReadOnlyByteBuffer();
    return incoming.answer(request.getLeaderTerm(), content, Context.current()::isCancelled);
  }
}
