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
      UNPACKED_HISTORY HISTORY_CHECKSUMS CONNECTOR_FAILURE_RULE KEY_LEAP_OF_NEW_PARTITIONS

      # They change only what the history and the list of webhooks derive from a turn.
      CLAIMS_OF_OLDEST_VERSION UNRECORDED_CAUSES SIGNAL_FOLLOW_UPS_WITHOUT_KEYS

      # They change only the form in which a checkpoint stores the state.
      MESSAGES_BY_SETTING SIGNAL_VALUES_FOR_EACH_RECEIVER

      # It checks for missing values, and no file is known to cause one any more.
      UNCHECKED_VALUES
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
