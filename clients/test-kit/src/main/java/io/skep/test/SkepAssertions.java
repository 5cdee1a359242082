package io.skep.test;

/// The entry point of assertions: `assertThat(order).hasPassed("pay").isWaitingAt("ship")`.
public final class SkepAssertions {
  private SkepAssertions() {}

  public static InstanceAssert assertThat(Instance instance) {
    return new InstanceAssert(Skep.shared().broker(), instance.key());
  }

  /// The same for who uses a client.
  ///
  /// @param processInstance its key, or what a client answered when it was created
  public static InstanceAssert assertThat(Object processInstance) {
    return new InstanceAssert(Skep.shared().broker(), key(processInstance));
  }

  private static long key(Object processInstance) {
    if (processInstance instanceof Number key) return key.longValue();
    try {
      // The classes of clients are not public, their interfaces are.
      for (Class<?> type : processInstance.getClass().getInterfaces())
        if (type.getName().startsWith("io.camunda."))
          return (Long) type.getMethod("getProcessInstanceKey").invoke(processInstance);
    } catch (ReflectiveOperationException _) {
      // Said below.
    }
    throw new IllegalArgumentException(
        "Expected a process instance, its key, or a client response that contains one, but it is a %s"
            .formatted(processInstance.getClass().getName()));
  }
}
