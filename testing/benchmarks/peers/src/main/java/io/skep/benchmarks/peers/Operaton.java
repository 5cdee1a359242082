package io.skep.benchmarks.peers;

import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.externaltask.LockedExternalTask;
import org.operaton.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.persistence.StrongUuidGenerator;

/// Operaton, which continues the Camunda 7 engine.
final class Operaton implements Engine {
  private static final String WORKER = "peers";
  private static final long LOCK_MS = 300_000;

  private final ProcessEngine engine;

  Operaton(DataSource database, boolean history, EngineLoad load) {
    var configuration = new StandaloneProcessEngineConfiguration();
    configuration.setDataSource(database);
    configuration.setDatabaseSchemaUpdate("true");
    if (!history) configuration.setHistory("none");
    configuration.setEnforceHistoryTimeToLive(false);
    configuration.setMetricsEnabled(false);
    configuration.setTaskMetricsEnabled(false);
    // Its guide advises these where many threads create instances: the default reserves ids in the
    // database, block by block.
    configuration.setIdGenerator(new StrongUuidGenerator());
    configuration.setJobExecutorActivate(false);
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
    var tasks = engine.getExternalTaskService().fetchAndLock(most, WORKER);
    return tasks.topic("task", LOCK_MS).execute().stream().map(LockedExternalTask::getId).toList();
  }

  @Override
  public void complete(String taskId) {
    engine.getExternalTaskService().complete(taskId, WORKER);
  }

  @Override
  public void close() {
    engine.close();
  }
}
