package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A run that is missing or damaged is fetched from another replica, or its running items are read
/// from the state again.
@Timeout(120)
class LostRunsTest {
  @TempDir private Path directory;

  private SegmentedFixture fixture;
  private LocalHistory history;
  private String run;

  /// One instance is in a segment, and one runs.
  @BeforeEach
  void damageARun() throws Exception {
    fixture = new SegmentedFixture(directory);
    history = fixture.history();
    fixture.complete("ended");
    fixture.closeSegment();
    fixture.engine.create("order", "{\"text\":\"running\"}");
    fixture.settle();
    await(history.inspect(1));
    run = List.copyOf(SegmentedFixture.runs(history.database(1))).getLast();
    Path file = history.database(1).segments().path(run);
    byte[] bytes = Files.readAllBytes(file);
    bytes[10] ^= 1;
    Files.write(file, bytes);

    history.resume(1, fixture.position(), fixture.segmented.failures::add);
    assertThrows(CompletionException.class, () -> fixture.assertSameItems(history));
    assertTrue(fixture.segmented.failures.take().getMessage().contains(run));
    assertEquals(List.of(run), await(history.inspect(1)).lostSegments());
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void shouldFetchTheHistoryOfAnotherReplica() {
    // when
    Stored own = await(history.inspect(1));
    byte[] piece = {0};
    for (long offset = 0; piece.length > 0; offset += piece.length) {
      piece =
          await(
              fixture.single.give(
                  new CopyHistory(1, 1, offset, own.segments(), own.lostSegments()),
                  fixture.position(),
                  100_000));
      await(history.receive(1, offset, piece));
    }

    // then
    fixture.assertSameItems(fixture.resumed(history));
  }

  @Test
  void shouldKeepWhatHasEndedAndRecordAGapIfTheRunIsGivenUp() {
    // when
    await(history.abandonLostSegments(1));
    assertEquals(0, await(history.inspect(1)).position());
    history.resume(1, fixture.position(), fixture.segmented.failures::add);
    history.startAfter(
        1,
        fixture.position(),
        fixture.segmented.backfill(new EngineSurvey(fixture.engine.engine())));

    // then
    assertEquals(
        List.of("\"ended\"", "\"running\""),
        fixture.segmented.all(Entity.VARIABLE).stream().map(each -> each.get("value")).toList());
    assertEquals(1, history.gaps(1).size());
  }

  @Test
  void shouldIndexTheWholeLogAgainIfItIsStillThere() {
    await(history.abandonLostSegments(1));

    fixture.assertSameItems(fixture.resumed(history));

    assertEquals(List.of(), history.gaps(1));
  }
}
