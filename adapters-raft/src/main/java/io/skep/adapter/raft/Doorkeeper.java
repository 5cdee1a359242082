package io.skep.adapter.raft;

import io.skep.adapter.raft.membership.GossipLinks;
import io.skep.adapter.raft.membership.GossipService;
import io.skep.adapter.raft.proof.ProofGate;
import io.skep.adapter.raft.ratis.DeltaService;
import io.skep.adapter.raft.ratis.PromisedCall;
import io.skep.adapter.raft.ratis.Promises;
import io.skep.adapter.raft.ratis.ReplicationGate;
import io.skep.adapter.raft.ratis.SnapshotChecks;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/// Lets in what members say to each other, gossip included. Ratis also offers its clients' and
/// administrators' calls on this port; with them whoever reaches it could write to the log or
/// remove members. Here they are made within the process only.
final class Doorkeeper implements GrpcServices.Customizer, ServerInterceptor {
  private final ProofGate members;
  private final GossipLinks gossip;
  private final ReplicationGate gate;
  private final Promises promises;
  private final SnapshotChecks inspections;

  Doorkeeper(
      ProofGate members,
      GossipLinks gossip,
      ReplicationGate gate,
      Promises promises,
      SnapshotChecks inspections) {
    this.members = members;
    this.gossip = gossip;
    this.gate = gate;
    this.promises = promises;
    this.inspections = inspections;
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    members.addTo(builder);
    return builder
        .intercept(this)
        .addService(GossipService.definition(gossip))
        .addService(DeltaService.definition(inspections))
        // gRPC takes more frequent ones for an attack and hangs up.
        .permitKeepAliveTime(GossipLinks.KEEP_ALIVE_MS / 2, TimeUnit.MILLISECONDS)
        .keepAliveTime(GossipLinks.KEEP_ALIVE_MS, TimeUnit.MILLISECONDS)
        .keepAliveTimeout(GossipLinks.KEEP_ALIVE_MS / 2, TimeUnit.MILLISECONDS);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (ProofGate.isProof(call)) return next.startCall(call, headers);
    if (!members.admits(call)) return new ServerCall.Listener<>() {};
    String service = call.getMethodDescriptor().getServiceName();
    if (service.equals(GossipService.NAME)) return next.startCall(call, headers);
    ServerCallHandler<Q, R> inspected =
        (admitted, metadata) -> inspections.before(next.startCall(admitted, metadata));
    if (service.equals(DeltaService.NAME)) return gate.open(call, headers, inspected);
    if (service.equals(RaftServerProtocolServiceGrpc.SERVICE_NAME))
      return gate.open(new PromisedCall<>(call, promises), headers, inspected);
    call.close(
        Status.PERMISSION_DENIED.withDescription(
            "Expected a call that cluster members use, but the service '%s' is not exposed"
                .formatted(service)),
        new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
