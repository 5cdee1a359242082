package io.skep.bootstrap.replay;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each earlier branch of the engine and the model readers has a recorded log that fails without
/// it.
@Tag("slow")
class ReplayBranchesTest {
  /// The constants without such a log, below the reason.
  private static final String WITHOUT_A_LOG =
      """
      # No command of a released log asks for them.
      DRY_RUNS DOCUMENTS DIRECTORY PERMISSIONS AUDIT_LOG JOB_LEASES AUDITED_TOOLS
      IMPORTED_MESSAGES TIMER_CONTROL IMPORTS TRACES ERASURES TIME_RESET NUMBERED_COMMANDS
      IDEMPOTENCY_KEYS RESTARTS ERASURE_BY_VALUE CONCURRENT_SCALING_STEPS HISTORY_SEGMENTS ZONES
      FORCED_RECOVERY JOBS_BY_KEY PACKED_HISTORY RECORD_BLOCKS RETRY_WITH_CURRENT_INPUTS
      BATCH_VARIABLE_UPDATES EXPECTED_VALUES NOTES ERASED_RESPONSES SAVED_VIEWS
      CONNECTOR_FAILURE_RULE MESSAGES_IN_PIECES DESCRIBED_BATCHES HISTORY_RUNS NOTES_AFTER_THE_END
      PERSONAL_POSTPONEMENTS NOTIFICATIONS SHARED_BACKUP_FILES SEPARATED_COPIES
      CORRELATIONS_WITHOUT_STARTS KEY_LEAP_OF_NEW_PARTITIONS HISTORY_CHECKSUMS

      # No release that had the earlier behavior could reach its branch.
      LISTENER_HEADERS CANCEL_LISTENERS LINKED_RESOURCES DECISION_VERSION_TAG_EXPRESSION
      CALLED_BUSINESS_ID START_LISTENERS_OF_EVENTS TASK_LISTENER_VARIABLES REOPENED_SUBSCRIPTIONS
      JOINS_AFTER_INSERTION MODIFICATION_SEES_ITS_SCOPES MIGRATED_COMPENSATION
      MIGRATED_EXECUTION_LISTENERS SIGNAL_SKIPS_ENDED_LISTENER OPTIONAL_ASSIGNMENTS
      HANDLERS_CATCH_FROM_HANDLERS AD_HOC_FIRST_ACTIVITIES START_LISTENERS_OF_EVENT_STARTS
      SUBSCRIPTIONS_BEFORE_RESUMING TERMINATED_ITERATIONS LOCAL_OUTPUT_ELEMENT_PATH
      INSERTION_AT_JOINS TASK_CREATION_TIME REPAIR_RECORDS MIGRATED_JOINS MIGRATED_EVENTS
      SUSPENDED_TASK_VARIABLES BATCH_SUSPENSIONS_AND_REFERENCES BATCH_KEY_IN_RECORDS
      BUSINESS_ID_IN_EXPRESSIONS ALL_REDIRECTIONS_CLEARED RESPONSES_OF_REMOVED_PARTITIONS
      RECOUNTED_BUSINESS_IDS
      RESERVED_START_LOCKS IMPORTS_CONFIRMED_AT_HOME

      # They change only what the history and the list of webhooks derive from a turn.
      KEPT_CLAIMS RECORDED_CAUSES SIGNAL_KEYS_IN_FOLLOW_UPS

      # They change only the form in which a checkpoint stores the state.
      CLUSTER_SETTINGS SIGNAL_VALUES_STORED_ONCE

      # It checks for missing values, and no file is known to cause one any more.
      STORABLE_VALUES
      """;

  @Test
  @SuppressWarnings("unchecked")
  void shouldHaveALogThatFailsWithoutEachBranch() throws Exception {
    // given
    Set<String> skipped =
        WITHOUT_A_LOG
            .lines()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .flatMap(line -> Stream.of(line.split(" ")))
            .collect(toSet());

    try (var loader = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      Object search = loader.loadClass(BranchSearch.class.getName()).getConstructor().newInstance();

      // when
      Set<String> found = ((UnaryOperator<Set<String>>) search).apply(skipped);

      // then
      assertEquals(Set.of(), found, "Record a log for each branch, and list only constants");
    }
  }

  private static URL[] classPath() throws Exception {
    var urls = new ArrayList<URL>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1))
      urls.add(Path.of(entry).toUri().toURL());
    return urls.toArray(URL[]::new);
  }
}
