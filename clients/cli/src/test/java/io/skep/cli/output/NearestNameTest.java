package io.skep.cli.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;

final class NearestNameTest {
  private static final List<String> NAMES = List.of("shop", "ship", "child", "charge-card");

  @Test
  void shouldFindTheNameBehindATypo() {
    assertEquals("child", NearestName.of("chlid", NAMES));
    assertEquals("charge-card", NearestName.of("Charge-Card ", NAMES));
    assertEquals(" Did you mean 'ship'?", NearestName.hint("shp", NAMES));
  }

  @Test
  void shouldSuggestNeitherAnUnrelatedNameNorTheSameOne() {
    assertNull(NearestName.of("child", NAMES));
    assertEquals("", NearestName.hint("invoice", NAMES));
  }
}
