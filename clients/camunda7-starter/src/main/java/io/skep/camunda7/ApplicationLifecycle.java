package io.skep.camunda7;

import io.skep.api.model.Job;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.ServedJobs;
import io.skep.camunda7.jobs.JobWorkers;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;

/// Starts and stops the workers with the application, and publishes `PostDeployEvent` and
/// `PreUndeployEvent`.
final class ApplicationLifecycle implements SmartLifecycle, DisposableBean, ServedJobs {
  private final ApplicationContext context;
  private final EngineBeans engine;
  private final ServedJobs jobs;
  private final Supplier<JobWorkers> newWorkers;
  private volatile @Nullable JobWorkers workers;
  private volatile @Nullable EngineRegistration registration;
  private volatile boolean isRunning;
  private boolean wasStarted;

  /// @param jobs the jobs that the workers run once they have started
  ApplicationLifecycle(
      ApplicationContext context,
      EngineBeans engine,
      ServedJobs jobs,
      Supplier<JobWorkers> newWorkers) {
    this.context = context;
    this.engine = engine;
    this.jobs = jobs;
    this.newWorkers = newWorkers;
  }

  @Override
  public synchronized void start() {
    EngineApi api = engine.api();
    var entry = new EngineRegistration(api, context.getBean(api.type("engine.ProcessEngine")));
    registration = entry;
    entry.add();
    JobWorkers started = newWorkers.get();
    workers = started;
    started.start();
    isRunning = true;
    if (!wasStarted) publish("PostDeployEvent");
    wasStarted = true;
  }

  @Override
  public void stop(Runnable callback) {
    isRunning = false;
    try {
      publish("PreUndeployEvent");
    } finally {
      JobWorkers running = workers;
      if (running == null) callback.run();
      else running.stop(callback);
    }
  }

  @Override
  public void stop() {
    var stopped = new CompletableFuture<Boolean>();
    stop(() -> stopped.complete(true));
    stopped.join();
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public boolean includes(Job job) {
    return isRunning && jobs.includes(job);
  }

  @Override
  public void destroy() {
    EngineRegistration entry = registration;
    if (entry != null) entry.remove();
    JobWorkers running = workers;
    if (running == null) return;
    // Spring does not stop the lifecycle beans of a context that fails to start.
    if (isRunning) running.stop(() -> {});
    running.abort();
  }

  private void publish(String event) {
    EngineApi api = engine.api();
    if (!engine.isProcessApplication()) return;
    Object processEngine = context.getBean(api.type("engine.ProcessEngine"));
    context.publishEvent(api.create("spring.boot.starter.event." + event, processEngine));
  }
}
