package io.skep.partition.inbound;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.process.deployment.InboundVersion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PendingDefaultsTest {
  private final PendingDefaults pending = new PendingDefaults();

  /// Versions 1 and 2 of a process, from the deployments 10 and 20.
  private static List<InboundVersion> withDefault(int version) {
    return Stream.of(1, 2)
        .map(
            each ->
                new InboundVersion(
                    10L * each + 1,
                    10L * each,
                    "t",
                    "shop",
                    each,
                    each == version,
                    List.of(),
                    List.of()))
        .toList();
  }

  @Test
  void shouldHoldAPromotedVersionUntilAllPartitionsHaveThePromotion() {
    // when
    pending.change(withDefault(1), withDefault(2), List.of(30L, 31L));

    // then
    assertEquals(List.of(30L, 31L, 20L), pending.addTo(List.of(30L, 31L)));
    assertEquals(List.of(31L, 32L, 20L), pending.addTo(List.of(31L, 32L)));
    assertEquals(List.of(32L), pending.addTo(List.of(32L)));
  }

  @Test
  void shouldHoldNothingIfTheDefaultStays() {
    // when
    pending.change(withDefault(1), withDefault(1), List.of(30L));

    // then
    assertEquals(List.of(30L), pending.addTo(List.of(30L)));
  }
}
