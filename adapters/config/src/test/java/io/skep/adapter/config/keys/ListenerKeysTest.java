package io.skep.adapter.config.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Given;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerKeysTest {
  private static final GlobalListener AUDIT =
      new GlobalListener(
          "audit",
          List.of(TaskStep.CREATING, TaskStep.COMPLETING),
          "note",
          5,
          true,
          80,
          ListenerSource.CONFIGURATION);
  private static final GlobalListener GUARD =
      new GlobalListener(
          "guard", List.of(TaskStep.ALL), "check", 3, false, 50, ListenerSource.CONFIGURATION);

  private Given given;

  @BeforeEach
  void setUp(@TempDir Path directory) {
    given = new Given(directory);
  }

  private List<GlobalListener> listeners() {
    return BrokerConfig.of(given.broker()).partitions().globalListeners();
  }

  @Test
  void shouldReadGlobalListenersFromAFile() {
    // when
    given.yaml(
        """
        camunda.cluster.global-listeners.user-task:
          - id: audit
            event-types: [creating, completing]
            type: note
            retries: 5
            after-non-global: true
            priority: 80
          - id: guard
            event-types: all
            type: check
        """);

    // then
    assertEquals(List.of(AUDIT, GUARD), listeners());
  }

  @Test
  void shouldReadGlobalListenersFromTheEnvironment() {
    // when
    String prefix = "CAMUNDA_CLUSTER_GLOBALLISTENERS_USERTASK_0_";
    given.variable(prefix + "ID", "audit");
    given.variable(prefix + "EVENTTYPES", "creating,Completing");
    given.variable(prefix + "TYPE", "note");
    given.variable(prefix + "RETRIES", "5");
    given.variable(prefix + "AFTERNONGLOBAL", "true");
    given.variable(prefix + "PRIORITY", "80");

    // then
    assertEquals(List.of(AUDIT), listeners());
  }

  @Test
  void shouldRefuseListenersOfWhatNeverHappens() {
    // when
    given.yaml(
        """
        camunda.cluster.global-listeners.user-task:
          - id: audit
            event-types: [starting]
            type: note
        """);

    // then
    var refused = assertThrows(ConfigurationException.class, this::listeners);
    assertTrue(refused.getMessage().contains("event-types"), refused.getMessage());
  }
}
