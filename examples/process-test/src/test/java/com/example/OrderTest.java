package com.example;

import static io.skep.test.SkepAssertions.assertThat;

import io.camunda.client.CamundaClient;
import io.skep.test.Instance;
import io.skep.test.Skep;
import io.skep.test.SkepTest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@SkepTest
class OrderTest {
  private Skep skep;
  private CamundaClient client;

  @BeforeEach
  void deploy() {
    skep.deploy("order.bpmn");
  }

  @Test
  void shipsWhatIsPaid() {
    skep.worker("collect-payment").completesWith(Map.of("paid", true));

    Instance order = skep.start("order", Map.of("amount", 20));

    assertThat(order)
        .hasPassed("collect-payment")
        .isWaitingAt("ship-parcel")
        .hasVariable("paid", true);
  }

  @Test
  void leavesTimeToCancelALargeOrder() {
    skep.worker("collect-payment").completes();
    skep.worker("ship-parcel").completes();
    skep.stopTimeAt(skep.now());
    Instance order = skep.start("order", Map.of("amount", 2000));
    assertThat(order).isWaitingAt("time-to-cancel").hasNotPassed("ship-parcel");

    skep.passTime(Duration.ofSeconds(3));

    assertThat(order).isCompleted();
  }

  /** Your own workers and clients work as they are. */
  @Test
  void isStartedByTheProgramsOwnClient() {
    var order =
        client
            .newCreateInstanceCommand()
            .bpmnProcessId("order")
            .latestVersion()
            .variables(Map.of("amount", 20))
            .send()
            .join();

    assertThat(order).isWaitingAt("collect-payment");
  }
}
