package io.skep.adapter.sbe.codec;

import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.adapter.sbe.schema.RejectedDecoder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.idempotency.StoredResponses;
import io.skep.domain.problem.ProblemCode;
import java.util.Arrays;
import java.util.function.Function;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class RejectionCodecTest {
  private static final Rejection CODED =
      new Rejection(INVALID_STATE, "any text", ProblemCode.JOB_LEASED);

  @Test
  void shouldCarryTheCode() {
    assertEquals(CODED, read(encode(CODED), AnswerCodec::decode));
  }

  @Test
  void shouldLetEarlierReleasesSkipTheCode() {
    Function<Message, String> earlier =
        message -> message.text(message.as(new RejectedDecoder())::wrapMessage);

    assertEquals("any text", read(encode(CODED), earlier));
  }

  @Test
  void shouldIgnoreACodeOfALaterRelease() {
    byte[] bytes = encode(CODED);
    bytes[bytes.length - 1] = '?';

    assertNull(read(bytes, RejectionCodec::decode).code());
  }

  @Test
  void shouldFindTheCodeOfARejectionFromAnEarlierRelease() {
    Rejection current = Rejection.untilUpgraded("you deploy");
    var earlier = new Rejection(INVALID_STATE, current.message(), null);

    assertEquals(current, read(encode(earlier), AnswerCodec::decode));
  }

  @Test
  void shouldNotStoreTheCode() {
    assertArrayEquals(
        StoredResponses.encode(new Rejection(INVALID_STATE, "any text")),
        StoredResponses.encode(CODED));
  }

  private static byte[] encode(Rejection rejection) {
    var buffer = new ExpandableArrayBuffer();
    int end = AnswerCodec.encode(rejection, buffer, 3);
    return Arrays.copyOfRange(buffer.byteArray(), 3, end);
  }

  private static <T> T read(byte[] bytes, Function<Message, T> reader) {
    return Message.read(bytes, 0, bytes.length, Message.Origin.PEER, reader);
  }
}
