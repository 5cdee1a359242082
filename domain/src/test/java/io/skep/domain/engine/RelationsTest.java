package io.skep.domain.engine;

import static io.skep.domain.engine.ScriptedRun.Interference.LISTENERS;
import static io.skep.domain.engine.ScriptedRun.Interference.MIGRATION;
import static io.skep.domain.engine.ScriptedRun.Interference.RESTART;
import static io.skep.domain.engine.ScriptedRun.Interference.SHORT_TURNS;
import static io.skep.domain.engine.ScriptedRun.Interference.SUSPENSION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import io.skep.domain.engine.ScriptedRun.Interference;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Relations between runs of drawn processes: the same elements are completed and terminated, with
/// the same results, whatever interferes. `-Dseed=` repeats a run, `-Dseeds=` tries more.
@Tag("slow")
class RelationsTest {
  private static final int SEEDS = Integer.getInteger("seeds", 100);

  @Test
  void shouldHaveTheSameOutcomeInEveryOrder() {
    holds(EnumSet.of(SHORT_TURNS), Set.of());
  }

  @Test
  void shouldHaveTheSameOutcomeWithListenersThatCompleteLast() {
    holds(EnumSet.of(LISTENERS), EnumSet.of(SHORT_TURNS));
  }

  @Test
  void shouldHaveTheSameOutcomeWithSuspensions() {
    holds(EnumSet.of(SUSPENSION), EnumSet.of(LISTENERS, SHORT_TURNS));
  }

  @Test
  void shouldHaveTheSameOutcomeWithMigrationsToAnEqualModel() {
    holds(EnumSet.of(MIGRATION), EnumSet.of(LISTENERS, SHORT_TURNS));
  }

  @Test
  void shouldHaveTheSameOutcomeWithMigrationsThatAddAndRemoveListeners() {
    holds(
        EnumSet.of(MIGRATION, Interference.OTHER_LISTENERS),
        EnumSet.of(LISTENERS, SHORT_TURNS, SUSPENSION));
  }

  @Test
  void shouldHaveTheSameOutcomeWithRestarts() {
    holds(EnumSet.of(RESTART), EnumSet.of(LISTENERS, SHORT_TURNS, SUSPENSION, MIGRATION));
  }

  @Test
  void shouldHaveTheSameOutcomeWithHolds() {
    holds(
        EnumSet.of(Interference.HOLDS),
        EnumSet.of(LISTENERS, SHORT_TURNS, SUSPENSION, MIGRATION, Interference.TRANSFER));
  }

  @Test
  void shouldHaveTheSameOutcomeWithPauses() {
    holds(
        EnumSet.of(Interference.PAUSES),
        EnumSet.of(LISTENERS, SHORT_TURNS, SUSPENSION, MIGRATION, RESTART, Interference.HOLDS));
  }

  @Test
  void shouldHaveTheSameOutcomeWithLeasesAndPriorities() {
    holds(
        EnumSet.of(Interference.LEASES),
        EnumSet.of(LISTENERS, SHORT_TURNS, SUSPENSION, MIGRATION, RESTART));
  }

  @Test
  void shouldHaveTheSameOutcomeAndOneSpanTreeWhenTraced() {
    holds(
        EnumSet.of(Interference.TRACES),
        EnumSet.of(LISTENERS, SHORT_TURNS, SUSPENSION, MIGRATION, RESTART, Interference.LEASES));
  }

  @Test
  void shouldHaveTheSameOutcomeWithExportsAndImportsIntoOtherClusters() {
    var perhaps = EnumSet.of(LISTENERS, SHORT_TURNS, SUSPENSION, MIGRATION, Interference.LEASES);
    holds(EnumSet.of(Interference.TRANSFER), perhaps);
  }

  @Test
  void shouldHaveTheSameOutcomeOnOnePartitionAndOnThreeWithSlowDelivery() {
    Seeds.of(SEEDS, random -> assertEquals("", differenceOnThree(random)));
  }

  /// Empty if the outcomes are the same.
  private static String differenceOnThree(SplittableRandom random) {
    // With -Dlogic=10 the relation fails: that version has no catch-up.
    int logicVersion = Integer.getInteger("logic", Engine.LOGIC_VERSION);
    long seed = random.nextLong();
    List<String> one = new RacingRun(seed, 1, logicVersion, random.split()).play();
    List<String> three = new RacingRun(seed, 3, logicVersion, random.split()).play();
    if (one.equals(three)) return "";
    var onlyOnOne = new ArrayList<>(one);
    three.forEach(onlyOnOne::remove);
    var onlyOnThree = new ArrayList<>(three);
    one.forEach(onlyOnThree::remove);
    return "only on one partition: %s; only on three: %s".formatted(onlyOnOne, onlyOnThree);
  }

  /// @param perhaps each of these interferes in half of the runs
  private static void holds(Set<Interference> always, Set<Interference> perhaps) {
    Seeds.of(SEEDS, random -> compare(always, perhaps, random));
  }

  private static void compare(
      Set<Interference> always, Set<Interference> perhaps, SplittableRandom random) {
    var interferences = EnumSet.copyOf(always);
    for (Interference each : perhaps) if (random.nextBoolean()) interferences.add(each);
    compare(interferences, random);
  }

  private static void compare(Set<Interference> interferences, SplittableRandom random) {
    // given
    long model = random.nextLong();
    Map<String, Integer> expected = new ScriptedRun(model, Set.of(), random.split()).play();

    // when
    var run = new ScriptedRun(model, interferences, random.split());
    Map<String, Integer> found = run.play();

    // then
    var subjects = new TreeSet<>(expected.keySet());
    subjects.addAll(found.keySet());
    List<String> differences =
        subjects.stream()
            .filter(each -> !Objects.equals(expected.get(each), found.get(each)))
            .map(each -> "%s: %s, not %s".formatted(each, found.get(each), expected.get(each)))
            .toList();
    if (!differences.isEmpty()) throw run.failure("another outcome " + differences, null);
  }
}
