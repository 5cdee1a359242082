package io.skep.domain.engine.admin.envelope;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.CommandContext.GatewayNumber;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandContextTest {
  private static final Command CANCEL = new CancelProcessInstance(1);
  private static final KeyedRequest KEY = new KeyedRequest(1, 2, 3, 4, true);
  private static final TraceContext TRACE =
      TraceContext.parse("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", null);

  @Test
  void shouldShareOneContextAmongCommandsWithoutEnvelopes() {
    assertSame(CommandContext.NONE, CommandContext.of(CANCEL));
    assertSame(CANCEL, CommandContext.NONE.applyTo(CANCEL));
  }

  @Test
  void shouldReadAndWriteEveryCombinationOfEnvelopes() {
    for (int bits = 0; bits < 128; bits++) {
      // given
      Command sent = CANCEL;
      if ((bits & 1) != 0) sent = new ReferencedCommand(sent, 7);
      if ((bits & 2) != 0) sent = new TracedCommand(sent, TRACE);
      if ((bits & 4) != 0) sent = new PermittedCommand(sent, Permissions.NONE);
      if ((bits & 8) != 0) sent = new RestrictedCommand(sent, List.of("a"));
      if ((bits & 16) != 0) sent = new AttributedCommand(sent, "ada", true, 3, "cancel");
      if ((bits & 32) != 0) sent = new IdempotentCommand(sent, KEY);
      if ((bits & 64) != 0) sent = new NumberedCommand(sent, 5, 6);

      // then
      assertSame(CANCEL, CommandContext.unwrap(sent));
      assertEquals(sent, CommandContext.of(sent).applyTo(CANCEL));
    }
  }

  @Test
  void shouldHoldEveryKindOfEnvelope() {
    // given
    var full =
        new CommandContext(
            new GatewayNumber(5, 6),
            KEY,
            "ada",
            true,
            3,
            "",
            List.of("a"),
            Permissions.NONE,
            TRACE,
            7);

    // when
    var written = new ArrayList<Class<?>>();
    for (Command at = full.applyTo(CANCEL); at instanceof Envelope each; at = each.command())
      written.add(each.getClass());

    // then
    assertEquals(List.of(Envelope.class.getPermittedSubclasses()), written);
  }

  @Test
  void shouldHaveTheEngineRejectANumberInsideAnotherEnvelope() {
    Command numbered = Envelopes.numbered(CANCEL, 5, 6);
    for (Command sent :
        List.of(
            Envelopes.numbered(numbered, 5, 7),
            Envelopes.keyed(numbered, KEY),
            Envelopes.named(numbered, "ada"))) {
      Answer answer = new Engine(1, 1, new FakeResources(), false).process(sent, 0, 1, 1).answer();

      assertEquals(Reason.PROCESSING_ERROR, assertInstanceOf(Rejection.class, answer).reason());
    }
  }

  @Test
  void shouldStopAtAnEnvelopeThatIsOutOfOrder() {
    // given
    Command misplaced = new PermittedCommand(CANCEL, Permissions.NONE);
    Command sent = new ReferencedCommand(misplaced, 7);

    // then
    assertSame(misplaced, CommandContext.unwrap(sent));
    assertNull(CommandContext.of(sent).permissions());
  }
}
