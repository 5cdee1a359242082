package io.skep.domain.limit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentLimitsTest {

  @ParameterizedTest
  @CsvSource({"30, 1500", "79, 1500", "80, 3000", "740, 27000"})
  void shouldTakeLargerTablesWithMoreMemory(long heapMb, int rules) {
    DeploymentLimits.check(table(rules), heapMb << 20);

    var refusal =
        assertThrows(
            LimitExceededException.class,
            () -> DeploymentLimits.check(table(rules + 1), heapMb << 20));

    String counts =
        "at most %d rules of decision tables in a deployment, but there are %d"
            .formatted(rules, rules + 1);
    assertTrue(refusal.getMessage().contains(counts));
  }

  private static List<Resource> table(int rules) {
    String xml = "<decisionTable>" + "<rule/>".repeat(rules) + "</decisionTable>";
    return List.of(new Resource("prices.dmn", xml.getBytes(UTF_8)));
  }
}
