package io.skep.camunda7.code;

import io.skep.api.model.ActivatedJob;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.model.Code;
import javax.script.ScriptException;

/// Wraps the exception of a task listener twice, as Camunda 7 does. Applications catch the outer
/// `ProcessEngineException`, and read its causes and messages.
record ListenerRefusal(EngineApi api, ActivatedJob job, Code code) {
  private static final String ENGINE_EXCEPTION = "engine.ProcessEngineException";

  Throwable of(Throwable failure) {
    if (failure instanceof UnsupportedCallException || failure instanceof Error) return failure;
    Throwable inner;
    if (code.header("expression") != null) inner = ofExpression(failure);
    else if (code.isScript()) inner = ofScript(failure);
    else
      inner =
          wrap(
              ENGINE_EXCEPTION,
              "Exception while invoking TaskListener: " + failure.getMessage(),
              failure);
    return wrap(
        ENGINE_EXCEPTION,
        "ENGINE-03051 There was an exception while invoking the TaskListener. Message: '%s'"
            .formatted(inner.getMessage()),
        inner);
  }

  /// [Juel] throws a method's unchecked exception itself, and wraps the others.
  private Throwable ofExpression(Throwable failure) {
    Throwable cause = failure.getCause();
    Throwable thrown =
        cause != null
                && cause.getClass().getSimpleName().equals("ELException")
                && cause.getCause() != null
            ? cause.getCause()
            : failure;
    return wrap(ENGINE_EXCEPTION, thrown.toString(), thrown);
  }

  private Throwable ofScript(Throwable failure) {
    Throwable cause =
        failure instanceof ScriptException ? failure : new ScriptException((Exception) failure);
    // Groovy wraps once more for a script that was not compiled in advance.
    if (cause.getCause() instanceof ScriptException inner) cause = inner;
    return wrap(
        "engine.ScriptEvaluationException",
        "Unable to evaluate script while executing activity '%s' in the process definition with id '%s:%d:%s': %s"
            .formatted(
                job.elementId(),
                job.processDefinitionId(),
                job.processDefinitionVersion(),
                job.processDefinitionKey(),
                cause.getMessage()),
        cause);
  }

  private Throwable wrap(String type, String message, Throwable cause) {
    return (Throwable) api.create(type, message, cause);
  }
}
