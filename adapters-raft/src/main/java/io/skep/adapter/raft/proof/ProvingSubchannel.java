package io.skep.adapter.raft.proof;

import static io.skep.adapter.raft.proof.ProofProtocol.WARNINGS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.skep.crypto.member.MemberProof;
import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.member.ProofWarnings;
import java.net.SocketAddress;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityStateInfo;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.Helper;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.Subchannel;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.SubchannelStateListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingSubchannel;

/// The client side of the membership proof. A connection becomes ready only after both ends have
/// proved themselves on it, so no other call is sent before. Each new connection repeats the proof.
final class ProvingSubchannel extends ForwardingSubchannel {
  private static final long DEADLINE_SECONDS = 10;
  private static final long RETRY_SECONDS = 1;

  private final Subchannel plain;
  private final Helper helper;
  private final MemberSecrets secrets;

  /// Changes with the connection's state. Of the channel's synchronization context.
  private long generation;

  ProvingSubchannel(Subchannel plain, Helper helper, MemberSecrets secrets) {
    this.plain = plain;
    this.helper = helper;
    this.secrets = secrets;
  }

  @Override
  protected Subchannel delegate() {
    return plain;
  }

  @Override
  public void start(SubchannelStateListener listener) {
    plain.start(
        state -> {
          generation++;
          if (state.getState() == ConnectivityState.READY) new Attempt(listener).start();
          else listener.onSubchannelState(state);
        });
  }

  @Override
  public void shutdown() {
    generation++;
    plain.shutdown();
  }

  private final class Attempt extends ClientCall.Listener<byte[]> {
    private final long ofGeneration = generation;
    private final MemberProof proof = new MemberProof(secrets, MemberProof.Api.INTERNAL);
    private final ClientCall<byte[], byte[]> call =
        plain
            .asChannel()
            .newCall(
                ProofProtocol.PROVE,
                CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, SECONDS));
    private final SubchannelStateListener listener;
    private boolean isChallenged;
    private boolean isConfirmed;

    Attempt(SubchannelStateListener listener) {
      this.listener = listener;
    }

    void start() {
      call.start(this, new Metadata());
      call.request(2);
    }

    @Override
    public void onMessage(byte[] message) {
      if (isChallenged) {
        isConfirmed = proof.isConfirmed(message);
        return;
      }
      isChallenged = true;
      byte[] response = proof.response(message);
      if (response == null) call.cancel("no challenge", null);
      else call.sendMessage(response);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      helper.getSynchronizationContext().execute(() -> ended(status));
    }

    private void ended(Status status) {
      if (ofGeneration != generation) return;
      if (isConfirmed) {
        ready();
        return;
      }
      SocketAddress peer = plain.getAllAddresses().getFirst().getAddresses().getFirst();
      switch (status.getCode()) {
        // Says nothing of the peer's secret.
        case UNAVAILABLE, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED -> fail(status.toString());
        default -> {
          if (secrets.isRequired()) {
            WARNINGS.refused(
                peer, isChallenged ? ProofWarnings.OTHER_SECRET : ProofWarnings.NO_PROOF);
            fail(ProofWarnings.REFUSAL);
          } else {
            WARNINGS.admitted(peer, secrets);
            ready();
          }
        }
      }
    }

    private void ready() {
      listener.onSubchannelState(ConnectivityStateInfo.forNonError(ConnectivityState.READY));
    }

    /// Schedules a retry, because gRPC considers the connection healthy and would not retry.
    private void fail(String why) {
      listener.onSubchannelState(
          ConnectivityStateInfo.forTransientFailure(Status.UNAVAILABLE.withDescription(why)));
      helper
          .getSynchronizationContext()
          .schedule(
              () -> {
                if (ofGeneration == generation) new Attempt(listener).start();
              },
              RETRY_SECONDS,
              SECONDS,
              helper.getScheduledExecutorService());
    }
  }
}
