package io.skep.test;

import static io.skep.test.SkepAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.camunda.zeebe.client.ZeebeClient;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestInstance;

/// The set-up of a class lasts as long as the class, and that of a test as long as the test.
@SkepTest
class LifeCycleTest {
  private static Skep skep;
  private static ZeebeClient ofClass;
  private static Instance ofLastTest;

  private final ZeebeClient ofConstructor;

  LifeCycleTest(ZeebeClient client) {
    ofConstructor = client;
  }

  @BeforeAll
  static void setUp() {
    skep.deploy("order.bpmn");
    skep.worker("pay").completes();
    assertThrows(RuntimeException.class, () -> deploy(ofClass, "<"));
  }

  private static void deploy(ZeebeClient client, String processId) {
    String model =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test">
          <process id="%s" isExecutable="true"><startEvent id="start"/></process>
        </definitions>
        """
            .formatted(processId);
    client.newDeployResourceCommand().addResourceStringUtf8(model, "model.bpmn").send().join();
  }

  private static void assertOrdersArePaid() {
    assertThat(skep.start("order", Map.of("order", "A1"))).hasPassed("pay").isWaitingAt("ship");
  }

  private static void assertGone(String processId) {
    assertThrows(IllegalStateException.class, () -> skep.start(processId));
  }

  @RepeatedTest(3)
  void shouldKeepWhatTheClassHasSetUpAndNothingElse() {
    assertOrdersArePaid();
    assertGone("of-test");
    if (ofLastTest != null) assertEquals(Map.of(), skep.broker().instance(ofLastTest.key()));

    deploy(ofClass, "of-test");
    deploy(ofConstructor, "of-test");
    ofLastTest = skep.start("of-test");
    skep.empty();
    assertGone("order");
  }

  @AfterAll
  static void shouldStillHaveItsOwn() {
    assertOrdersArePaid();
    assertGone("of-nested");
    deploy(ofClass, "last");
  }

  @Nested
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  class WithOneInstance {
    private final ZeebeClient ofInstance;
    private ZeebeClient field;
    private ZeebeClient fieldOfClass;

    WithOneInstance(ZeebeClient client) {
      ofInstance = client;
    }

    @BeforeAll
    void setUp() {
      fieldOfClass = field;
      deploy(field, "of-nested");
    }

    @RepeatedTest(2)
    void shouldHaveWhatBothClassesHaveSetUp() {
      assertOrdersArePaid();
      assertThat(skep.start("of-nested")).isCompleted();
      assertGone("of-test");
      assertNotSame(fieldOfClass, field);
      deploy(ofInstance, "of-test");
      deploy(ofConstructor, "of-test");
    }

    @AfterAll
    void shouldHaveAnOpenClientInItsField() {
      deploy(field, "last-of-nested");
    }
  }
}
