package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class LoadAheadTest {
  @Test
  void shouldKnowMostClassesByTheirNames() {
    // given
    List<String> names = LoadAhead.names();

    // when
    int loaded = LoadAhead.load(names);

    // then
    assertTrue(
        loaded > names.size() * 3 / 4,
        () ->
            "%d of %d are there: list those again that a start loads"
                .formatted(loaded, names.size()));
  }
}
