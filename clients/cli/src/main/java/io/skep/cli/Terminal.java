package io.skep.cli;

import io.skep.api.ClientException;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.connection.Server;
import io.skep.cli.names.UnknownNames;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Problem;
import io.skep.cli.output.ProgressBar;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/// The command line for inspecting and repairing a cluster. Everything goes over the REST API, so
/// any gateway will do.
@Command(
    name = "skep",
    description = "Deploys, starts, inspects and repairs processes.",
    synopsisSubcommandLabel = "COMMAND")
public final class Terminal {
  /// The server refused, or was not there.
  public static final int FAILED = 1;

  /// The arguments make no sense.
  public static final int MISUSED = 2;

  @Option(
      names = {"--help", "-h"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help")
  @SuppressWarnings("unused") // The library acts on it.
  private boolean help;

  /// Runs one command.
  ///
  /// @param arguments the command's name and what follows it
  /// @param variables of the environment: where the server is, and who asks
  /// @return the exit code: 0 if it was done, 1 if the server refused or was not there, 2 if the
  ///   arguments make no sense
  public static int run(
      PrintWriter out, PrintWriter err, Map<String, String> variables, List<String> arguments) {
    return run(out, err, variables, arguments, _ -> {});
  }

  /// The same, in a program that has more than the client.
  ///
  /// @param wiring gets the command before it runs, to pass it parts of the program
  public static int run(
      PrintWriter out,
      PrintWriter err,
      Map<String, String> variables,
      List<String> arguments,
      Consumer<Object> wiring) {
    return run(out, err, Keyboard.ofProcess(), variables, arguments, wiring);
  }

  static int run(
      PrintWriter out,
      PrintWriter err,
      Keyboard keyboard,
      Map<String, String> variables,
      List<String> arguments,
      Consumer<Object> wiring) {
    CommandLine line = line(variables, keyboard, named(arguments));
    CommandLine named =
        arguments.isEmpty() ? null : line.getSubcommands().get(arguments.getFirst());
    if (named != null) wiring.accept(named.getCommand());
    return execute(line, out, err, arguments);
  }

  /// Returns the descriptions of all commands and their options.
  public static CommandLine describe() {
    return line(Map.of(), Keyboard.ofProcess(), CommandNames.all());
  }

  private static int execute(
      CommandLine line, PrintWriter out, PrintWriter err, List<String> arguments) {
    line.setOut(out).setErr(err);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    // @FILE holds variables, and no further arguments.
    line.setExpandAtFiles(false);
    line.registerConverter(long.class, Terminal::number)
        .registerConverter(Long.class, Terminal::number);
    line.setUsageHelpAutoWidth(true);
    line.setExecutionExceptionHandler(
        (failure, _, parsed) -> {
          if (!(failure instanceof Problem || failure instanceof ClientException)) throw failure;
          err.println(Controls.shown(String.valueOf(failure.getMessage())));
          checkNames(parsed, failure);
          return failure instanceof Problem.Misuse || failure instanceof ClientException.Misuse
              ? MISUSED
              : FAILED;
        });
    line.setParameterExceptionHandler(Terminal::explain);
    int code = line.execute(arguments.toArray(String[]::new));
    if (code == 0) checkNames(line.getParseResult(), null);
    ((Factory) line.getFactory()).toClose().forEach(Runnable::run);
    out.flush();
    err.flush();
    return code;
  }

  private static void checkNames(ParseResult parsed, @Nullable Exception failure) {
    ParseResult command = parsed.subcommand();
    if (command != null && !command.isUsageHelpRequested() && !parsed.isUsageHelpRequested())
      UnknownNames.report(command, failure);
  }

  /// What is typed names one as a rule: to read the options of all takes longer than most commands.
  private static Set<String> named(List<String> arguments) {
    boolean isOne = !arguments.isEmpty() && CommandNames.has(arguments.getFirst());
    return isOne && !arguments.getFirst().equals("completion")
        ? Set.of(arguments.getFirst())
        : CommandNames.all();
  }

  /// @param names of the commands that it has to know
  static CommandLine line(Map<String, String> variables, Keyboard keyboard, Set<String> names) {
    var line = new CommandLine(new Terminal(), new Factory(variables, keyboard, new ArrayList<>()));
    for (String name : new TreeSet<>(names)) line.addSubcommand(CommandNames.type(name));
    return line;
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw new CommandLine.TypeConversionException(
          "expected a whole number, but got '%s'".formatted(text));
    }
  }

  private static int explain(ParameterException problem, String[] arguments) {
    PrintWriter err = problem.getCommandLine().getErr();
    err.println(Controls.shown(String.valueOf(problem.getMessage())));
    CommandLine.UnmatchedArgumentException.printSuggestions(problem, err);
    err.println("See " + problem.getCommandLine().getCommandSpec().qualifiedName() + " --help");
    return MISUSED;
  }

  /// Gives commands the environment.
  private record Factory(Map<String, String> variables, Keyboard keyboard, List<Runnable> toClose)
      implements CommandLine.IFactory {
    @Override
    public <K> K create(Class<K> type) throws Exception {
      K made = CommandLine.defaultFactory().create(type);
      if (made instanceof Server server) {
        server.use(variables);
        toClose.add(server::close);
      }
      if (made instanceof Monitoring monitoring) {
        monitoring.use(variables);
        toClose.add(monitoring::close);
      }
      if (made instanceof Confirmation confirmation) confirmation.use(keyboard);
      if (made instanceof ProgressBar bar) bar.use(keyboard);
      return made;
    }
  }
}
