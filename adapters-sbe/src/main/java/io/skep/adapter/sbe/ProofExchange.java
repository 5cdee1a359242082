package io.skep.adapter.sbe;

import io.skep.adapter.sbe.schema.GoodbyeReason;
import io.skep.crypto.member.MemberProof;
import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.member.ProofWarnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The frames by which both ends prove the cluster's secret, before either greets.
///
/// Only an end that requires the proof begins it, so that members which know nothing of it are
/// served where it is optional. A client begins by an empty `Proof` in place of its greeting, a
/// server by answering a greeting with its challenge. The client greets once it has the
/// confirmation.
final class ProofExchange {
  private static final Logger LOG = LoggerFactory.getLogger(ProofExchange.class);
  private static final ProofWarnings WARNINGS =
      new ProofWarnings("Command API", LOG::warn, System::nanoTime);

  private final MemberSecrets secrets;
  private final FrameChannel channel;
  private final MemberProof proof;
  private final boolean isClient;
  private Stage stage = Stage.NOT_BEGUN;

  private enum Stage {
    NOT_BEGUN,
    UNDER_WAY,
    PROVED
  }

  ProofExchange(MemberSecrets secrets, FrameChannel channel, boolean isClient) {
    this.secrets = secrets;
    this.channel = channel;
    this.isClient = isClient;
    this.proof = new MemberProof(secrets, MemberProof.Api.COMMAND);
  }

  /// Sends the client's first frame.
  void open() {
    if (secrets.isRequired()) channel.sendProof(new byte[0]);
    else channel.sendHello();
  }

  /// Whether the frame is dealt with; if not, it is the peer's greeting or stands in its place
  boolean takes(Frame frame) {
    if (stage == Stage.PROVED) return false;
    if (frame instanceof Frame.Goodbye(GoodbyeReason reason, _)) {
      if (reason == GoodbyeReason.NO_PROOF)
        warn(
            stage == Stage.UNDER_WAY && isClient
                ? ProofWarnings.OTHER_SECRET
                : ProofWarnings.NO_PROOF);
      // So answers a version that does not know the frame.
      else if (reason == GoodbyeReason.MALFORMED && secrets.isRequired())
        warn(ProofWarnings.NO_PROOF);
      if (reason != GoodbyeReason.NO_PROOF && !secrets.isRequired()) return false;
      channel.leave("the peer disconnected before the handshake");
      return true;
    }
    if (frame instanceof Frame.Proof(byte[] bytes)) {
      if (!secrets.isSet()) refuse(ProofWarnings.NO_SECRET_HERE);
      else if (isClient) fromServer(bytes);
      else fromClient(bytes);
      return true;
    }
    if (stage == Stage.NOT_BEGUN && !secrets.isRequired()) {
      // If the secret is optional, no proof was requested. The Internal API reports who lacks it.
      if (!isClient && !secrets.isSet() && frame instanceof Frame.Hello)
        WARNINGS.admitted(channel.channel().remoteAddress(), secrets);
      return false;
    }
    if (stage == Stage.NOT_BEGUN && !isClient && frame instanceof Frame.Hello) challenge();
    else refuse(ProofWarnings.NO_PROOF);
    return true;
  }

  private void challenge() {
    stage = Stage.UNDER_WAY;
    channel.sendProof(proof.challenge());
  }

  private void fromClient(byte[] bytes) {
    if (stage == Stage.NOT_BEGUN) {
      challenge();
      return;
    }
    byte[] confirmation = proof.confirmation(bytes);
    if (confirmation == null) {
      refuse(ProofWarnings.OTHER_SECRET);
      return;
    }
    stage = Stage.PROVED;
    channel.sendProof(confirmation);
  }

  private void fromServer(byte[] bytes) {
    if (stage == Stage.NOT_BEGUN) {
      stage = Stage.UNDER_WAY;
      byte[] response = proof.response(bytes);
      if (response == null) refuse(ProofWarnings.NO_PROOF);
      else channel.sendProof(response);
    } else if (proof.isConfirmed(bytes)) {
      stage = Stage.PROVED;
      channel.sendHello();
    } else refuse(ProofWarnings.OTHER_SECRET);
  }

  private void refuse(String why) {
    warn(why);
    channel.leave(GoodbyeReason.NO_PROOF, ProofWarnings.REFUSAL);
  }

  private void warn(String why) {
    WARNINGS.refused(channel.channel().remoteAddress(), why);
  }
}
