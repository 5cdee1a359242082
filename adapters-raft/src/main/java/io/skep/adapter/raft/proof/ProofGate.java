package io.skep.adapter.raft.proof;

import static io.skep.adapter.raft.proof.ProofProtocol.WARNINGS;

import io.skep.crypto.member.MemberProof;
import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.member.ProofWarnings;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/// The server's side of the proof: verifies proofs, and tracks which connections have brought one.
public final class ProofGate {
  private static final Attributes.Key<Connection> CONNECTION =
      Attributes.Key.create("member-proof");

  private final MemberSecrets secrets;

  private static final class Connection {
    final AtomicBoolean isProving = new AtomicBoolean();
    volatile boolean isAdmitted;
  }

  public ProofGate(MemberSecrets secrets) {
    this.secrets = secrets;
  }

  public void addTo(ServerBuilder<?> server) {
    server.addTransportFilter(
        new ServerTransportFilter() {
          @Override
          public Attributes transportReady(Attributes transport) {
            return transport.toBuilder().set(CONNECTION, new Connection()).build();
          }
        });
    server.addService(
        ServerServiceDefinition.builder(ProofProtocol.SERVICE)
            .addMethod(ProofProtocol.PROVE, (call, _) -> challenge(call))
            .build());
  }

  /// Whether this is the call that presents a proof, which any peer may make.
  public static boolean isProof(ServerCall<?, ?> call) {
    return ProofProtocol.SERVICE.equals(call.getMethodDescriptor().getServiceName());
  }

  /// Whether any other call may begin. If not, it has been closed.
  public boolean admits(ServerCall<?, ?> call) {
    Connection connection = connection(call);
    if (connection.isAdmitted) return true;
    if (secrets.isRequired()) {
      refuse(call, ProofWarnings.NO_PROOF);
      return false;
    }
    WARNINGS.admitted(peer(call), secrets);
    connection.isAdmitted = true;
    return true;
  }

  private ServerCall.Listener<byte[]> challenge(ServerCall<byte[], byte[]> call) {
    Connection connection = connection(call);
    // One at a time, since each may buffer a message for a peer that is not known yet.
    if (!secrets.isSet() || !connection.isProving.compareAndSet(false, true)) {
      call.close(
          secrets.isSet() ? Status.RESOURCE_EXHAUSTED : Status.UNIMPLEMENTED, new Metadata());
      return new ServerCall.Listener<>() {};
    }
    var proof = new MemberProof(secrets, MemberProof.Api.INTERNAL);
    call.sendHeaders(new Metadata());
    call.sendMessage(proof.challenge());
    call.request(1);
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(byte[] response) {
        byte[] confirmation = proof.confirmation(response);
        if (confirmation != null) {
          connection.isAdmitted = true;
          call.sendMessage(confirmation);
          call.close(Status.OK, new Metadata());
        } else if (secrets.isRequired()) refuse(call, ProofWarnings.OTHER_SECRET);
        else call.close(Status.UNAUTHENTICATED, new Metadata());
      }

      @Override
      public void onComplete() {
        connection.isProving.set(false);
      }

      @Override
      public void onCancel() {
        connection.isProving.set(false);
      }
    };
  }

  private static void refuse(ServerCall<?, ?> call, String why) {
    WARNINGS.refused(peer(call), why);
    call.close(Status.UNAUTHENTICATED.withDescription(ProofWarnings.REFUSAL), new Metadata());
  }

  private static Connection connection(ServerCall<?, ?> call) {
    return Objects.requireNonNull(call.getAttributes().get(CONNECTION));
  }

  private static @Nullable SocketAddress peer(ServerCall<?, ?> call) {
    return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
  }
}
