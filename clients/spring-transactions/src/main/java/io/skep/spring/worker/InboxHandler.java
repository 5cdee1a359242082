package io.skep.spring.worker;

import com.fasterxml.jackson.core.type.TypeReference;
import io.camunda.client.CamundaClient;
import io.camunda.client.annotation.value.JobWorkerValue;
import io.camunda.client.api.JsonMapper;
import io.camunda.client.api.response.ActivatedJob;
import io.camunda.client.api.search.enums.JobKind;
import io.camunda.client.api.worker.JobClient;
import io.camunda.client.api.worker.JobHandler;
import io.camunda.client.exception.BpmnError;
import io.camunda.client.jobhandling.JobExceptionHandlingStrategy;
import io.camunda.client.jobhandling.JobExceptionHandlingStrategy.ExceptionHandlingContext;
import io.camunda.client.jobhandling.JobHandlingUtil;
import io.camunda.client.jobhandling.parameter.ParameterResolver;
import io.camunda.client.jobhandling.parameter.ParameterResolverStrategy;
import io.camunda.client.jobhandling.result.ResultProcessor;
import io.camunda.client.jobhandling.result.ResultProcessorContext;
import io.camunda.client.jobhandling.result.ResultProcessorStrategy;
import io.camunda.client.metrics.MetricsRecorder;
import io.skep.spring.client.SkepClient;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Inbox;
import io.skep.spring.transaction.JobIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.interceptor.TransactionAttribute;

/// Calls a `@JobWorker` method inside the inbox's transaction, which `@Transactional` then joins.
final class InboxHandler implements JobHandler {
  private static final TypeReference<Map<String, Object>> VARIABLES = new TypeReference<>() {};

  private final JobWorkerValue worker;
  private final TransactionAttribute transaction;
  private final JsonMapper mapper;
  private final Inbox inbox;
  private final List<ParameterResolver> parameters;
  private final ResultProcessor results;
  private final JobExceptionHandlingStrategy failures;
  private final MetricsRecorder metrics;

  InboxHandler(
      CamundaClient client,
      JobWorkerValue worker,
      TransactionAttribute transaction,
      BeanFactory beans) {
    this.worker = worker;
    this.transaction = transaction;
    mapper = client.getConfiguration().getJsonMapper();
    inbox = beans.getBean(Inbox.class);
    parameters =
        JobHandlingUtil.createParameterResolvers(
            beans.getBean(ParameterResolverStrategy.class), worker);
    results =
        JobHandlingUtil.createResultProcessor(beans.getBean(ResultProcessorStrategy.class), worker);
    failures = beans.getBean(JobExceptionHandlingStrategy.class);
    metrics = beans.getBean(MetricsRecorder.class);
  }

  @Override
  public void handle(JobClient client, ActivatedJob job) throws Exception {
    Set<String> tags = Objects.requireNonNullElse(job.getTags(), Set.of());
    var identity = JobIdentity.of(job.getKey(), job.getProcessInstanceKey(), job.getType(), tags);
    // A task listener also depends on its task's attributes.
    if (job.getKind() != JobKind.TASK_LISTENER)
      identity =
          identity.withInput(
              job.getElementId() + " " + job.getListenerEventType(),
              SkepClient.json().readTree(job.getVariables()));
    count(MetricsRecorder.ACTION_ACTIVATED, job);
    try {
      inbox.handle(identity, transaction, () -> call(client, job));
    } catch (Exception e) {
      failures.handleException(e, new ExceptionHandlingContext(client, job, worker));
    }
  }

  private Command call(JobClient client, ActivatedJob job) throws Exception {
    Object[] arguments = parameters.stream().map(each -> each.resolve(client, job)).toArray();
    try {
      Object returned = worker.getMethodInfo().invoke(arguments);
      Object variables = results.process(new ResultProcessorContext(returned, job));
      count(MetricsRecorder.ACTION_COMPLETED, job);
      return Command.completeJob(job.getKey(), variablesOf(variables));
    } catch (BpmnError e) {
      if (transaction.rollbackOn(e)) throw e;
      count(MetricsRecorder.ACTION_BPMN_ERROR, job);
      return Command.throwError(
          job.getKey(), e.getErrorCode(), e.getErrorMessage(), variablesOf(e.getVariables()));
    }
  }

  /// As in Camunda's starter, a string or a stream is JSON already.
  private Map<String, Object> variablesOf(@Nullable Object value) throws IOException {
    if (value == null) return Map.of();
    if (value instanceof InputStream stream) return SkepClient.json().readValue(stream, VARIABLES);
    String json = value instanceof String text ? text : mapper.toJson(value);
    return SkepClient.json().readValue(json, VARIABLES);
  }

  private void count(String action, ActivatedJob job) {
    metrics.increase(MetricsRecorder.METRIC_NAME_JOB, action, job.getType());
  }
}
