package io.skep.adapter.sbe.codec;

import static io.skep.adapter.sbe.codec.MadeUpMessages.describe;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.sbe.codec.Message.Origin;
import io.skep.adapter.sbe.schema.MessageHeaderEncoder;
import io.skep.adapter.sbe.schema.NamedCommandEncoder;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.outbox.OutboxCommand;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.signal.SignalCommand.DistributeSignal;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.LogCodec.Batch;
import io.skep.port.out.LogCodec.MalformedCommandException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class NamedCodecTest {
  private static final long SEED =
      Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private static final String REPEAT = "repeat with -Dseed=" + SEED;

  private final SbeLogCodec codec = new SbeLogCodec();
  private final MadeUpMessages random = new MadeUpMessages(MadeUpValues.random(SEED));

  /// Those with commands inside have messages of their own.
  static List<Class<?>> commandKinds() {
    return MadeUpMessages.commandKinds().stream()
        .filter(kind -> !OutboxCommand.class.isAssignableFrom(kind))
        .toList();
  }

  static List<Class<?>> answerKinds() {
    return MadeUpMessages.answerKinds();
  }

  @ParameterizedTest
  @MethodSource("commandKinds")
  @Tag("slow")
  void shouldReadCommandsByName(Class<?> kind) {
    for (int i = 0; i < 50; i++) {
      // given
      Command command = random.command(kind);

      // when
      byte[] bytes = Scratch.encode(command, NamedCodec::encode);

      // then
      for (Origin origin : Origin.values())
        assertEquals(describe(command), describe(CommandCodec.decode(bytes, origin)), REPEAT);
    }
  }

  @Test
  void shouldKeepTheLimitOfRequestsForJobsAndOfSignals() {
    // given
    var only = OnlyProcesses.of(List.of("order"));
    List<Command> limited =
        List.of(
            ((ActivateJobs) random.command(ActivateJobs.class)).limitedTo(only),
            ((ActivateJobs) random.command(ActivateJobs.class))
                .limitedTo(OnlyProcesses.of(List.of())),
            ((StreamJobs) random.command(StreamJobs.class)).limitedTo(only),
            new DistributeSignal(1, "go", JsonObject.empty(), "", only));

    // then
    for (Command command : limited)
      assertEquals(describe(command), describe(codec.decode(codec.encode(command))), REPEAT);
  }

  @ParameterizedTest
  @MethodSource("answerKinds")
  void shouldReadAnswersByName(Class<?> kind) {
    for (int i = 0; i < 50; i++) {
      // given
      var answer = random.answer(kind);

      // when
      byte[] bytes = Scratch.encode(answer, NamedCodec::encode);

      // then
      var read = Message.read(bytes, 0, bytes.length, Origin.PEER, AnswerCodec::decode);
      assertEquals(describe(answer), describe(read), REPEAT);
    }
  }

  @Test
  void shouldKeepCommandsByNameInTheLog() {
    // given
    var resolve = new ResolveIncident(7);
    byte[] bytes = Scratch.encode(resolve, NamedCodec::encode);

    // when
    byte[] entry = codec.encodeEntry(new Batch(1, 2, 3, 4), List.of(bytes, bytes));

    // then
    assertEquals(List.of(resolve, resolve), codec.decodeEntry(entry).commands());
  }

  /// As logs and other members have it. See [PinnedMessagesTest].
  @Test
  void shouldWriteAsEver() {
    // given
    String pinned = "0000c8005a0a0800120000001e5265736f6c7665496e636964656e74020e";

    // when
    byte[] bytes = Scratch.encode(new ResolveIncident(7), NamedCodec::encode);

    // then
    assertEquals(pinned, HexFormat.of().formatHex(bytes));
  }

  @Test
  void shouldRefuseByNameWhatThisVersionDoesNotKnow() {
    assertRefused(
        "Expected a Command that this version knows, but it is 'MakeCoffee'",
        out -> out.writeText("MakeCoffee").writeByte(1));
  }

  @Test
  void shouldRefuseFieldsOfANewerVersion() {
    assertRefused(
        "Expected a ResolveIncident of at most 2 fields, but it has 3: it was written by a newer version",
        out -> out.writeText("ResolveIncident").writeByte(4).writeLong(7).writeLong(8));
  }

  @Test
  void shouldRefuseStepsFromOutside() {
    assertRefused(
        "Expected a command that comes from outside, but it is a ReleaseJob",
        out -> out.writeText("ReleaseJob").writeByte(2).writeLong(7));
  }

  @Test
  void shouldRefuseWhatIsBehindACommand() {
    assertRefused(
        "Expected a form of up to",
        out -> out.writeText("ResolveIncident").writeByte(2).writeLong(7).writeByte(0));
  }

  @Test
  void shouldRefuseTextOfPeersThatIsNotUtf8() {
    assertRefused(
        "Expected text in UTF-8",
        out ->
            out.writeText("EndJobStream")
                .writeByte(3)
                .writeLong(7)
                .writeBytes(new byte[] {'a', (byte) 0xC3}));
  }

  @Test
  void shouldRefuseObjectsOfPeersThatAreNotCanonical() {
    assertRefused(
        "Expected a JSON object in canonical form",
        out ->
            out.writeText("CompleteJob")
                .writeByte(3)
                .writeLong(7)
                .writeBytes("{ \"a\":1}".getBytes(UTF_8)));
  }

  @ParameterizedTest
  @EnumSource(Origin.class)
  void shouldRefuseWhatEndsTooEarly(Origin origin) {
    byte[] whole = Scratch.encode(random.command(), NamedCodecTest::encodeIfNamed);
    for (int length = 0; length < whole.length; length++) {
      byte[] part = Arrays.copyOf(whole, length);
      assertThrows(
          MalformedCommandException.class, () -> CommandCodec.decode(part, origin), REPEAT);
    }
  }

  private static int encodeIfNamed(Command command, MutableDirectBuffer to, int at) {
    return NamedCodec.encode(
        command instanceof OutboxCommand ? new ResolveIncident(1) : command, to, at);
  }

  private static void assertRefused(String because, Consumer<StateWriter> content) {
    // given
    var out = new StateWriter();
    content.accept(out);
    byte[] form = out.toBytes();

    // when
    byte[] bytes =
        Scratch.encode(
            form,
            (from, to, at) ->
                new NamedCommandEncoder()
                    .wrapAndApplyHeader(to, at, new MessageHeaderEncoder())
                    .putCommand(from, 0, from.length)
                    .limit());
    var failure =
        assertThrows(
            MalformedCommandException.class, () -> CommandCodec.decode(bytes, Origin.PEER));

    // then
    assertTrue(failure.getMessage().startsWith(because), failure.getMessage());
  }
}
