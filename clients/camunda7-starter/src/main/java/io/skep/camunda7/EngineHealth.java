package io.skep.camunda7;

import io.skep.camunda7.api.EngineApi;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;

/// A health indicator under the name that the engine's starter gave it. It uses reflection, because
/// Spring Boot 3 and 4 have the types in different packages.
///
/// @param health the class `Health`
record EngineHealth(Class<?> health, BooleanSupplier isUp, Map<String, String> details)
    implements InvocationHandler {
  private static final List<String> PACKAGES =
      List.of(
          "org.springframework.boot.actuate.health.",
          "org.springframework.boot.health.contributor.");

  /// Does nothing without the actuator, or if the application has such an indicator itself.
  static void register(
      BeanDefinitionRegistry registry,
      ClassLoader loader,
      String name,
      BooleanSupplier isUp,
      Map<String, String> details) {
    String bean = name + "HealthIndicator";
    for (String prefix : PACKAGES) {
      if (!ClassUtils.isPresent(prefix + "HealthIndicator", loader)
          || registry.isBeanNameInUse(bean)) continue;
      Class<?> type = ClassUtils.resolveClassName(prefix + "HealthIndicator", loader);
      var handler =
          new EngineHealth(ClassUtils.resolveClassName(prefix + "Health", loader), isUp, details);
      var definition = new RootBeanDefinition(type);
      definition.setInstanceSupplier(
          () -> Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
      registry.registerBeanDefinition(bean, definition);
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
      throws Throwable {
    if (method.isDefault()) return InvocationHandler.invokeDefault(proxy, method, arguments);
    if (method.getName().equals("equals")) return proxy == arguments[0];
    if (method.getDeclaringClass() == Object.class) return method.invoke(this);
    Object builder = health.getMethod(isUp.getAsBoolean() ? "up" : "down").invoke(null);
    return EngineApi.get(EngineApi.get(builder, "withDetails", details), "build");
  }
}
