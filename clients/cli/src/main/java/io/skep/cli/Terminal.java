package io.skep.cli;

import io.skep.api.ClientException;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.connection.Server;
import io.skep.cli.names.UnknownNames;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.NearestName;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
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
      List<String> typed,
      Consumer<Object> wiring) {
    List<String> arguments = CommandSpelling.canonical(typed);
    CommandEntry entry = CommandTree.entryOf(arguments);
    ToIntBiFunction<PrintWriter, PrintWriter> once =
        (result, errors) -> runOnce(result, errors, tree(variables, keyboard), arguments, wiring);
    return entry != null && Watch.isAsked(entry, arguments)
        ? Watch.repeat(once, out, err, keyboard.isAttended())
        : once.applyAsInt(out, err);
  }

  private static int runOnce(
      PrintWriter out,
      PrintWriter err,
      CommandTree tree,
      List<String> arguments,
      Consumer<Object> wiring) {
    CommandEntry entry = CommandTree.entryOf(arguments);
    if (entry != null && !entry.isRunnable()) {
      err.println(
          "Use the program 'skep' for '%s'. This is only its client".formatted(entry.name()));
      err.flush();
      return FAILED;
    }
    if (entry != null) prepare(tree.add(entry), arguments, wiring);
    else if (!arguments.isEmpty() && !CommandNames.ofNoun(arguments.getFirst()).isEmpty())
      return explainNoun(arguments, out, err);
    else tree.addAll();
    return execute(tree.root(), entry, out, err, arguments);
  }

  private static void prepare(
      CommandLine command, List<String> arguments, Consumer<Object> wiring) {
    OutputFormat.add(command.getCommandSpec(), arguments);
    wiring.accept(command.getCommand());
  }

  /// Answers a noun that no verb follows.
  private static int explainNoun(List<String> arguments, PrintWriter out, PrintWriter err) {
    String noun = arguments.getFirst();
    String next = arguments.size() == 1 ? "" : arguments.get(1);
    boolean isAsked = CommandTree.isHelp(next);
    if (isAsked || next.isEmpty()) {
      (isAsked ? out : err).print(CommandHelp.ofNoun(noun));
    } else {
      List<String> verbs = CommandHelp.verbsOf(noun);
      err.println(
          "'%s' is not a verb of 'skep %s'.%s"
              .formatted(Table.printable(next), noun, NearestName.hint(next, verbs)));
      err.println("Put one of these after the noun: " + String.join(", ", verbs));
    }
    out.flush();
    err.flush();
    return isAsked ? 0 : MISUSED;
  }

  /// Returns the descriptions of all commands and their options.
  public static CommandLine describe() {
    CommandTree tree = tree(Map.of(), Keyboard.ofProcess());
    tree.addAll();
    return tree.root();
  }

  private static int execute(
      CommandLine line,
      @Nullable CommandEntry entry,
      PrintWriter out,
      PrintWriter err,
      List<String> arguments) {
    line.setOut(out).setErr(err);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    // @FILE holds variables, and no further arguments.
    line.setExpandAtFiles(false);
    line.registerConverter(long.class, Terminal::number)
        .registerConverter(Long.class, Terminal::number)
        .registerConverter(Duration.class, new TimeSpans.Converter());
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
    line.setExecutionStrategy(
        parsed -> {
          if (entry != null && !asksForHelp(parsed))
            CommandForm.requireOneOfGroup(entry, last(parsed));
          OutputFormat.apply(last(parsed));
          return new CommandLine.RunLast().execute(parsed);
        });
    int code = line.execute(arguments.toArray(String[]::new));
    if (code == 0) checkNames(line.getParseResult(), null);
    ((Factory) line.getFactory()).toClose().forEach(Runnable::run);
    out.flush();
    err.flush();
    return code;
  }

  private static void checkNames(ParseResult parsed, @Nullable Exception failure) {
    if (parsed.hasSubcommand() && !asksForHelp(parsed)) UnknownNames.report(last(parsed), failure);
  }

  private static boolean asksForHelp(ParseResult parsed) {
    return parsed.asCommandLineList().stream().anyMatch(CommandLine::isUsageHelpRequested);
  }

  private static ParseResult last(ParseResult parsed) {
    return parsed.hasSubcommand() ? last(parsed.subcommand()) : parsed;
  }

  /// Returns a parser without commands.
  static CommandTree tree(Map<String, String> variables, Keyboard keyboard) {
    return new CommandTree(
        new CommandLine(new Terminal(), new Factory(variables, keyboard, new ArrayList<>())));
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw new CommandLine.TypeConversionException("'%s' is not a whole number".formatted(text));
    }
  }

  private static int explain(ParameterException problem, String[] arguments) {
    PrintWriter err = problem.getCommandLine().getErr();
    err.println(Controls.shown(withTypedName(problem, List.of(arguments))));
    CommandLine.UnmatchedArgumentException.printSuggestions(problem, err);
    err.println("See " + problem.getCommandLine().getCommandSpec().qualifiedName() + " --help");
    return MISUSED;
  }

  /// The library calls an option by its longest name, which the user may never have seen.
  private static String withTypedName(ParameterException problem, List<String> arguments) {
    String message = String.valueOf(problem.getMessage());
    if (!(problem.getArgSpec() instanceof OptionSpec option)) return message;
    return arguments.stream()
        .map(argument -> argument.split("=", 2)[0])
        .filter(List.of(option.names())::contains)
        .findFirst()
        .map(typed -> message.replace("'" + option.longestName() + "'", "'" + typed + "'"))
        .orElse(message);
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

      if (made instanceof Keyboard.User user) user.use(keyboard);

      return made;
    }
  }
}
