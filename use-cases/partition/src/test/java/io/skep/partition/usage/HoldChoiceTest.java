package io.skep.partition.usage;

import static io.skep.partition.resources.HeapPressure.FULL;
import static io.skep.partition.resources.HeapPressure.NORMAL;
import static io.skep.partition.resources.HeapPressure.SHORT;
import static io.skep.partition.resources.HeapPressure.TIGHT;
import static io.skep.partition.usage.HoldChoice.FAST_GROWTH;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.partition.resources.BrokerHolds.Demand;
import io.skep.partition.resources.HeapPressure;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HoldChoiceTest {
  private static final long NOW_MS = 1_000;

  private static ProcessName name(String id) {
    return new ProcessName("", id);
  }

  private static ProcessUsage usage(String id, long elements, double growth, double background) {
    return new ProcessUsage(name(id), 0, elements, 0, 0, 0, 0, growth, background, 0);
  }

  private static List<String> held(List<Hold> current, HeapPressure heap, ProcessUsage... usages) {
    return HoldChoice.of(current, List.of(usages), Demand.NONE, heap, NOW_MS).stream()
        .map(hold -> hold.process().bpmnProcessId())
        .toList();
  }

  private static List<Hold> holdOf(String id) {
    return List.of(new Hold(name(id), 20_000, 0));
  }

  @Test
  void shouldHoldNothingWhileThereIsRoom() {
    assertEquals(List.of(), held(holdOf("loop"), NORMAL, usage("loop", 90_000, 90_000, 90_000)));
  }

  @Test
  void shouldHoldOnlyFastGrowthInTheBackgroundWhileTheHeapIsTight() {
    ProcessUsage loop = usage("loop", 20_000, FAST_GROWTH, FAST_GROWTH);
    ProcessUsage startedByClients = usage("orders", 90_000, 90_000, 0);

    assertEquals(
        List.of(new Hold(name("loop"), 20_000, NOW_MS)),
        HoldChoice.of(List.of(), List.of(startedByClients, loop), Demand.NONE, TIGHT, NOW_MS));
  }

  @Test
  void shouldReleaseAProcessThatHasStoppedGrowingUnlessTheHeapIsShort() {
    ProcessUsage resting = usage("loop", 20_000, 10, 10);

    assertEquals(List.of(), held(holdOf("loop"), TIGHT, resting));
    assertEquals(
        holdOf("loop"),
        HoldChoice.of(holdOf("loop"), List.of(resting), Demand.NONE, SHORT, NOW_MS));
  }

  @Test
  void shouldHoldAFewElementsWithLargeValuesAtTheirNumber() {
    long weight = 300 * Weight.of(100_000);
    var heavy = new ProcessUsage(name("heavy"), 1, 300, weight, 0, 0, 0, 30_000, 30_000, 0);

    assertEquals(
        List.of(new Hold(name("heavy"), 300, NOW_MS)),
        HoldChoice.of(List.of(), List.of(heavy), Demand.NONE, TIGHT, NOW_MS));
  }

  @Test
  void shouldReleaseAProcessThatHasEnded() {
    assertEquals(List.of(), held(holdOf("loop"), FULL, usage("loop", 0, -500, 0)));
  }

  @Test
  void shouldHoldTheFastestRatherThanTheLargestWhileTheHeapIsShort() {
    assertEquals(
        List.of("fast"),
        held(List.of(), SHORT, usage("large", 500_000, 200, 0), usage("fast", 5_000, 2_000, 0)));
  }

  @Test
  void shouldNotHoldAProcessForWhatHappensOnAnotherPartition() {
    List<ProcessUsage> modest = List.of(usage("modest", 5_000, 700, 0));
    List<ProcessUsage> resting = List.of(usage("modest", 5_000, 0, 0));

    assertEquals(
        List.of(), HoldChoice.of(List.of(), modest, new Demand(9_000, 9_000), SHORT, NOW_MS));
    assertEquals(
        List.of(), HoldChoice.of(List.of(), resting, new Demand(0, 90_000), SHORT, NOW_MS));
  }

  @Test
  void shouldHoldADominantProcessIfNoneGrows() {
    ProcessUsage other = usage("other", 5_000, 0, 0);

    assertEquals(List.of("large"), held(List.of(), SHORT, usage("large", 9_000, 0, 0), other));
    assertEquals(List.of(), held(List.of(), SHORT, usage("equal", 5_000, 0, 0), other));
  }

  @Test
  void shouldHoldEveryLargeProcessThatGrowsWhileTheHeapIsFull() {
    assertEquals(
        List.of("loop", "slow"),
        held(
            holdOf("loop"),
            FULL,
            usage("loop", 20_000, 0, 0),
            usage("slow", 2_000, 5, 0),
            usage("shrinking", 2_000, -5, 0),
            usage("small", HoldChoice.MIN_ELEMENTS - 1, 900, 900)));
  }

  @Test
  void shouldLimitTheNumberOfHolds() {
    ProcessUsage[] usages =
        IntStream.range(0, 2 * HoldChoice.MAX_HOLDS)
            .mapToObj(i -> usage("p" + i, 2_000, 1 + i, 0))
            .toArray(ProcessUsage[]::new);

    List<String> held = held(List.of(), FULL, usages);

    assertEquals(HoldChoice.MAX_HOLDS, held.size());
    assertEquals("p" + (usages.length - 1), held.getFirst());
  }
}
