package io.skep.adapter.raft.proof;

import io.skep.crypto.member.MemberProof;
import io.skep.crypto.member.ProofWarnings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The gRPC method that both sides use, whose messages are those of a [MemberProof].
public final class ProofProtocol {
  private static final Logger LOG = LoggerFactory.getLogger(ProofProtocol.class);

  public static final ProofWarnings WARNINGS =
      new ProofWarnings("Internal API", LOG::warn, System::nanoTime);

  static final String SERVICE = "io.skep.Membership";

  static final MethodDescriptor<byte[], byte[]> PROVE =
      MethodDescriptor.<byte[], byte[]>newBuilder()
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Prove"))
          .setRequestMarshaller(new Bytes())
          .setResponseMarshaller(new Bytes())
          .build();

  private ProofProtocol() {}

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    /// One byte more than is allowed is enough to refuse it.
    @Override
    public byte[] parse(InputStream message) {
      try {
        return message.readNBytes(MemberProof.MAX_BYTES + 1);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
