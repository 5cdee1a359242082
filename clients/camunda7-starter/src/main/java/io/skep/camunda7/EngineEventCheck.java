package io.skep.camunda7;

import io.skep.camunda7.api.Vendor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;

/// Stops the startup if an `@EventListener` waits for the embedded engine's task, execution or
/// history events, because it would silently never run.
final class EngineEventCheck implements EventListenerFactory, Ordered {
  private final Vendor vendor;
  private final Environment environment;

  EngineEventCheck(Vendor vendor, Environment environment) {
    this.vendor = vendor;
    this.environment = environment;
  }

  @Override
  public boolean supportsMethod(Method method) {
    List<Class<?>> types = new ArrayList<>(List.of(method.getParameterTypes()));
    EventListener listener =
        AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
    if (listener != null) types.addAll(List.of(listener.classes()));
    for (Class<?> type : types) {
      if (!type.getName().startsWith(vendor.className(""))) continue;
      String kind =
          switch (type.getSimpleName()) {
            case "DelegateTask", "TaskEvent" -> "task";
            case "DelegateExecution", "ExecutionEvent" -> "execution";
            default -> type.getName().contains(".history.event.") ? "history" : "";
          };
      String property = vendor.propertyPrefix() + "eventing." + kind;
      if (!kind.isEmpty() && environment.getProperty(property, Boolean.class, true))
        throw new IllegalStateException(
            "%s.%s listens for %s events of the embedded engine, which Skep does not publish. Use a listener in the model or an exporter instead, or set %s=false to start without these events"
                .formatted(method.getDeclaringClass().getName(), method.getName(), kind, property));
    }
    return false;
  }

  @Override
  public ApplicationListener<?> createApplicationListener(
      String beanName, Class<?> type, Method method) {
    throw new IllegalStateException("Expected no call, because no method is supported");
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
