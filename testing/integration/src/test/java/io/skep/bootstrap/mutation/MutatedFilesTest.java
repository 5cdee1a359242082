package io.skep.bootstrap.mutation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JacksonException;
import io.skep.domain.Seeds;
import io.skep.domain.engine.process.deployment.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.SAXException;

/// Empties, removes or lengthens single attributes and elements of BPMN, DMN and form files. Each
/// mutant is rejected with a clear message, or it deploys on two partitions, survives a checkpoint
/// and a restart, and can be searched.
///
/// `-Dfiles=` names other folders, separated by commas, and `-Dmutants=` the number for each file.
/// Mutants that fail are saved in `target/mutants`.
@Tag("slow")
@Tag("api")
class MutatedFilesTest {
  private static final String FOLDERS =
      "src/test/resources,../../examples/expense,../../examples/agent,../../examples/connector";

  private static final int MUTANTS = Integer.getInteger("mutants", 50);
  private static final int DEPLOYED_PER_CHECKPOINT = 400;
  private static final int SHOWN_CHARACTERS = 700;

  private final long seed = Seeds.first();
  private final SplittableRandom random = new SplittableRandom(seed);
  private final Map<String, Integer> triesByKind = new HashMap<>();

  /// The mutants that were deployed since the last checkpoint.
  private final Map<Mutant, Trial> unverified = new LinkedHashMap<>();

  private final Map<String, String> failuresByKind = new LinkedHashMap<>();
  @TempDir private Path directory;
  private TwoPartitions partitions;
  private int rejected;
  private int verified;

  private record Mutant(String kind, Resource file) {}

  @Test
  void shouldRejectAMutantClearlyOrKeepIt() throws Exception {
    // given
    List<Path> files = files();

    // when
    for (Path file : files) {
      String name = file.getFileName().toString();
      for (Mutation mutation : choose(name, Files.readAllBytes(file)))
        deploy(new Mutant(mutation.kind(), new Resource(name, mutation.edit().apply(random))));
    }
    restartAndVerify();

    // then
    System.out.printf(
        "%d files, %d kinds of mutations: %d mutants rejected, %d deployed%n",
        files.size(), triesByKind.size(), rejected, verified);
    assertTrue(
        failuresByKind.isEmpty(),
        () -> "Repeat with -Dseed=" + seed + "\n" + String.join("\n", failuresByKind.values()));
    assertTrue(rejected > 0 && verified > 0, "Expected both outcomes");
  }

  private static List<Path> files() throws IOException {
    var files = new ArrayList<Path>();
    for (String folder : System.getProperty("files", FOLDERS).split(",", 0)) {
      try (Stream<Path> all = Files.walk(Path.of(folder).toRealPath())) {
        all.filter(file -> file.toString().matches(".*\\.(bpmn|dmn|form)"))
            .sorted()
            .forEach(files::add);
      }
    }
    return files;
  }

  /// Prefers the kinds that were tried least, so that rare elements get as many tries as others.
  private List<Mutation> choose(String name, byte[] file) throws Exception {
    var left = new ArrayList<Mutation>();
    try {
      left.addAll(name.endsWith(".form") ? JsonMutations.of(file) : XmlMutations.of(file));
    } catch (SAXException | JacksonException _) {
      left.add(new Mutation("a malformed original", _ -> file));
    }
    Collections.shuffle(left, random);
    var chosen = new ArrayList<Mutation>();
    while (chosen.size() < MUTANTS && !left.isEmpty()) {
      Mutation next =
          Collections.min(
              left, Comparator.comparingInt(each -> triesByKind.getOrDefault(each.kind(), 0)));
      left.remove(next);
      triesByKind.merge(next.kind(), 1, Integer::sum);
      chosen.add(next);
    }
    return chosen;
  }

  private void deploy(Mutant mutant) throws IOException {
    if (partitions == null)
      partitions = new TwoPartitions(Files.createTempDirectory(directory, ""));
    var trial = new Trial(mutant.file(), partitions);
    try {
      if (trial.deploy()) unverified.put(mutant, trial);
      else rejected++;
    } catch (RuntimeException | AssertionError e) {
      fail(mutant, e);
    }
    if (unverified.size() == DEPLOYED_PER_CHECKPOINT) restartAndVerify();
  }

  private void restartAndVerify() throws IOException {
    if (partitions == null) return;
    try (TwoPartitions used = partitions) {
      used.restart();
      // A search after each cancellation would wait for a write of the history.
      forEachTrial(Trial::verify);
      forEachTrial(Trial::cancel);
      verified += unverified.size();
    } catch (RuntimeException | AssertionError e) {
      var names = unverified.keySet().stream().map(each -> each.file().name()).distinct().toList();
      failuresByKind.put("restart", "A restart with mutants of " + names + " failed: " + e);
      e.printStackTrace(System.out);
    }
    unverified.clear();
    partitions = null;
  }

  private void forEachTrial(Consumer<Trial> step) throws IOException {
    for (var each : unverified.entrySet()) {
      try {
        step.accept(each.getValue());
      } catch (RuntimeException | AssertionError e) {
        fail(each.getKey(), e);
      }
    }
  }

  /// Keeps the first failure of each kind, and continues, so that one run shows them all.
  private void fail(Mutant mutant, Throwable failure) throws IOException {
    if (failuresByKind.containsKey(mutant.kind())) return;
    Path saved =
        Files.createDirectories(Path.of("target/mutants"))
            .resolve(failuresByKind.size() + "-" + mutant.file().name());
    Files.write(saved, mutant.file().content());
    String cause = failure.toString();
    String shown = cause.substring(0, Math.min(cause.length(), SHOWN_CHARACTERS));
    failuresByKind.put(mutant.kind(), "%s (%s): %s".formatted(saved, mutant.kind(), shown));
    System.out.println(saved + " (" + mutant.kind() + ")");
    failure.printStackTrace(System.out);
  }
}
