package io.skep.adapter.history.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ArchiveLedger.EntryKind;
import io.skep.domain.Seeds;
import io.skep.domain.search.HistoryGap;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ArchiveLedgerTest {
  private static final int MOVES = 5_000;

  @Test
  void shouldCoverEveryLostMoveWithFewerRowsThanMoves() throws SQLException {
    try (Connection live = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      // given moves whose time is their number
      Schema.prepare(live);
      var ledger = new ArchiveLedger(live);
      var random = new Random(Seeds.first());
      long writer = ArchiveMark.newWriter(random);
      for (int i = 1; i <= MOVES; i++)
        ledger.apply(
            List.of(EntryKind.FROM.of(i), EntryKind.TO.of(i), EntryKind.MOVED.of(writer + i)));
      assertTrue(Statements.number(live, "SELECT count(*) FROM archive_move") < 2_100);

      for (int i = 0; i < 50; i++) {
        // when
        int kept = random.nextInt(MOVES);
        ledger.apply(List.of(EntryKind.KEPT.of(writer + kept)));

        // then recent gaps are exact, and older ones begin a little early
        HistoryGap gap = ledger.gaps().getFirst();
        long early = kept + 1 - gap.fromMs();
        assertTrue(early >= 0 && early <= (kept >= MOVES - 1_024 ? 0 : 1_024), kept + ": " + gap);
        assertEquals(MOVES, gap.toMs());
      }
    }
  }
}
