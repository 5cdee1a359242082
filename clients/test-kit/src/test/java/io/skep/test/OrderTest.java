package io.skep.test;

import static io.skep.test.SkepAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The library as its users use it.
@SkepTest
class OrderTest {
  private Skep skep;
  private ZeebeClient client;

  @BeforeEach
  void deploy() {
    skep.deploy("order.bpmn");
  }

  @Test
  void shouldSayWhereAnInstanceIs() {
    // given
    skep.worker("pay").completesWith(Map.of("total", 20));

    // when
    Instance order = skep.start("order", Map.of("order", "A1"));

    // then
    assertThat(order).hasPassed("pay").isWaitingAt("ship").hasVariable("total", 20).isActive();
    assertThat(order).hasNotPassed("ship").hasNoIncident();
  }

  @Test
  void shouldDoWorkAndCorrelateMessages() {
    // given
    skep.worker("pay")
        .does(
            job ->
                Map.of("total", ((BigDecimal) job.variables().get("price")).add(BigDecimal.ONE)));
    skep.worker("ship").completes();
    Instance order = skep.start("order", Map.of("order", "A1", "price", 1.5));
    assertThat(order).isWaitingAt("wait-for-money").hasVariable("total", 2.5);

    // when
    skep.publish("paid", "A1");

    // then
    assertThat(order).isCompleted().hasPassed("done");
  }

  @Test
  void shouldMoveTime() {
    // given
    skep.worker("pay").completes();
    Instance order = skep.start("order", Map.of("order", "A1"));
    assertThat(order).isWaitingAt("ship");
    Instant before = skep.now();

    // when
    skep.passTime(Duration.ofDays(2));

    // then
    assertThat(order).hasPassed("told").isWaitingAt("ship");
    assertTrue(Duration.between(before, skep.now()).compareTo(Duration.ofDays(2)) >= 0);
  }

  @Test
  void shouldHaveTheTimeOfOthersAgainAfterATestThatMovedIt() {
    assertTrue(Duration.between(Instant.now(), skep.now()).abs().toMinutes() < 1);
  }

  @Test
  void shouldFailJobsAndThrowErrors() {
    // given
    skep.worker("pay").fails("card refused", 0);

    // when
    Instance unpaid = skep.start("order", Map.of("order", "A1"));

    // then
    assertThat(unpaid).hasIncident("card refused");
    skep.empty();
    skep.deploy("order.bpmn");
    skep.worker("pay").completes();
    skep.worker("ship").throwsError("NO_STOCK");
    assertThat(skep.start("order", Map.of("order", "A1"))).hasPassed("sorry").isCompleted();
  }

  @Test
  void shouldTakeTheClientOfTheClassPath() {
    // when
    var order =
        client
            .newCreateInstanceCommand()
            .bpmnProcessId("order")
            .latestVersion()
            .variables(Map.of("order", "A1"))
            .send()
            .join();

    // then
    assertThat(order).isWaitingAt("pay");
  }

  @Test
  void shouldNameWhatAnInstanceReallyWaitsFor() {
    // given
    skep.worker("pay").completes();
    skep.worker("ship").completes();
    Instance order = skep.start("order", Map.of("order", "A1"));
    assertThat(order).isWaitingAt("wait-for-money");

    // when
    var failure =
        assertThrows(
            AssertionError.class,
            () -> assertThat(order).within(Duration.ofMillis(1)).isCompleted());

    // then
    assertEquals(
        """
        Expected process instance %d of 'order' to be completed, but it waits.
          at 'wait-for-money' it waits for message paid with key A1
          passed: ordered, pay, ship
          variables: {order="A1"}"""
            .formatted(order.key()),
        failure.getMessage());
  }

  @Test
  void shouldNameOnlyTheIncidentOfAJobWithoutRetries() {
    // given
    skep.worker("pay").fails("no", 0);
    Instance order = skep.start("order", Map.of("order", "A1"));
    assertThat(order).hasIncident("no");

    // when
    var failure =
        assertThrows(
            AssertionError.class,
            () -> assertThat(order).within(Duration.ofMillis(1)).isCompleted());

    // then
    assertEquals(
        "  at 'pay' it waits for its incident to be resolved; JOB_NO_RETRIES: no",
        failure.getMessage().lines().toList().get(1));
  }

  @Test
  void shouldBeEmptyAtTheBeginningOfATest() {
    // given
    skep.start("order", Map.of("order", "A1"));

    // when
    skep.empty();

    // then
    var refusal = assertThrows(IllegalStateException.class, () -> skep.start("order"));
    assertTrue(refusal.getMessage().contains("order"), refusal::getMessage);
  }

  @Test
  void shouldBeEmptyThoughAClientDoesNotClose() {
    // given
    Instance order = skep.start("order", Map.of("order", "A1"));
    skep.closeAfterTest(
        () -> {
          throw new IllegalArgumentException("stuck");
        });

    // when
    var failure = assertThrows(IllegalStateException.class, skep::empty);

    // then
    assertEquals("stuck", failure.getSuppressed()[0].getMessage());
    assertTrue(skep.broker().instance(order.key()).isEmpty());
  }
}
