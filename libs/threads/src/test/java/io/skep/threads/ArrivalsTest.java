package io.skep.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ArrivalsTest {
  private final List<String> done = new ArrayList<>();
  private final Runnable first = () -> done.add("first");
  private final Runnable second = () -> done.add("second");

  @AfterEach
  void endOfThisThread() {
    while (Arrivals.isLeft()) Arrivals.end();
  }

  @Test
  void shouldDoOnceAndInOrderWhatWasLeftForTheEnd() {
    // given
    Arrivals.begin();

    // when
    assertTrue(Arrivals.whenOver(first));
    assertTrue(Arrivals.whenOver(second));
    assertTrue(Arrivals.whenOver(first));

    // then
    assertEquals(List.of(), done);

    // when
    Arrivals.end();

    // then
    assertEquals(List.of("first", "second"), done);

    // when
    Arrivals.begin();
    Arrivals.end();

    // then
    assertEquals(List.of("first", "second"), done);
  }

  @Test
  void shouldTakeNothingOutsideAndNothingOfOtherThreads() {
    // when
    boolean before = Arrivals.whenOver(first);
    Arrivals.begin();
    boolean elsewhere = CompletableFuture.supplyAsync(() -> Arrivals.whenOver(first)).join();
    Arrivals.end();
    boolean after = Arrivals.whenOver(first);

    // then
    assertFalse(before);
    assertFalse(elsewhere);
    assertFalse(after);
    assertEquals(List.of(), done);
  }

  @Test
  void shouldDoLastWhatIsToBeDoneOnceForAll() {
    // given
    Arrivals.begin();
    Runnable last = () -> done.add("last");

    // when
    Arrivals.whenOver(
        () -> {
          first.run();
          Arrivals.atLast(last);
          Arrivals.whenOver(second);
        });
    Arrivals.whenOver(() -> Arrivals.atLast(last));
    Arrivals.end();

    // then
    assertEquals(List.of("first", "second", "last"), done);
  }

  @Test
  void shouldTellWhatComesLastAndLeaveWhatFollowsFromThat() {
    // given
    Arrivals.begin();
    Arrivals.atLast(
        () ->
            Arrivals.whenOver(
                () -> {
                  first.run();
                  Arrivals.atLast(second);
                }));

    // when
    Arrivals.end();

    // then
    assertEquals(List.of("first"), done);
    assertTrue(Arrivals.isLeft());

    // and
    Arrivals.begin();
    Arrivals.end();
    assertEquals(List.of("first", "second"), done);
    assertFalse(Arrivals.isLeft());
  }

  /// Connections have to be looked after.
  @Test
  void shouldLeaveSomeOfWhatBringsMoreAndMore() {
    // given
    Arrivals.begin();
    Arrivals.whenOver(() -> count(1_000));

    // when
    Arrivals.end();

    // then
    assertTrue(Arrivals.isLeft());
    assertTrue(done.size() < 1_000);
  }

  private void count(int left) {
    done.add("another");
    if (left > 1) Arrivals.whenOver(() -> count(left - 1));
  }

  @Test
  void shouldDoTheRestTheNextTimeIfOneFails() {
    // given
    Arrivals.begin();
    Arrivals.whenOver(
        () -> {
          throw new IllegalStateException("a bug");
        });
    Arrivals.whenOver(second);

    // when
    assertThrows(IllegalStateException.class, Arrivals::end);

    // then
    assertTrue(Arrivals.isLeft());
    Arrivals.begin();
    Arrivals.end();
    assertEquals(List.of("second"), done);
  }

  @Test
  void shouldSayWhenEnoughHasCome() {
    // given
    Arrivals.begin();
    for (int i = 0; i < 199; i++) Arrivals.whenOver(() -> {});
    assertFalse(Arrivals.arePlenty());

    // when
    Arrivals.whenOver(() -> {});

    // then
    assertTrue(Arrivals.arePlenty());

    // and
    while (Arrivals.isLeft()) Arrivals.end();
    Arrivals.begin();
    assertFalse(Arrivals.arePlenty());
    Arrivals.end();
  }
}
