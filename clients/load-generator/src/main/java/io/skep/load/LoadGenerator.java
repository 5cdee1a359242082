package io.skep.load;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.skep.load.Gateway.GatewayException;
import io.skep.load.Options.UsageException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// `skep bench`: puts load on a gateway and tells what it carried.
public final class LoadGenerator {
  public static final int OK = 0;

  /// There is no gateway, or some operations did not end well.
  public static final int FAILED = 1;

  /// The options make no sense.
  static final int MISUSED = 2;

  /// For the report of a run that is told to end.
  private static final int END_WITHIN_S = 30;

  private final PrintStream out;
  private final PrintStream err;
  private final Duration restWithin;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CountDownLatch reported = new CountDownLatch(1);

  public LoadGenerator(PrintStream out, PrintStream err) {
    this(out, err, Duration.ofSeconds(15));
  }

  /// @param restWithin how long to wait at the end for what is under way
  LoadGenerator(PrintStream out, PrintStream err, Duration restWithin) {
    this.out = out;
    this.err = err;
    this.restWithin = restWithin;
  }

  /// @param arguments see `--help`
  /// @return exit code
  public int run(List<String> arguments) {
    return run(arguments, new WaitingOrders(ThreadLocalRandom.current().nextLong()));
  }

  /// Like [#run(List)], for benchmarks that load a server in several rounds.
  ///
  /// @param orders those that earlier runs of the scenario `lasting` have left on the same server
  ///   with the same `--process`. This run creates only the missing ones, and updates the object
  /// @return [#OK], [#FAILED], or 2 if the arguments are invalid
  public int run(List<String> arguments, WaitingOrders orders) {
    if (arguments.contains("--help") || arguments.contains("-h")) {
      out.print(OptionReader.help());
      return OK;
    }
    try {
      Options options = OptionReader.read(arguments, System.getenv());
      // Better now than after a run of an hour.
      for (Path file : new Path[] {options.json(), options.plot()}) touch(file);
      return run(options, orders);
    } catch (UsageException e) {
      err.println(e.getMessage());
      err.println("See skep bench --help");
      return MISUSED;
    } catch (GatewayException e) {
      err.println(e.getMessage());
      return FAILED;
    } catch (IOException e) {
      err.println("Cannot write the results: " + e);
      return FAILED;
    } catch (InterruptedException _) {
      return FAILED;
    }
  }

  private static void touch(Path file) throws IOException {
    if (file == null) return;
    try {
      Files.newOutputStream(file, StandardOpenOption.CREATE).close();
    } catch (NoSuchFileException e) {
      throw new UsageException(
          "Cannot write %s: there is no such folder".formatted(file.toAbsolutePath()));
    } catch (IOException e) {
      throw new UsageException("Cannot write %s: %s".formatted(file, e));
    }
  }

  private int run(Options options, WaitingOrders orders) throws IOException, InterruptedException {
    var group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    var report = new Report(out, options);
    try (var gateway = Gateway.at(options.target(), group.next());
        var rest = options.rest() == null ? null : new RestGateway(options.rest(), group.next())) {
      if (rest != null) rest.topology();
      report.begin(gateway.topology());
      String processId = options.scenario().processId(options.processPrefix());
      for (String file : options.scenario().files()) {
        gateway.deploy(
            options.processPrefix() + "-" + file, options.scenario().model(file, processId));
      }
      Result result = result(new Run(gateway, rest, options, orders, report, stopped, restWithin));
      report.end(result);
      if (options.json() != null) Files.writeString(options.json(), Json.of(options, result));
      if (options.plot() != null) Files.writeString(options.plot(), Plot.of(options, result));
      return result.isGood() ? OK : FAILED;
    } finally {
      if (options.scenario() == Scenario.LASTING) report.remaining(orders.size());
      group.shutdownGracefully(0, 2, TimeUnit.SECONDS);
      reported.countDown();
    }
  }

  /// Ctrl-C ends the run, and not the report.
  private Result result(Run run) throws InterruptedException {
    var hook = Thread.ofPlatform().name("stop").unstarted(this::stop);
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return run.go();
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException _) {
        // It runs, and waits for the report.
      }
    }
  }

  /// Ends the measurement early. The run still waits for operations in flight, and reports.
  void requestStop() {
    stopped.countDown();
  }

  private void stop() {
    requestStop();
    try {
      reported.await(END_WITHIN_S, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      // Nobody interrupts it.
    }
  }
}
