package io.skep.spring.worker;

import io.camunda.client.CamundaClient;
import io.camunda.client.annotation.value.JobWorkerValue;
import io.camunda.client.api.worker.BackoffSupplier;
import io.camunda.client.api.worker.JobWorker;
import io.camunda.client.bean.MethodInfo;
import io.camunda.client.jobhandling.CommandExceptionHandlingStrategy;
import io.camunda.client.jobhandling.JobExceptionHandlingStrategy;
import io.camunda.client.jobhandling.JobWorkerManager;
import io.camunda.client.jobhandling.parameter.ParameterResolverStrategy;
import io.camunda.client.jobhandling.result.ResultProcessorStrategy;
import io.camunda.client.metrics.MetricsRecorder;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.StringUtils;

/// Opens workers as Camunda's starter does, but gives `@Transactional` methods an [InboxHandler].
public final class TransactionalWorkers extends JobWorkerManager {
  private static final Log LOG = LogFactory.getLog(TransactionalWorkers.class);

  private final BeanFactory beans;

  private TransactionalWorkers(BeanFactory beans) {
    super(
        beans.getBean(CommandExceptionHandlingStrategy.class),
        beans.getBean(MetricsRecorder.class),
        beans.getBean(ParameterResolverStrategy.class),
        beans.getBean(ResultProcessorStrategy.class),
        beans.getBean(BackoffSupplier.class),
        beans.getBean(JobExceptionHandlingStrategy.class));
    this.beans = beans;
  }

  /// Returns the replacement for the starter's own manager of workers, and any other bean as it is.
  public static Object replace(Object bean, BeanFactory beans) {
    return bean.getClass() == JobWorkerManager.class ? new TransactionalWorkers(beans) : bean;
  }

  @Override
  public JobWorker openWorker(CamundaClient client, JobWorkerValue worker) {
    MethodInfo method = worker.getMethodInfo();
    TransactionAttribute transaction =
        new AnnotationTransactionAttributeSource(false)
            .getTransactionAttribute(method.getMethod(), method.getBeanInfo().getTargetClass());
    if (transaction == null || transaction.isReadOnly()) return super.openWorker(client, worker);
    String obstacle = obstacleOf(worker, transaction);
    if (obstacle == null)
      return openWorker(client, worker, new InboxHandler(client, worker, transaction, beans));
    LOG.warn(
        "The worker for '%s' can commit twice for one job, because %s"
            .formatted(worker.getType(), obstacle));
    return super.openWorker(client, worker);
  }

  private static @Nullable String obstacleOf(
      JobWorkerValue worker, TransactionAttribute transaction) {
    if (Boolean.FALSE.equals(worker.getAutoComplete())) return "it has autoComplete = false";
    if (StringUtils.hasText(transaction.getQualifier())) return "it names a transaction manager";
    if (transaction.getPropagationBehavior() != TransactionDefinition.PROPAGATION_REQUIRED)
      return "its propagation is not REQUIRED";
    return null;
  }
}
