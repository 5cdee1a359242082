package io.skep.benchmarks.peers;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.flowable.common.engine.impl.history.HistoryLevel;
import org.flowable.engine.ProcessEngine;
import org.flowable.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.flowable.job.api.AcquiredExternalWorkerJob;

/// Flowable. What follows a task that a worker has completed is run by its own executor.
final class Flowable implements Engine {
  private static final String WORKER = "peers";
  private static final Duration LOCK = Duration.ofMinutes(5);

  private final ProcessEngine engine;

  Flowable(DataSource database, int threads, boolean history, EngineLoad load) {
    var configuration = new StandaloneProcessEngineConfiguration();
    configuration.setDataSource(database);
    configuration.setDatabaseSchemaUpdate("true");
    if (!history) configuration.setHistoryLevel(HistoryLevel.NONE);
    configuration.setDisableIdmEngine(true);
    configuration.setDisableEventRegistry(true);
    configuration.setEnableEventDispatcher(false);
    configuration.setAsyncExecutorActivate(true);
    configuration.setAsyncExecutorCorePoolSize(threads);
    configuration.setAsyncExecutorMaxPoolSize(threads);
    configuration.setBeans(Map.of("load", load));
    engine = configuration.buildProcessEngine();
    engine.getRepositoryService().createDeployment().addClasspathResource(MODEL).deploy();
  }

  @Override
  public void start(String processId, Map<String, Object> variables) {
    engine.getRuntimeService().startProcessInstanceByKey(processId, variables);
  }

  @Override
  public List<String> lockTasks(int most) {
    var tasks = engine.getManagementService().createExternalWorkerJobAcquireBuilder();
    return tasks.topic("task", LOCK).acquireAndLock(most, WORKER).stream()
        .map(AcquiredExternalWorkerJob::getId)
        .toList();
  }

  @Override
  public void complete(String taskId) {
    engine.getManagementService().createExternalWorkerCompletionBuilder(taskId, WORKER).complete();
  }

  @Override
  public void close() {
    engine.close();
  }
}
