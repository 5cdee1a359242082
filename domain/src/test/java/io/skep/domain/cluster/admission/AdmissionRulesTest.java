package io.skep.domain.cluster.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.admission.HistoryCheck.Outcome;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AdmissionRulesTest {
  private static final List<Integer> MEMBERS = List.of(0, 1, 2);
  private static final Map<Integer, UUID> OLD = Map.of(0, first(10), 1, first(11), 2, first(12));
  private static final Applicant APPLICANT = new Applicant(0, new UUID(0, 20), 3, 3, false, true);

  private static UUID first(long number) {
    return DataClaim.asFirst(new UUID(0, number));
  }

  private static Lineage empty(int nodeId) {
    return new Lineage(nodeId, new DataClaim(new UUID(0, 20 + nodeId), false, Map.of()), 0);
  }

  private static Lineage old(int nodeId, long backupId) {
    return new Lineage(nodeId, new DataClaim(first(10 + nodeId), true, OLD), backupId);
  }

  private static Lineage begunAgain(int nodeId, long backupId) {
    return new Lineage(nodeId, new DataClaim(first(30 + nodeId), true, Map.of()), backupId);
  }

  private static Verdict verdict(long waitedMs, Lineage... others) {
    return APPLICANT.decide(List.of(others), List.of(), null, waitedMs);
  }

  private static Outcome outcome(Lineage self, Lineage... others) {
    return HistoryCheck.of(self, List.of(others), MEMBERS).outcome();
  }

  @Test
  void shouldNotTakeAnEmptyBrokerForAWitness() {
    assertEquals(new Verdict.AwaitFounding(), verdict(Applicant.ABSENCE_MS - 1, empty(1)));
    assertInstanceOf(Verdict.Refuse.class, verdict(0, empty(1), old(2, 0)));
  }

  @Test
  void shouldFoundAtOnceWithAllAndLaterWithAMajority() {
    assertEquals(new Verdict.TakePart(), verdict(0, empty(1), empty(2)));
    assertEquals(new Verdict.TakePart(), verdict(Applicant.ABSENCE_MS, empty(1)));
  }

  @Test
  void shouldJoinNeitherOfTwoHistories() {
    assertEquals(new Verdict.Divided(), verdict(0, begunAgain(1, 7), old(2, 0)));
  }

  @Test
  void shouldVoteWithAnEmptyLogOnlyInANewCluster() {
    assertFalse(APPLICANT.mustCatchUp(1, List.of(empty(1), begunAgain(2, 0)), List.of()));
    assertTrue(APPLICANT.mustCatchUp(1, List.of(empty(1), old(2, 0)), List.of()));
    assertTrue(APPLICANT.mustCatchUp(1, List.of(empty(1), begunAgain(2, 7)), List.of()));
  }

  private static Lineage restored(int nodeId, int point) {
    UUID id = DataClaim.asRestored(UUID.nameUUIDFromBytes(new byte[] {(byte) nodeId}), point);
    return new Lineage(nodeId, new DataClaim(id, true, Map.of()), 7);
  }

  @Test
  void shouldStopABrokerThatWasRestoredToAnotherTime() {
    assertEquals(Outcome.OUTNUMBERED, outcome(restored(0, -1), restored(1, 5), restored(2, 5)));
    assertEquals(Outcome.CONTINUE, outcome(restored(1, 5), restored(0, -1), restored(2, 5)));
    assertTrue(restored(1, 5).differsFrom(restored(0, -1)));
    assertFalse(restored(1, -1).differsFrom(restored(0, -1)));
  }

  @Test
  void shouldTrustABrokerThatAnEarlierReleaseRestoredFromTheSameBackup() {
    UUID id = DataClaim.asFirst(UUID.fromString("3f2c1a9e-77b0-4c1d-bf3a-5d6e7f801234"));
    var earlier = new Lineage(1, new DataClaim(id, true, Map.of()), 7);

    assertFalse(restored(0, 5).differsFrom(earlier));
    assertFalse(earlier.differsFrom(restored(0, 5)));
    assertTrue(restored(0, 5).claim().isFirst());
  }

  @Test
  void shouldStopTheMinorityAfterARestoreAlsoOfTheSameBackup() {
    for (long before : List.of(0L, 6L, 7L)) {
      assertEquals(Outcome.OUTNUMBERED, outcome(begunAgain(0, 7), old(1, before), old(2, before)));
      assertEquals(Outcome.CONTINUE, outcome(old(1, before), begunAgain(0, 7), old(2, before)));
      assertEquals(
          Outcome.OUTNUMBERED, outcome(old(2, before), begunAgain(0, 7), begunAgain(1, 7)));
      assertEquals(Outcome.CONTINUE, outcome(begunAgain(0, 7), begunAgain(1, 7), old(2, before)));
    }
  }

  @Test
  void shouldStopAnEmptyClusterThatWasFoundedOverASurvivor() {
    for (long backupId : List.of(0L, 7L)) {
      Lineage survivor = old(2, backupId);
      assertEquals(Outcome.FOUNDED_OVER_DATA, outcome(begunAgain(0, 0), survivor));
      assertEquals(Outcome.CONTINUE, outcome(survivor, begunAgain(0, 0), begunAgain(1, 0)));
    }
  }

  @Test
  void shouldCatchUpOnlyWithAnEntryOfTheLeadersTerm() {
    var catchUp = new CatchUp();
    assertFalse(catchUp.follow(3, 5, 4), "a deposed leader");
    assertFalse(catchUp.isReachedAt(new CommitPoint(3, 5)));

    assertTrue(catchUp.follow(4, 10, 4));
    assertTrue(catchUp.follow(4, 50, 4));

    assertFalse(catchUp.isReachedAt(new CommitPoint(3, 12)));
    assertFalse(catchUp.isReachedAt(new CommitPoint(4, 9)));
    assertTrue(catchUp.isReachedAt(new CommitPoint(4, 13)));
  }

  @Test
  void shouldBeBeyondOnlyACurrentLeaderOfTheSameTerm() {
    var point = new CommitPoint(4, 100);

    assertTrue(point.isBeyond(4, 99, 4));
    assertFalse(point.isBeyond(4, 100, 4));
    assertFalse(point.isBeyond(4, 99, 5), "a deposed leader");
    assertFalse(point.isBeyond(5, 99, 4), "a new leader does not know yet what is committed");
  }

  @Test
  void shouldFindAContradictionExactlyInLogsWithoutTheCommittedEntry() {
    Seeds.of(
        500,
        random -> {
          // given: a leader's log, which ends with an entry of its own term
          long[] terms = random.longs(1 + random.nextInt(8), 1, 5).sorted().toArray();
          long leaderTerm = terms[terms.length - 1];
          var point = new CommitPoint(1 + random.nextLong(leaderTerm), random.nextInt(10));
          boolean isBeyond = point.index() >= terms.length;
          // A shorter log of the same term may be what the leader has sent so far.
          if (isBeyond && point.term() == leaderTerm) return;

          // when
          boolean found = false;
          for (int index = 0; index < terms.length; index++)
            found |= point.isContradictedBy(leaderTerm, terms[index], index);

          // then
          assertEquals(isBeyond || terms[(int) point.index()] != point.term(), found);
        });
  }
}
