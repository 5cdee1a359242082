package io.skep.test;

import io.skep.test.Scopes.Scope;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/// Starts the JVM's broker before the first test that needs it, gives it and clients to tests, and
/// empties it after each. Clients, workers and deployments of `@BeforeAll` last until their class
/// ends. Tests that run at the same time would empty the broker for each other: [SkepTest] prevents
/// that.
public final class SkepExtension
    implements TestInstancePreConstructCallback,
        BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(SkepExtension.class);

  /// A class or a test, with the fields that get their former value when it ends.
  private record Running(Scope scope, List<Injection> injections) {}

  /// @param test `null` for a static field
  private record Injection(Field field, @Nullable Object test, @Nullable Object before) {}

  @Override
  public void preConstructTestInstance(
      TestInstanceFactoryContext factory, ExtensionContext context) {
    Skep.shared().scopes().prepare();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Running running = begin(context);
    for (Field field : fields(context.getRequiredTestClass(), true))
      injectIfEmpty(field, null, running);
    // There are instances by now if the class has one for all its tests.
    if (context.getTestInstances().isEmpty()) return;
    for (Object test : context.getRequiredTestInstances().getAllInstances())
      for (Field field : fields(test.getClass(), false)) injectIfEmpty(field, test, running);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IllegalAccessException {
    Running running = begin(context);
    for (Object test : context.getRequiredTestInstances().getAllInstances()) {
      for (Field field : fields(test.getClass(), false)) {
        // What the test has made itself stays.
        if (field.getType() != Skep.class && Modifier.isFinal(field.getModifiers())) continue;
        Object before = field.get(test);
        if (before != null) running.injections.add(new Injection(field, test, before));
        field.set(test, value(field.getType()));
      }
    }
  }

  private static Running begin(ExtensionContext context) {
    var running = new Running(Skep.shared().scopes().begin(), new ArrayList<>());
    context.getStore(NAMESPACE).put(context.getUniqueId(), running);
    return running;
  }

  private static List<Field> fields(Class<?> test, boolean isStatic) {
    var fields = new ArrayList<Field>();
    for (Class<?> type = test; type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!isKnown(field.getType()) || Modifier.isStatic(field.getModifiers()) != isStatic)
          continue;
        field.setAccessible(true);
        fields.add(field);
      }
    }
    return fields;
  }

  private static void injectIfEmpty(Field field, @Nullable Object test, Running running) {
    try {
      if (Modifier.isFinal(field.getModifiers()) || field.get(test) != null) return;
      running.injections.add(new Injection(field, test, null));
      field.set(test, value(field.getType()));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Expected to set the field " + field, e);
    }
  }

  private static boolean isKnown(Class<?> type) {
    return type == Skep.class || Clients.isClient(type);
  }

  private static Object value(Class<?> type) {
    return type == Skep.class ? Skep.shared() : Skep.shared().client(type);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    end(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    end(context);
  }

  private static void end(ExtensionContext context) {
    Running running = context.getStore(NAMESPACE).remove(context.getUniqueId(), Running.class);
    // Another extension failed before this one began.
    if (running == null) return;
    try {
      for (Injection each : running.injections) each.field.set(each.test, each.before);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Expected to set a field that was set before", e);
    } finally {
      Skep.shared().scopes().end(running.scope);
    }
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
