package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.search.Changes;
import io.skep.domain.search.Changes.Change;
import io.skep.http.ResponseStream;
import io.skep.port.in.TenantScope;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeStreamTest {
  private final SimulatedTime time = new SimulatedTime();
  private final List<String> sent = new ArrayList<>();
  private boolean isReady = true;
  private boolean ended;

  private ChangeStream stream(String... tenants) {
    var out =
        new ResponseStream() {
          @Override
          public boolean write(byte[] piece) {
            sent.add(new String(piece, UTF_8));
            return isReady;
          }

          @Override
          public boolean isReady() {
            return isReady;
          }

          @Override
          public void end() {
            ended = true;
          }
        };
    var scope = new TenantScope(true, List.of(tenants));
    var stream = new ChangeStream(out, scope, time);
    sent.clear();
    return stream;
  }

  private static Changes change(long instance, String tenant) {
    return new Changes(9, true, List.of(new Change(instance, tenant, List.of("jobs"))));
  }

  private static String event(boolean isEverything, String keys, String entities) {
    return "event: change\ndata: {\"isEverything\":%b,\"processInstanceKeys\":[%s],\"entities\":[%s]}\n\n"
        .formatted(isEverything, keys, entities);
  }

  @Test
  void shouldSendTheFirstChangeImmediatelyAndBatchLaterOnes() {
    // when
    ChangeStream stream = stream();
    for (long instance = 1; instance <= 3; instance++) stream.take(change(instance, "a"));
    time.pass(1_000);

    // then
    assertEquals(
        List.of(event(false, "\"1\"", "\"jobs\""), event(false, "\"2\",\"3\"", "\"jobs\"")), sent);
  }

  @Test
  void shouldKeepNothingWaitingForAClientThatDoesNotRead() {
    // given
    ChangeStream stream = stream();
    isReady = false;

    // when
    for (long instance = 1; instance <= 2_000; instance++) {
      stream.take(change(instance, "a"));
      time.pass(10);
    }
    sent.clear();
    isReady = true;
    time.pass(1_000);

    // then
    assertEquals(List.of(event(true, "", "\"jobs\"")), sent);
  }

  @Test
  void shouldSendNoChangesOfOtherTenants() {
    // when
    stream("a").take(change(1, "b"));
    time.pass(1_000);

    // then
    assertEquals(List.of(), sent);
  }

  @Test
  void shouldGiveSignsOfLifeUntilItEnds() {
    // given
    ChangeStream stream = stream();
    time.pass(60_000);
    assertTrue(sent.size() >= 4, sent::toString);

    // when
    stream.end();
    sent.clear();
    time.pass(60_000);

    // then
    assertTrue(ended);
    assertEquals(List.of(), sent);
  }

  @Test
  void shouldEndAfterFiveMinutesSoThatTheClientAuthenticatesAgain() {
    // given
    var endings = new ArrayList<String>();
    stream().expire(() -> endings.add("unwatched"));

    // when
    time.pass(299_000);
    boolean endedEarly = ended;
    time.pass(1_000);

    // then
    assertEquals(List.of(false, true), List.of(endedEarly, ended));
    assertEquals(List.of("unwatched"), endings);
  }
}
