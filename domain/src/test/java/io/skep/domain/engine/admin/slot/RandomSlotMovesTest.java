package io.skep.domain.engine.admin.slot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.slot.SlotCommand.HandOverRows;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Slot moves change no outcome: no message is lost, duplicated or reordered, and business IDs and
/// start locks stay exclusive. The fixture restarts each engine from a checkpoint every few turns.
@Tag("slow")
class RandomSlotMovesTest {
  private static final int REQUESTS = 50;

  @Test
  void shouldHaveTheSameOutcomeWithAndWithoutMoves() {
    Seeds.of(
        Integer.getInteger("seeds", 3),
        random -> compare(random, command -> command, SlotRun.Kind.values()));
  }

  @Test
  void shouldCatchALeaderThatHandsRowsOverInTheWrongOrder() {
    UnaryOperator<Command> bug =
        command ->
            command instanceof HandOverRows(var keys) ? new HandOverRows(keys.reversed()) : command;

    // Orders wait behind their start lock, so that a move finds several of one key. The first run
    // that notices ends the search.
    var failure =
        assertThrows(
            AssertionError.class,
            () -> Seeds.of(60, random -> compare(random, bug, SlotRun.Kind.ORDER)));

    assertTrue(failure.getMessage().contains("the outcome"), failure::getMessage);
  }

  private static void compare(
      SplittableRandom random, UnaryOperator<Command> leader, SlotRun.Kind... kinds) {
    List<SlotRun.Request> script = SlotRun.script(random, REQUESTS, kinds);

    var withMoves = new SlotRun(script, random.split(), true, leader).run();

    assertEquals(
        new SlotRun(script, random.split(), false, leader).run(), withMoves, "the outcome");
  }
}
