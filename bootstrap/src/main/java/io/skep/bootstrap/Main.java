package io.skep.bootstrap;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.config.Version;
import io.skep.adapter.config.keys.OutgoingKeys;
import io.skep.bootstrap.command.CommandLine;
import io.skep.bootstrap.command.CommandLine.Task;
import io.skep.bootstrap.command.CommandLine.UsageException;
import io.skep.bootstrap.command.CommandWiring;
import io.skep.bootstrap.command.ConfigurationPage;
import io.skep.bootstrap.command.ExitCodes;
import io.skep.bootstrap.command.OfflineDeployment;
import io.skep.bootstrap.command.RestoreArguments;
import io.skep.bootstrap.command.RestoreAtStart;
import io.skep.bootstrap.command.RestoreCommand;
import io.skep.bootstrap.command.UserCommand;
import io.skep.bootstrap.command.VerifyCommand;
import io.skep.bootstrap.outgoing.Outgoing;
import io.skep.bootstrap.security.OpenPortWarnings;
import io.skep.bootstrap.system.BackgroundThreads;
import io.skep.bootstrap.system.BrokerMemory;
import io.skep.bootstrap.system.DnsCache;
import io.skep.bootstrap.system.LogTee;
import io.skep.bootstrap.system.Logging;
import io.skep.bootstrap.training.CommandTraining;
import io.skep.bootstrap.training.HeadStart;
import io.skep.cli.CommandNames;
import io.skep.cli.CommandSpelling;
import io.skep.cli.Terminal;
import io.skep.load.LoadGenerator;
import java.io.Console;
import java.io.File;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where it all begins.
public final class Main {
  /// Longer than a stop takes on a busy machine, and shorter than the 30 s after which Kubernetes
  /// kills.
  private static final Duration STOP_LIMIT = Duration.ofSeconds(25);

  private final PrintStream out;
  private final PrintStream err;
  private final Map<String, String> variables;

  Main(PrintStream out, PrintStream err, Map<String, String> variables) {
    this.out = out;
    this.err = err;
    this.variables = variables;
  }

  public static void main(String[] arguments) {
    // Replicas on machines of other languages say the same, and machines read what is written.
    Locale.setDefault(Locale.ROOT);
    if (arguments.length > 0 && (arguments[0].equals("check") || arguments[0].equals("test")))
      OfflineDeployment.preload();
    int code = new Main(System.out, System.err, System.getenv()).run(List.of(arguments));
    // Libraries may have started threads that would keep the process alive.
    System.exit(code);
  }

  /// @return the exit code; for a broker or gateway that runs, only after it was stopped
  int run(List<String> typed) {
    List<String> arguments = CommandSpelling.canonical(typed);
    if (arguments.size() > 1
        && arguments.getFirst().equals("help")
        && !List.of("--help", "-h").contains(arguments.get(1)))
      return run(Stream.concat(arguments.stream().skip(1), Stream.of("--help")).toList());
    if (!arguments.isEmpty()
        && CommandNames.has(arguments.getFirst())
        && !CommandLine.isVerification(arguments)) return runClientCommand(arguments);
    boolean detailed = false;
    try {
      CommandLine line = CommandLine.parse(arguments, variables);
      if (line.task() == Task.RUN) {
        DnsCache.shorten();
        HeadStart.start();
      }
      // Nothing is logged on the way to them, and somebody waits.
      if (line.task() != Task.SHOW_HELP
          && line.task() != Task.TRAIN_COMMANDS
          && line.task() != Task.TRAIN_MODELS) detailed = Logging.start(variables);
      switch (line.task()) {
        case SHOW_HELP -> out.print(CommandLine.help(line.settings()));
        case SHOW_VERSION ->
            out.printf("Skep %s, speaks Zeebe %s%n", Version.text(), Version.PROTOCOL);
        case SHOW_CONFIGURATION -> out.print(ConfigurationPage.of(configuration(line)));
        case TRAIN -> Training.run(line.settings().contains("short"));
        case TRAIN_COMMANDS -> CommandTraining.run();
        case TRAIN_MODELS -> CommandTraining.runModelCommands();
        case BENCH -> {
          return new LoadGenerator(out, err).run(line.settings());
        }
        case USER -> {
          return new UserCommand(out, err).run(line.settings());
        }
        case RESTORE -> restore(line);
        case VERIFY_BACKUP -> verify(line);
        case RUN -> serve(line.role(), configuration(line));
      }
      return ExitCodes.OK;
    } catch (UsageException e) {
      err.println(e.getMessage());
      err.println("See skep --help");
      return ExitCodes.MISUSED;
    } catch (ConfigurationException e) {
      e.problems().forEach(err::println);
      return ExitCodes.FAILED;
    } catch (RuntimeException | LinkageError e) {
      err.println(message(e));
      if (detailed) e.printStackTrace(err);
      return ExitCodes.FAILED;
    }
  }

  private int runClientCommand(List<String> arguments) {
    try {
      Outgoing.installForCommand(variables);
    } catch (ConfigurationException e) {
      e.problems().forEach(err::println);
      return ExitCodes.MISUSED;
    }
    List<String> keys = CommandLine.storeSettings(arguments);
    var rest = new ArrayList<>(arguments);
    if (rest.removeAll(keys) && !rest.contains("--store")) rest.add("--store");
    List<String> settings = keys.stream().map(key -> key.substring(2)).toList();
    return Terminal.run(
        new PrintWriter(out, true, commandCharset()),
        new PrintWriter(err, true, commandCharset()),
        variables,
        rest,
        new CommandWiring(files -> brokerConfiguration(files, settings)));
  }

