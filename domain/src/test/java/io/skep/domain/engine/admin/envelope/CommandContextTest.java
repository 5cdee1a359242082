package io.skep.domain.engine.admin.envelope;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandContextTest {
  private static final Command CANCEL = new CancelProcessInstance(1);
  private static final TraceContext TRACE =
      TraceContext.parse("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", null);

  @Test
  void shouldShareOneContextAmongCommandsWithoutEnvelopes() {
    assertSame(CommandContext.NONE, CommandContext.of(CANCEL));
    assertSame(CANCEL, CommandContext.NONE.applyTo(CANCEL));
  }

  @Test
  void shouldReadAndWriteEveryCombinationOfEnvelopes() {
    for (int bits = 0; bits < 32; bits++) {
      // given
      Command sent = CANCEL;
      if ((bits & 1) != 0) sent = new ReferencedCommand(sent, 7);
      if ((bits & 2) != 0) sent = new TracedCommand(sent, TRACE);
      if ((bits & 4) != 0) sent = new PermittedCommand(sent, Permissions.NONE);
      if ((bits & 8) != 0) sent = new RestrictedCommand(sent, List.of("a"));
      if ((bits & 16) != 0) sent = new AttributedCommand(sent, "ada", true, 3, "cancel");

      // then
      assertSame(CANCEL, CommandContext.unwrap(sent));
      assertEquals(sent, CommandContext.of(sent).applyTo(CANCEL));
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
