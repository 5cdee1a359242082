package io.skep.mover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.mover.source.Candidate;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipelineTest {

  @ParameterizedTest
  @CsvSource({"0, 51", "3000000, 3"})
  void shouldKeepTheOrderAndHoldFewAtOnce(long bytesOfEach, int mostHeld) {
    // given
    var taken = new AtomicInteger();
    var all =
        IntStream.range(0, 500)
            .mapToObj(
                _ -> new Candidate("" + taken.getAndIncrement(), () -> null, "", bytesOfEach));
    var done = new ArrayList<Integer>();

    // when
    new Pipeline(10, 4)
        .run(
            all.iterator(),
            batch -> batch,
            passage -> {
              assertTrue(taken.get() - done.size() <= mostHeld);
              done.add(Integer.valueOf(passage.candidate.id()));
            });

    // then
    assertEquals(IntStream.range(0, 500).boxed().toList(), done);
  }
}
