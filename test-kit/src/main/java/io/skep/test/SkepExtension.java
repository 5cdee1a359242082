package io.skep.test;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Starts the JVM's broker before the first test that needs it, gives it and clients to tests, and
/// empties it after each. Tests that run at the same time would empty it for each other.
public final class SkepExtension
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {

  @Override
  public void beforeAll(ExtensionContext context) {
    Skep.shared();
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IllegalAccessException {
    for (Object test : context.getRequiredTestInstances().getAllInstances())
      for (Class<?> type = test.getClass(); type != Object.class; type = type.getSuperclass())
        for (Field field : type.getDeclaredFields()) inject(field, test);
  }

  private static void inject(Field field, Object test) throws IllegalAccessException {
    if (!isKnown(field.getType()) || Modifier.isStatic(field.getModifiers())) return;
    field.setAccessible(true);
    // What the test has made itself stays.
    boolean isOwn = field.getType() != Skep.class && Modifier.isFinal(field.getModifiers());
    if (!isOwn) field.set(test, value(field.getType()));
  }

  private static boolean isKnown(Class<?> type) {
    return type == Skep.class || Clients.isClient(type);
  }

  private static Object value(Class<?> type) {
    return type == Skep.class ? Skep.shared() : Skep.shared().client(type);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    Skep.shared().empty();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return isKnown(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return value(parameter.getParameter().getType());
  }
}
