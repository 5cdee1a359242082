package io.skep.camunda7.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.api.Vendor;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.RuntimeService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ServiceCallsTest {

  @ParameterizedTest
  @EnumSource
  void shouldImplementEveryListedCall(Vendor vendor) {
    // given
    var api = new EngineApi(vendor, getClass().getClassLoader());
    Map<String, Class<?>> implementations =
        Map.of(
            "engine.TaskService", TaskCalls.class,
            "engine.task.Task", UserTask.class,
            "engine.task.TaskQuery", TaskSearch.class,
            "engine.runtime.ProcessInstanceWithVariables", Instance.class,
            "engine.runtime.ProcessInstanceQuery", InstanceSearch.class,
            "engine.runtime.ProcessInstantiationBuilder", Instantiation.class,
            "engine.runtime.MessageCorrelationBuilder", Correlation.class,
            "engine.runtime.MessageCorrelationResult", Correlation.Result.class,
            "engine.runtime.SignalEventReceivedBuilder", Signal.class);

    // then
    implementations.forEach((type, own) -> assertEquals(List.of(), api.missingCalls(type, own)));
    // The list of calls cannot distinguish these from supported overloads.
    assertEquals(
        List.of(
            "signalEventReceived[String, String]",
            "startProcessInstanceById[String, String, String]",
            "startProcessInstanceByKey[String, String, String]"),
        api.missingCalls("engine.RuntimeService", RuntimeCalls.class).stream()
            .map(each -> each.replace("class java.lang.", ""))
            .toList());
  }

  @ParameterizedTest
  @EnumSource
  void shouldImplementEveryListedCallOfRuntimeQueries(Vendor vendor) {
    // given
    var api = new EngineApi(vendor, getClass().getClassLoader());
    Map<String, Class<?>> implementations =
        Map.of(
            "engine.runtime.ExecutionQuery", ExecutionSearch.class,
            "engine.runtime.Execution", ExecutionSearch.Execution.class,
            "engine.runtime.EventSubscriptionQuery", SubscriptionSearch.class,
            "engine.runtime.EventSubscription", Subscription.class,
            "engine.runtime.VariableInstanceQuery", VariableSearch.class,
            "engine.runtime.VariableInstance", VariableSearch.Found.class,
            "engine.runtime.IncidentQuery", IncidentSearch.class,
            "engine.runtime.Incident", IncidentSearch.Found.class,
            "engine.runtime.ActivityInstance", Activity.class,
            "engine.task.IdentityLink", TaskLink.class);

    // then
    implementations.forEach((type, own) -> assertEquals(List.of(), api.missingCalls(type, own)));
  }

  @Test
  void shouldNameAlternativeOfUnsupportedOverload() {
    // given
    var api = new EngineApi(Vendor.CAMUNDA, getClass().getClassLoader());
    var service = (RuntimeService) api.proxy("engine.RuntimeService", new RuntimeCalls(null));

    // when
    var failure =
        assertThrows(UnsupportedCallException.class, () -> service.signalEventReceived("s", "id"));

    // then
    assertTrue(failure.getMessage().endsWith("use a message."), failure.getMessage());
  }
}
