package io.skep.partition.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.in.CommandPlace;
import io.skep.port.out.LogCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommandSkipsTest {
  private static final Command START = SimulatedPartition.create("order");
  private static final LogCodec.Batch STAMP = new LogCodec.Batch(1, 1_000, 42, 0);
  private static final CommandPlace SECOND = CommandPlace.of(1, 7, 2, STAMP);

  private final BrokerWorld world = new BrokerWorld(3, 1);

  private CommandSkips skipping(CommandPlace place) {
    world.skippedCommands = List.of(place);
    var environment = world.environment(0);
    return new CommandSkips(1, environment.settings(), environment.log()::warn);
  }

  private static List<Integer> skipped(CommandSkips skips, long index, LogCodec.Batch stamp) {
    var entry = new LogCodec.Entry(stamp, List.of(START, START, START));
    return IntStream.range(0, 3).filter(i -> skips.skips(index, entry, i)).boxed().toList();
  }

  private void assertLogged(String text) {
    assertEquals(1, world.errors.size(), world.errors::toString);
    assertTrue(world.errors.getFirst().contains(text), world.errors::toString);
  }

  @Test
  void shouldSkipOnlyTheNamedCommandAndRequestOneCheckpoint() {
    CommandSkips skips = skipping(CommandPlace.parse(SECOND.toString()));

    assertEquals(List.of(), skipped(skips, 6, STAMP));
    assertFalse(skips.wantsCheckpoint());
    assertEquals(List.of(1), skipped(skips, 7, STAMP));
    assertTrue(skips.wantsCheckpoint());
    skips.checkpoint();
    skips.opened(7);

    assertFalse(skips.wantsCheckpoint());
    assertLogged("skipped command 2 of log entry 7");
  }

  @Test
  void shouldSkipNothingIfAnotherEntryHasTheIndexAfterARestore() {
    var later = new LogCodec.Batch(1, 2_000, 42, 0);

    assertEquals(List.of(), skipped(skipping(SECOND), 7, later));
    assertLogged("matches no command of log entry 7");
  }

  @Test
  void shouldSkipNothingIfTheNumberIsMistyped() {
    var mistyped = new CommandPlace(1, 7, 3, SECOND.checksum());

    assertEquals(List.of(), skipped(skipping(mistyped), 7, STAMP));
    assertLogged("matches no command of log entry 7");
  }

  @Test
  void shouldWarnIfTheCheckpointIsPastTheCommand() {
    skipping(SECOND).opened(7);

    assertLogged("has no effect on this replica");
  }

  /// Operators keep the value in their configuration across upgrades.
  @Test
  void shouldKeepTheChecksumOfAPlace() {
    assertEquals("1:7:2:d7338105", SECOND.toString());
    assertThrows(IllegalArgumentException.class, () -> CommandPlace.parse("1:7:2"));
  }

  @Test
  void shouldStopAReplicaThatSkipsWhatItsLeaderHasRun() {
    // given
    var partition = new SimulatedPartition(world, 1, 0, 1);
    partition.elect(0);
    partition.deploy(SimulatedPartition.oneTask());
    partition.run(START);
    long index = partition.log.committedIndex();
    LogCodec.Batch stamp = world.codec.decodeEntry(partition.log.contentAt(index)).batch();
    partition.run(START);

    // when
    world.skippedCommands = List.of(CommandPlace.of(1, index, 1, stamp));
    world.acceptChangedOutcomes = true;
    partition.start(2, null, 0);
    var stopped = assertThrows(IllegalStateException.class, partition.member(2)::applyAll);

    // then
    assertTrue(stopped.getMessage().contains("log entry " + index + " "), stopped::getMessage);
  }

  @Test
  void shouldSummarizeACommandWithoutItsData() {
    var variables = JsonObject.parse("{\"card\":\"planted\"}".getBytes(StandardCharsets.UTF_8));
    Command message =
        new PublishMessage("paid\n", "planted", 0, "planted", variables, "sales", "planted");

    assertEquals(
        "PublishMessage name=paid? tenantId=sales",
        CommandSummary.of(Envelopes.numbered(Envelopes.named(message, "planted"), 1, 2))
            .toString());
    assertEquals(
        "CompleteJob jobKey=17", CommandSummary.of(new CompleteJob(17, variables)).toString());
  }
}
