package io.skep.load;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.skep.load.Gateway.GatewayException;
import io.skep.load.Options.Pace;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;

/// One run: create the waiting orders if there are any, warm up, measure, wait for what is under
/// way.
final class Run {
  private static final Duration FILLING_REPORTED_EVERY = Duration.ofSeconds(2);

  /// The filling fails after this many times `restWithin` without progress. By default that is two
  /// minutes, in which a job whose activation was lost times out and is activated again.
  private static final int FILLING_PATIENCE = 8;

  private final Gateway gateway;
  private final Options options;
  private final WaitingOrders orders;
  private final Report report;
  private final CountDownLatch stopped;
  private final Duration restWithin;

  private final Measurement measurement = new Measurement();
  private final StepWork steps;
  private final Load load;
  private final Searchers searchers;
  private long beganNanos;
  private long untilNanos;
  private long loopNanosAtStart;
  private double busy;

  /// @param rest completes user tasks and searches; `null` if the run does neither
  /// @param report is told of the progress
  /// @param stopped ends the run early
  /// @param restWithin how long to wait at the end for what is under way
  Run(
      Gateway gateway,
      RestGateway rest,
      Options options,
      WaitingOrders orders,
      Report report,
      CountDownLatch stopped,
      Duration restWithin) {
    this.gateway = gateway;
    this.options = options;
    this.orders = orders;
    this.report = report;
    this.stopped = stopped;
    this.restWithin = restWithin;
    String processId = options.scenario().processId(options.processPrefix());
    var requests = new Requests(options.scenario(), processId, options.variablesBytes());
    steps = new StepWork(gateway, requests);
    load = new Load(gateway, options, requests, measurement, steps, orders);
    searchers = new Searchers(rest, processId, orders, measurement);
    if (options.scenario().tasks() > 0) {
      var work =
          switch (options.scenario()) {
            case REALISTIC -> new OrderWork(gateway, rest, requests, load);
            case LASTING -> steps;
            case CREATE, TASK, RESULT, TEN_TASKS -> new TaskWork(gateway, load);
          };
      var worker = new Worker(gateway, requests, load, work);
      gateway.loop().execute(() -> worker.begin(options.streaming()));
    }
  }

  /// @throws GatewayException if the filling fails, stalls or is stopped
  Result go() throws InterruptedException {
    if (orders.size() < options.waiting()) fill();
    beganNanos = System.nanoTime();
    long fromNanos = beganNanos + options.warmUp().toNanos();
    untilNanos = fromNanos + options.duration().toNanos();
    onLoop(
        () -> {
          measurement.begin(beganNanos, fromNanos, untilNanos);
          load.begin(beganNanos, untilNanos);
          searchers.begin(options.searchers());
          loopNanosAtStart = loopNanos();
          return null;
        });
    if (options.pace() instanceof Pace.Open(double perSecond, _)) {
      try (var _ = new Pacer(gateway, load, perSecond, beganNanos).start()) {
        follow();
      }
    } else {
      follow();
    }
    rest();
    return onLoop(() -> end());
  }

  private void fill() throws InterruptedException {
    var ended = new CountDownLatch(1);
    var filling = new Filling(steps, orders, options.waiting(), ended::countDown);
    gateway.loop().execute(filling::startOrders);
    Duration patience = restWithin.multipliedBy(FILLING_PATIENCE);
    long progressNanos = System.nanoTime();
    int before = orders.size();
    while (!ended.await(FILLING_REPORTED_EVERY.toNanos(), NANOSECONDS)) {
      int waiting = orders.size();
      report.filling(waiting);
      if (stopped.getCount() == 0) throw notFilled("the run was stopped");
      if (waiting > before) progressNanos = System.nanoTime();
      else if (System.nanoTime() - progressNanos > patience.toNanos()) throw stalled(patience);
      before = waiting;
    }
    Optional<String> failure = onLoop(filling::failure);
    if (failure.isPresent()) throw notFilled(failure.get());
    report.filling(orders.size());
  }

  private GatewayException stalled(Duration patience) throws InterruptedException {
    var reason = new StringBuilder("none was added for " + patience.toSeconds() + " s");
    onLoop(measurement::failures)
        .forEach((what, failure) -> reason.append("; " + what + ": " + failure.example()));
    return notFilled(reason.toString());
  }

  private GatewayException notFilled(String reason) {
    return new GatewayException(
        "Expected to create %d waiting orders, but %s".formatted(options.waiting(), reason));
  }

  private void follow() throws InterruptedException {
    for (long tickNanos = beganNanos; tickNanos - untilNanos < 0; ) {
      tickNanos = Math.min(tickNanos + SECONDS.toNanos(1), untilNanos);
      boolean isStopped = stopped.await(tickNanos - System.nanoTime(), NANOSECONDS);
      long now = System.nanoTime();
      report.second(onLoop(() -> measurement.tick(now, load.inFlight())));
      if (isStopped) break;
    }
  }

  private void rest() throws InterruptedException {
    onLoop(
        () -> {
          // Read on the loop, so that no operation starts after the end of the measurement.
          long now = System.nanoTime();
          measurement.cut(now);
          load.cut(now);
          searchers.stop();
          busy = (double) (loopNanos() - loopNanosAtStart) / (now - beganNanos);
          return null;
        });
    long cutNanos = System.nanoTime();
    while (System.nanoTime() - cutNanos < restWithin.toNanos()
        && !onLoop(() -> load.comesToRest(System.nanoTime()) && searchers.isIdle())) {
      Thread.sleep(10);
    }
  }

  private Result end() {
    load.giveUp(System.nanoTime());
    searchers.giveUp(System.nanoTime());
    return measurement.result(busy);
  }

  private static long loopNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private <T> T onLoop(Callable<T> task) throws InterruptedException {
    try {
      return gateway.loop().submit(task).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }
}
