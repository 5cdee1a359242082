package io.skep.benchmarks.peers;

import io.skep.load.LastingOrder;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.externaltask.LockedExternalTask;
import org.operaton.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.persistence.StrongUuidGenerator;

/// Operaton, which continues the Camunda 7 engine.
final class Operaton implements Engine, OrderEngine {
  private static final String ORDERS = "io/skep/benchmarks/peers/lasting.bpmn";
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
    engine
        .getRepositoryService()
        .createDeployment()
        .addClasspathResource(MODEL)
        .addClasspathResource(ORDERS)
        .deploy();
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

  /// The JSON values are strings, which Operaton neither parses nor stores in a second table.
  @Override
  public void start(LastingOrder order) {
    String id = Long.toString(order.id());
    Map<String, Object> variables =
        Map.of(
            "orderId", id,
            "team", order.team(),
            "amount", order.amount(),
            "customer", order.customer(),
            "items", order.items());
    engine.getRuntimeService().startProcessInstanceByKey(PROCESS, id, variables);
  }

  /// By the business key, which has an index. The values of variables have none.
  @Override
  public void correlate(String message, long order) {
    engine.getRuntimeService().correlateMessage(message, Long.toString(order));
  }

  @Override
  public List<Task> lockOrderTasks(int most) {
    var tasks = engine.getExternalTaskService().fetchAndLock(most, WORKER);
    return tasks.topic(PROCESS, LOCK_MS).variables("orderId", "customer").execute().stream()
        .map(task -> new Task(task.getId(), Long.parseLong(task.getBusinessKey())))
        .toList();
  }

  @Override
  public void complete(String taskId, Map<String, Object> variables) {
    engine.getExternalTaskService().complete(taskId, WORKER, variables);
  }

  @Override
  public void close() {
    engine.close();
  }
}
