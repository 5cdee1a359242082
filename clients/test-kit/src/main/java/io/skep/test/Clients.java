package io.skep.test;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Set;

/// Creates Camunda clients from the test's own class path, of whatever version. This library knows
/// their classes by name only.
final class Clients {
  private static final Set<String> KNOWN =
      Set.of("io.camunda.client.CamundaClient", "io.camunda.zeebe.client.ZeebeClient");

  private Clients() {}

  static boolean isClient(Class<?> type) {
    return KNOWN.contains(type.getName());
  }

  static Object connect(Class<?> type, Skep skep) {
    if (!isClient(type))
      throw new IllegalArgumentException(
          "Expected one of %s, but it is %s".formatted(KNOWN, type.getName()));
    try {
      Object builder = type.getMethod("newClientBuilder").invoke(null);
      Class<?> steps = Class.forName(type.getName() + "Builder", true, type.getClassLoader());
      if (!call(steps, builder, "grpcAddress", URI.class, skep.grpcAddress())) {
        // Clients before 8.5.
        call(steps, builder, "gatewayAddress", String.class, skep.grpcAddress().getAuthority());
      }
      // Others see it from the address.
      if (type.getSimpleName().equals("ZeebeClient"))
        steps.getMethod("usePlaintext").invoke(builder);
      call(steps, builder, "restAddress", URI.class, skep.restAddress());
      return steps.getMethod("build").invoke(builder);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Expected a client, but: " + e.getCause(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "Expected a %s that this version knows, but: %s. Connect one yourself to %s"
              .formatted(type.getName(), e, skep.grpcAddress()),
          e);
    }
  }

  /// @return whether there is such a step
  private static boolean call(
      Class<?> steps, Object builder, String name, Class<?> parameter, Object argument)
      throws ReflectiveOperationException {
    Method step;
    try {
      step = steps.getMethod(name, parameter);
    } catch (NoSuchMethodException _) {
      return false;
    }
    step.invoke(builder, argument);
    return true;
  }
}
