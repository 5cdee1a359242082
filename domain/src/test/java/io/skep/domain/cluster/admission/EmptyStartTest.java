package io.skep.domain.cluster.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Broker 0 of three has an empty directory.
class EmptyStartTest {
  private static final long BACKUP_ID = 7;
  private static final int POINT = 42;

  /// What another broker has.
  enum Other {
    EMPTY,
    /// It has begun a new cluster, without broker 0 so far.
    NEW,
    /// It remembers broker 0 with another directory.
    RUNNING,
    CATCHING_UP,
    RESTORED
  }

  private static Lineage broker(int nodeId, Other other) {
    var id = new UUID(0, nodeId);
    Map<Integer, UUID> seen = Map.of(0, new UUID(1, 0));
    DataClaim claim =
        switch (other) {
          case EMPTY -> new DataClaim(id, false, Map.of());
          case NEW -> new DataClaim(id, true, Map.of());
          case RUNNING -> new DataClaim(id, true, seen);
          case CATCHING_UP -> new DataClaim(id, false, seen);
          case RESTORED -> new DataClaim(DataClaim.asRestored(id, POINT), true, Map.of());
        };
    return new Lineage(nodeId, claim, other == Other.RESTORED ? BACKUP_ID : 0);
  }

  private static EmptyStart start(
      Other one, Other two, int replicas, long layoutBackupId, boolean readmit) {
    var partitions =
        ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 3, replicas)).partitions();
    return EmptyStart.of(
        new Applicant(0, new UUID(0, 0), 3, replicas, readmit, true),
        ClusterLayout.first(new Founding(3, 3, layoutBackupId), partitions, 0),
        List.of(broker(1, one), broker(2, two)));
  }

  @ParameterizedTest
  @CsvSource({
    "EMPTY,       EMPTY,    3, 0, false, ALL_EMPTY",
    "NEW,         EMPTY,    1, 0, false, IN_CLUSTER",
    "RUNNING,     RUNNING,  3, 0, false, IN_CLUSTER",
    "CATCHING_UP, EMPTY,    3, 0, false, IN_CLUSTER",
    "RUNNING,     RUNNING,  1, 0, false, ONLY_REPLICA_LOST",
    "RUNNING,     RUNNING,  1, 0, true,  IN_CLUSTER",
    "RESTORED,    EMPTY,    3, 7, false, PARTLY_RESTORED",
    "RESTORED,    RESTORED, 3, 7, false, IN_CLUSTER",
    "RESTORED,    RESTORED, 3, 0, false, PARTLY_RESTORED",
    "RESTORED,    RESTORED, 2, 7, false, PARTLY_RESTORED",
    "RESTORED,    RESTORED, 1, 7, false, PARTLY_RESTORED"
  })
  void shouldDetermineWhereTheDataIs(
      Other one,
      Other two,
      int replicas,
      long layoutBackupId,
      boolean readmit,
      EmptyStart.Kind expected) {
    assertEquals(expected, start(one, two, replicas, layoutBackupId, readmit).kind());
  }

  @Test
  void shouldAgreeOnlyWithThePointThatTheOthersHaveRestored() {
    EmptyStart start = start(Other.RESTORED, Other.EMPTY, 3, BACKUP_ID, false);

    assertTrue(start.agreesWith(BACKUP_ID, POINT));
    assertFalse(start.agreesWith(BACKUP_ID, POINT + 1));
    assertFalse(start.agreesWith(BACKUP_ID + 1, POINT));
  }
}
