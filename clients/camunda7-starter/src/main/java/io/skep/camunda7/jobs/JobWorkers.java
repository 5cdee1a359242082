package io.skep.camunda7.jobs;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.code.CodeRunner;
import io.skep.camunda7.deployment.ApplicationModels;
import io.skep.camunda7.model.ProcessModel;
import io.skep.spring.client.SkepClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/// Polls for the jobs of the application's processes, and runs them on a fixed number of threads.
/// It can be started once.
public final class JobWorkers {
  private static final Logger LOG = LoggerFactory.getLogger(JobWorkers.class);
  private static final Duration POLL = Duration.ofSeconds(20);
  private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(10);
  private static final long MAX_PAUSE_MS = 5000;

  /// How jobs are activated and run.
  ///
  /// @param name of the worker, for monitoring
  /// @param threads how many jobs run at the same time
  /// @param lockDuration how long a job stays locked after the application has crashed
  public record Settings(String name, int threads, Duration lockDuration) {}

  private final SkepClient client;
  private final ApplicationModels models;
  private final CodeRunner runner;
  private final JobHandler handler;
  private final Settings settings;
  private final ExecutorService executor;
  private final ScheduledExecutorService timer;
  private final ThreadFactory pollerThreads;
  private final Map<String, Thread> pollers = new HashMap<>();

  /// The jobs that are running or waiting for a thread, by key.
  private final Map<String, JsonNode> held = new ConcurrentHashMap<>();

  private volatile boolean isStopped;

  public JobWorkers(
      SkepClient client,
      ApplicationModels models,
      CodeRunner runner,
      JobHandler handler,
      Settings settings,
      ClassLoader loader) {
    this.client = client;
    this.models = models;
    this.runner = runner;
    this.handler = handler;
    this.settings = settings;
    executor = Executors.newFixedThreadPool(settings.threads(), threads("skep-job-", loader));
    timer = Executors.newScheduledThreadPool(2, threads("skep-job-timer-", loader));
    pollerThreads = threads("skep-job-poller-", loader);
  }

  /// These are not daemon threads, so an application without a web server keeps running.
  private static ThreadFactory threads(String prefix, ClassLoader loader) {
    var named = new CustomizableThreadFactory(prefix);
    return task -> {
      Thread thread = named.newThread(task);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Both tasks handle their failures.
  public void start() {
    models.onDeployment(this::serve);
    serve(models.current());
    timer.scheduleWithFixedDelay(this::discover, 0, DISCOVERY_INTERVAL.toMillis(), MILLISECONDS);
    long renewalMs = settings.lockDuration().toMillis() / 3;
    timer.scheduleWithFixedDelay(this::extendLocks, renewalMs, renewalMs, MILLISECONDS);
  }

  /// Stops polling and gives back the jobs that have not started.
  ///
  /// @param onStopped called when the running jobs have ended
  public void stop(Runnable onStopped) {
    List<Thread> threads;
    synchronized (this) {
      isStopped = true;
      threads = List.copyOf(pollers.values());
    }
    threads.forEach(Thread::interrupt);
    executor.shutdown();
    Thread waiter =
        new Thread(
            () -> {
              try {
                executor.awaitTermination(Long.MAX_VALUE, MILLISECONDS);
                for (Thread each : threads) each.join();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
              timer.shutdownNow();
              onStopped.run();
            },
            "skep-job-shutdown");
    waiter.setDaemon(true);
    waiter.start();
  }

  /// Interrupts the jobs that are still running.
  public void abort() {
    executor.shutdownNow();
    timer.shutdownNow();
  }

  /// Older and imported versions can have job types that the application's files no longer have.
  private void discover() {
    try {
      if (!isStopped) serve(models.deployed());
    } catch (RuntimeException e) {
      if (!isStopped) LOG.warn("Cannot list the deployed process versions: {}", e.getMessage());
    }
  }

  private void serve(List<ProcessModel> versions) {
    for (ProcessModel model : versions) runner.jobTypes(model).forEach(this::startPoller);
  }

  private synchronized void startPoller(String type) {
    if (isStopped || pollers.containsKey(type)) return;
    Thread thread = pollerThreads.newThread(() -> poll(type));
    pollers.put(type, thread);
    thread.start();
    LOG.debug("Polling for jobs of the type '{}'", type);
  }

  private void poll(String type) {
    long pauseMs = 0;
    try {
      while (!isStopped) {
        try {
          activate(type, awaitCapacity()).forEach(this::submit);
          pauseMs = 0;
        } catch (RuntimeException e) {
          if (isStopped) return;
          if (pauseMs == 0)
            LOG.warn("Cannot activate '{}' jobs, retrying: {}", type, e.getMessage());
          pauseMs = Math.min(MAX_PAUSE_MS, pauseMs * 2 + 100);
          Thread.sleep(pauseMs);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Polls do not reserve their capacity, since most of them find nothing. Each job type can thus
  /// have up to `threads` jobs waiting.
  private synchronized int awaitCapacity() throws InterruptedException {
    while (held.size() >= settings.threads()) wait();
    return settings.threads() - held.size();
  }

  private JsonNode activate(String type, int count) {
    var request = new HashMap<String, Object>();
    request.put("type", type);
    request.put("worker", settings.name());
    request.put("timeout", settings.lockDuration().toMillis());
    request.put("maxJobsToActivate", Math.max(1, count));
    request.put("requestTimeout", POLL.toMillis());
    request.put("tenantIds", List.of(client.tenantOrDefault()));
    return client.post("/v2/jobs/activation", request, POLL.plusSeconds(10)).path("jobs");
  }

  private void submit(JsonNode job) {
    // A job that has timed out while it runs here must not run twice at the same time.
    if (held.putIfAbsent(job.path("jobKey").asText(), job) != null) return;
    try {
      executor.execute(() -> run(job));
    } catch (RejectedExecutionException e) {
      Thread.interrupted();
      run(job);
    }
  }

  private void run(JsonNode job) {
    try {
      if (isStopped) {
        forget(job);
        handler.release(job);
      } else {
        handler.handle(job, () -> forget(job));
      }
    } finally {
      forget(job);
    }
  }

  /// Compares by identity, because a retry of the job may already be held under the same key.
  @SuppressWarnings("ReferenceEquality")
  private synchronized void forget(JsonNode job) {
    held.computeIfPresent(job.path("jobKey").asText(), (key, other) -> other == job ? null : other);
    notifyAll();
  }

  private void extendLocks() {
    for (JsonNode job : held.values()) handler.lock(job, settings.lockDuration());
  }
}