  /// UTF-8, except in a console of Windows, which shows bytes in its own code page.
  private static Charset commandCharset() {
    Console console = File.separatorChar == '\\' ? System.console() : null;
    return console != null && console.isTerminal() ? console.charset() : StandardCharsets.UTF_8;
  }

  private void restore(CommandLine line) {
    var options = RestoreArguments.ofRestore(line.settings(), variables);
    List<Path> files = line.configFiles();
    RestoreCommand.run(options, files, brokerConfiguration(files, options.settings()), out);
  }

  private void verify(CommandLine line) {
    var options = RestoreArguments.ofVerify(line.settings());
    List<Path> files = line.configFiles();
    new VerifyCommand(config -> DaggerBrokerComponent.factory().create(config).rehearsal(), out)
        .run(options, files, brokerConfiguration(files, options.settings()));
  }

  private Configuration brokerConfiguration(List<Path> files, List<String> settings) {
    return configuration(new CommandLine(Task.SHOW_CONFIGURATION, Role.BROKER, files, settings));
  }

  private Configuration configuration(CommandLine line) {
    Path file = line.configFiles().isEmpty() ? null : line.configFiles().getLast();
    for (Path other : line.configFiles())
      if (!other.equals(file))
        err.printf(
            "Warning: '%s' is ignored, because only the last --config ('%s') is read. Put all keys in one file.%n",
            other, file);
    Configuration configuration =
        Configuration.load(
            line.role(), Inputs.ofProcess(line.settings(), file).withVariables(variables));
    Outgoing.installForProcess(configuration, variables);
    return configuration;
  }

  private void serve(Role role, Configuration configuration) {
    LogTee.install();
    Logger log = LoggerFactory.getLogger("skep");
    configuration.warnings().forEach(log::warn);
    OutgoingKeys.routes(configuration, variables).forEach(log::info);
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> log.error("Thread {} failed", thread.getName(), failure));
    switch (role) {
      case BROKER -> {
        BrokerConfig config = BrokerConfig.of(configuration);
        BrokerMemory.of(config).shortages().forEach(log::warn);
        OpenPortWarnings.warnings(config).forEach(log::warn);
        try {
          serve(Process.ofBroker(configuration, config, variables));
        } catch (RestoreAtStart.Restored restored) {
          restored.finish();
          serve(Process.ofBroker(configuration, config, variables));
        }
      }
      case GATEWAY -> {
        GatewayConfig config = GatewayConfig.of(configuration);
        OpenPortWarnings.warnings(config).forEach(log::warn);
        serve(Process.of(config, DaggerGatewayComponent.factory().create(config)));
      }
    }
  }

  private void serve(Process process) {
    var stopped = new CountDownLatch(1);
    var hook = Thread.ofPlatform().name("stop").unstarted(() -> stop(process, stopped));
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      process.steps().start();
    } catch (RuntimeException | Error e) {
      // A signal during the start stops it, too: then the hook has the last word.
      if (removeHook(hook)) throw e;
      await(stopped, () -> {});
      return;
    }
    out.print(process.banner().get().text(sinceStartNanos()));
    out.flush();
    process.afterwards().run();
    await(stopped, new BackgroundThreads()::look);
  }

  /// Runs when the process is told to end. The JVM would make the signal its exit code, but to be
  /// asked to stop and to do so is no failure.
  private void stop(Process process, CountDownLatch stopped) {
    Thread.ofPlatform().daemon().name("stop-limit").start(() -> endAfterLimit(process.steps()));
    process.steps().stop();
    out.println("Skep has stopped.");
    out.flush();
    err.flush();
    stopped.countDown();
    Runtime.getRuntime().halt(ExitCodes.OK);
  }

  /// A disk, a pipe or an expression may never come to an end, and what is acknowledged is on disk.
  private void endAfterLimit(Steps steps) {
    try {
      Thread.sleep(STOP_LIMIT);
      // Whoever reads the output may be what hangs.
      Thread.ofPlatform()
          .daemon()
          .start(
              () ->
                  err.println(
                      "Expected to stop within %s s, but %s took longer. Exiting without waiting; no acknowledged data is lost"
                          .formatted(STOP_LIMIT.toSeconds(), steps.stopping())))
          .join(Duration.ofSeconds(1));
    } catch (InterruptedException _) {
      // Nobody interrupts this thread, and if so, it ends the process as well.
    }
    Runtime.getRuntime().halt(ExitCodes.FAILED);
  }

  private static boolean removeHook(Thread hook) {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      return false;
    }
  }

  /// @param meanwhile done every [BackgroundThreads#PERIOD]
  private static void await(CountDownLatch stopped, Runnable meanwhile) {
    boolean done = false;
    while (!done) {
      try {
        done = stopped.await(BackgroundThreads.PERIOD.toMillis(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException _) {
        // Nobody interrupts the main thread on purpose.
      }
      if (!done) meanwhile.run();
    }
  }

  private static long sinceStartNanos() {
    // The operating system's own record of it may be off by a second.
    return ManagementFactory.getRuntimeMXBean().getUptime() * 1_000_000;
  }

  /// One line that says what is wrong: the outermost message that was meant for people.
  private static String message(Throwable failure) {
    String message = failure.getMessage();
    return message == null || message.isBlank() ? "Skep could not start: " + failure : message;
  }
}
