package io.skep.camunda7.code;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.model.Code;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/// Injects the fields of a task or listener into its delegate. Thread-safe.
///
/// An injected `Expression` looks its text up in the job of the calling thread. Tasks with
/// different fields can therefore share a singleton bean.
final class FieldInjection {
  private record Run(JobContext job, Map<String, Code.Field> fields) {}

  private static final ThreadLocal<Run> CURRENT = new ThreadLocal<>();

  private final EngineApi api;
  private final Juel juel;
  private final Class<?> expressionType;

  FieldInjection(EngineApi api, Juel juel) {
    this.api = api;
    this.juel = juel;
    expressionType = api.type("engine.delegate.Expression");
  }

  /// Injects the job's fields, and runs the call.
  void run(Object delegate, JobContext job, Callable<?> call) throws Exception {
    Object proxied = AopProxyUtils.getSingletonTarget(delegate);
    Object target = proxied == null ? delegate : proxied;
    var run = new Run(job, new HashMap<>());
    for (Code.Field field : job.code.fields()) run.fields().put(field.name(), field);
    // Without the starter's conversion option, a task's expression fields are input mappings.
    if (!job.code.listsFields() && job.eventName() == null)
      for (String name : job.element.locals())
        if (field(target, name) != null)
          run.fields().putIfAbsent(name, new Code.Field(name, "${" + name + "}", true));
    for (String name : run.fields().keySet()) inject(target, name, run);
    CURRENT.set(run);
    try {
      call.call();
    } finally {
      CURRENT.remove();
    }
  }

  private void inject(Object target, String name, Run run) {
    Object expression = api.proxy("engine.delegate.Expression", new Injected(name, run));
    Method setter =
        ReflectionUtils.findMethod(
            target.getClass(), "set" + StringUtils.capitalize(name), expressionType);
    Field field = field(target, name);
    if (setter != null) {
      ReflectionUtils.makeAccessible(setter);
      ReflectionUtils.invokeMethod(setter, target, expression);
    } else if (field != null) {
      ReflectionUtils.makeAccessible(field);
      ReflectionUtils.setField(field, target, expression);
    } else {
      throw api.exception(
          "engine.ProcessEngineException",
          "Expected a setter or field '%s' of the type Expression in %s, but there is none"
              .formatted(name, target.getClass().getName()));
    }
  }

  private @Nullable Field field(Object target, String name) {
    return ReflectionUtils.findField(target.getClass(), name, expressionType);
  }

  /// Implements `Expression`.
  final class Injected {
    private final String name;

    /// For calls from a thread that the delegate has started.
    private final Run injected;

    private Injected(String name, Run injected) {
      this.name = name;
      this.injected = injected;
    }

    public @Nullable Object getValue(@Nullable Object scope) {
      Code.Field field = field();
      return field.isExpression() ? juel.evaluate(field.text(), run().job()) : field.text();
    }

    public String getExpressionText() {
      return field().text();
    }

    public boolean isLiteralText() {
      return !field().isExpression() || !Code.hasExpression(field().text());
    }

    private Run run() {
      Run current = CURRENT.get();
      return current == null ? injected : current;
    }

    /// As in Camunda 7, a singleton keeps a field that the current task does not set.
    private Code.Field field() {
      Code.Field current = run().fields().get(name);
      return current != null ? current : Objects.requireNonNull(injected.fields().get(name));
    }
  }
}
