package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.harness.SkepProcess;
import io.skep.harness.Speed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A machine on which all processes stall for a while. Live leaders keep their leadership.
@Tag("slow")
@Tag("timing")
class BusyMachineIT {
  private static final int PAUSES = 20;
  private static final Pattern TERM = Pattern.compile("\"term\"\\s*:\\s*(\\d+)");

  /// Pauses are longer than the shortest election timeout, and sometimes than the longest.
  private static final int LEAST_MS = 350;

  private static final int MOST_MS = 900;

  @TempDir static Path directory;

  @Test
  void shouldKeepItsLeadersWhenAllBrokersAreSuspended() {
    var random = new Random(7);
    try (var cluster = ProxiedCluster.start(directory);
        var client = cluster.client()) {
      // given
      cluster.awaitRest(client);
      SkepProcess.pause(1_000);
      List<String> before = terms(cluster);

      // when
      for (int i = 0; i < PAUSES; i++) {
        cluster.brokers.forEach(SkepProcess::suspend);
        SkepProcess.pause(LEAST_MS + random.nextInt(MOST_MS - LEAST_MS));
        cluster.brokers.forEach(SkepProcess::resume);
        SkepProcess.pause(300 + random.nextInt(300));
      }

      // then
      List<String> after = terms(cluster);
      cluster.awaitRest(client);
      // If other programs take the processors, a single broker can stall and lose its leadership.
      Speed.assertFastEnough(
          before.equals(after),
          () -> "Expected %s, but got %s%n%s".formatted(before, after, cluster.logs()));
    }
  }

  /// Each election has a new one.
  private static List<String> terms(ProxiedCluster cluster) {
    var terms = new ArrayList<String>();
    for (SkepProcess broker : cluster.brokers) {
      String page = broker.page("/actuator/partitions").body();
      TERM.matcher(page).results().map(MatchResult::group).forEach(terms::add);
    }
    assertEquals(ProxiedCluster.BROKERS * ProxiedCluster.PARTITIONS, terms.size());
    return terms;
  }
}
