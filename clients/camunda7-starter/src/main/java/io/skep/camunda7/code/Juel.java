package io.skep.camunda7.code;

import static io.skep.camunda7.api.EngineApi.call;

import io.skep.camunda7.api.EngineApi;
import java.lang.reflect.Method;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/// Evaluates expressions with the JUEL implementation of the application's engine. Thread-safe.
final class Juel {
  private final EngineApi api;
  private final Object factory;
  private final Class<?> factoryType;
  private final Class<?> compositeType;
  private final List<Object> resolvers = new ArrayList<>();
  private final Map<String, Method> functions = new HashMap<>();

  Juel(EngineApi api) {
    this.api = api;
    factory = api.create("impl.juel.ExpressionFactoryImpl");
    // Camunda 7 has a relocated copy of jakarta.el.
    factoryType = factory.getClass().getSuperclass();
    compositeType = resolverType("Composite");
    for (String kind : List.of("Array", "List", "Map", "Bean"))
      resolvers.add(EngineApi.create(resolverType(kind)));
    for (String name : List.of("now", "dateTime"))
      functions.put(name, ClassUtils.getMethod(api.type("engine.impl.el.DateTimeFunctions"), name));
    if (api.has("spin.Spin"))
      for (String name : List.of("S", "JSON", "XML"))
        functions.put(name, ClassUtils.getMethod(api.type("spin.Spin"), name, Object.class));
  }

  private Class<?> resolverType(String kind) {
    return ClassUtils.resolveClassName(
        factoryType.getPackageName() + "." + kind + "ELResolver", factoryType.getClassLoader());
  }

  /// @param text an expression, a template or plain text
  @Nullable Object evaluate(String text, JobContext job) {
    Object resolver = EngineApi.create(compositeType);
    call(resolver, "add", api.create("engine.impl.el.ReadOnlyMapELResolver", new Names(job)));
    for (Object each : resolvers) call(resolver, "add", each);
    Object context = api.create("impl.juel.SimpleContext", resolver);
    call(context, "putContext", factoryType, factory);
    functions.forEach((name, method) -> call(context, "setFunction", "", name, method));
    try {
      Object expression =
          EngineApi.get(factory, "createValueExpression", context, text, Object.class);
      return call(expression, "getValue", context);
    } catch (RuntimeException e) {
      // The exception of a bean's method is the useful one, also for retry policies.
      boolean isWrapper = e.getClass().getPackageName().equals(factoryType.getPackageName());
      if (!isWrapper) throw e;
      if (e.getClass().getSimpleName().equals("ELException")
          && e.getCause() instanceof RuntimeException cause) throw cause;
      throw (RuntimeException)
          api.create(
              "engine.ProcessEngineException",
              "Cannot evaluate the expression %s: %s".formatted(text, e.getMessage()),
              e);
    }
  }

  /// Looks names up on demand, so that an expression loads only the variables and beans it uses.
  private static final class Names extends AbstractMap<Object, @Nullable Object> {
    private final JobContext job;

    Names(JobContext job) {
      this.job = job;
    }

    @Override
    public boolean containsKey(Object name) {
      return job.knows(name.toString());
    }

    @Override
    public @Nullable Object get(Object name) {
      return containsKey(name) ? job.resolve(name.toString()) : null;
    }

    @Override
    public Set<Entry<Object, @Nullable Object>> entrySet() {
      return Set.of();
    }
  }
}
