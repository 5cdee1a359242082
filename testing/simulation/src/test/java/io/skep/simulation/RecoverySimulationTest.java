package io.skep.simulation;

import io.skep.domain.Seeds;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Lost disks and restores, by the product's rules of admission. See [Disasters].
@Tag("slow")
class RecoverySimulationTest {
  private static final int SEEDS = Integer.getInteger("recoverySeeds", 20);

  @Test
  void shouldNeverServeLessThanARunningMemberHasCommitted() {
    Seeds.of(SEEDS, random -> Disasters.run(random, Set.of()));
  }
}
