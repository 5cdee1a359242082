package io.skep.bootstrap.command;

import io.skep.adapter.config.Distance;
import io.skep.adapter.config.Role;
import io.skep.adapter.config.value.FilePaths;
import io.skep.cli.CommandEntry;
import io.skep.cli.CommandHelp;
import io.skep.cli.CommandNames;
import io.skep.cli.CommandSpelling;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What the arguments ask for. Read by hand: a library for it takes longer to load than the rest of
/// what happens before the first port is open.
///
/// @param role of `broker`, `gateway` and `config`
/// @param configFiles of each `--config`, in order; only the last one is read
/// @param settings `key=value` each; for `bench`, `restore` and `backup verify` their own
///   arguments, for the help the command
public record CommandLine(Task task, Role role, List<Path> configFiles, List<String> settings) {

  public enum Task {
    RUN,
    SHOW_CONFIGURATION,
    SHOW_VERSION,
    SHOW_HELP,
    BENCH,
    USER,
    RESTORE,
    VERIFY_BACKUP,
    /// For the build and `bin/train`, see [Training].
    TRAIN,
    /// Likewise, see [CommandTraining].
    TRAIN_COMMANDS,
    /// Likewise, see [CommandTraining#runModelCommands].
    TRAIN_MODELS
  }

  private static final String GENERAL_HELP =
      """
      Usage: skep COMMAND [OPTION...], or skep NOUN VERB [OPTION...]
      Servers take their configuration with --config FILE. Clients take --address URL and --json.
      %s
      Servers and tools:
        broker, gateway        Runs a broker with an embedded gateway, or a standalone gateway
        config, restore        Shows the configuration, or restores a backup into an empty directory
        user, bench            Prints an entry for the users file, or runs a load test
        login, logout, whoami  Signs in at the identity provider, signs out, or shows your user
        version, completion    Shows the version, or prints a completion script for bash and zsh
        help [NOUN] [VERB]     Shows the verbs of a noun, or a command's options, like --help or -h
      """;

  private static final String OPTIONS =
      """
        --config FILE     Read this YAML file (default: SKEP_CONFIG, or config/skep.yaml if it exists)
        --KEY=VALUE       Set a configuration key, such as --zeebe.broker.data.directory=/var/lib/skep
        --help, -h        Show this help

      You can also set any key as an environment variable, such as ZEEBE_BROKER_DATA_DIRECTORY. Environment
      variables override the file, and --KEY=VALUE overrides both. SKEP_LOG_LEVEL sets the log level: error,
      warn, info (default), debug or trace.
      """;

  private static final String PLAIN_OPTIONS =
      """
        --config FILE     Ignored by this command
        --help, -h        Show this help
      """;

  /// Returns the help of the command that the first word names, or the general help.
  public static String help(List<String> words) {
    String usage = "Usage: skep %s [--config FILE] [--KEY=VALUE ...]\n%s\n\n" + OPTIONS;
    return switch (words.isEmpty() ? "" : words.getFirst()) {
      case "broker" -> usage.formatted("broker", "Runs a broker and its embedded gateway.");
      case "gateway" -> usage.formatted("gateway", "Runs a standalone gateway.");
      case "config" -> usage.formatted("config [broker|gateway]", "Shows the configuration.");
      case "version" -> "Usage: skep version\nShows the version.\n\n" + PLAIN_OPTIONS;
      case "help" ->
          "Usage: skep help [NOUN] [VERB]\nLists the commands, the verbs of a noun, or the options of a command.\n\n"
              + PLAIN_OPTIONS;
      case "restore" -> RestoreArguments.restoreHelp() + OPTIONS;
      case "backup" -> RestoreArguments.verifyHelp() + OPTIONS;
      default -> GENERAL_HELP.formatted(CommandHelp.overview());
    };
  }

  /// Whether the arguments begin with `backup verify`, which needs the server's code although the
  /// other verbs of `backup` belong to the client.
  public static boolean isVerification(List<String> arguments) {
    return arguments.size() >= 2
        && arguments.getFirst().equals("backup")
        && arguments.get(1).equals("verify");
  }

  /// The `--KEY=VALUE` arguments of `skep backup`, which configure the store that it reads.
  public static List<String> storeSettings(List<String> arguments) {
    if (!arguments.getFirst().equals("backup")) return List.of();
    return arguments.stream().filter(each -> each.matches("(?s)--\\w+\\.[^=]+=.*")).toList();
  }

  /// Arguments that make no sense. The message says how to correct them.
  public static final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UsageException(String message) {
      super(message);
    }
  }

  /// @param variables of the environment; ZEEBE_STANDALONE_GATEWAY=true stands for the command
  ///   `gateway` if there is none, as in Zeebe's container images
  /// @throws UsageException if they make no sense
  public static CommandLine parse(List<String> arguments, Map<String, String> variables) {
    // It has options of its own, which would be keys of a configuration here.
    if (!arguments.isEmpty() && arguments.getFirst().equals("bench")) {
      return new CommandLine(
          Task.BENCH, Role.BROKER, List.of(), arguments.subList(1, arguments.size()));
    }
    if (!arguments.isEmpty() && arguments.getFirst().equals("user")) {
      return new CommandLine(
          Task.USER, Role.BROKER, List.of(), arguments.subList(1, arguments.size()));
    }
    var words = new ArrayList<String>();
    var settings = new ArrayList<String>();
    var files = new ArrayList<Path>();
    var own = new ArrayList<String>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.equals("--help") || argument.equals("-h"))
        return new CommandLine(Task.SHOW_HELP, Role.BROKER, List.of(), words);
      if (argument.equals("--version")) return of(Task.SHOW_VERSION);
      if (argument.equals("--config")) {
        if (++i == arguments.size()) {
          throw new UsageException("Add a file after --config");
        }
        files.add(FilePaths.of(arguments.get(i)));
      } else if (argument.startsWith("--config=")) {
        files.add(FilePaths.of(argument.substring("--config=".length())));
      } else if (argument.startsWith("--")) {
        settings.add(argument.substring(2));
        own.add(argument);
      } else if (argument.startsWith("-")) {
        if (!words.isEmpty() && !isVerification(words) && !isCommand(words.getFirst()))
          throw unknown(words);
        throw new UsageException(
            "Unknown option %s. Use --config, --KEY=VALUE or --help".formatted(argument));
      } else {
        words.add(argument);
        own.add(argument);
      }
    }
    if (isVerification(words)) {
      words.subList(0, 2).forEach(own::remove);
      return new CommandLine(Task.VERIFY_BACKUP, Role.BROKER, files, own);
    }
    if (words.isEmpty()
        ? "true".equalsIgnoreCase(variables.get("ZEEBE_RESTORE"))
        : words.getFirst().equals("restore")) {
      own.remove("restore");
      return new CommandLine(Task.RESTORE, Role.BROKER, files, own);
    }
    return of(words, files, settings, variables);
  }

  private static CommandLine of(
      List<String> words, List<Path> files, List<String> settings, Map<String, String> variables) {
    if (words.isEmpty()) {
      if ("true".equalsIgnoreCase(variables.get("ZEEBE_STANDALONE_GATEWAY"))) {
        return new CommandLine(Task.RUN, Role.GATEWAY, files, settings);
      }
      throw new UsageException("Add a command, such as broker, deploy, start or instance list");
    }
    String command = words.getFirst();
    if (!isCommand(command)) throw unknown(words);
    if (command.equals("help")) return of(Task.SHOW_HELP);
    boolean isConfig = command.equals("config");
    if (words.size() > (isConfig ? 2 : 1)) {
      throw new UsageException(
          "Remove '%s'. Only options can follow '%s'"
              .formatted(words.getLast(), words.get(words.size() - 2)));
    }
    return switch (command) {
      case "broker", "gateway" -> new CommandLine(Task.RUN, role(command), files, settings);
      case "config" ->
          new CommandLine(
              Task.SHOW_CONFIGURATION,
              words.size() == 1 ? Role.BROKER : role(words.get(1)),
              files,
              settings);
      case "version" -> of(Task.SHOW_VERSION);
      case "train" ->
          settings.contains("commands")
              ? of(Task.TRAIN_COMMANDS)
              : settings.contains("models")
                  ? of(Task.TRAIN_MODELS)
                  : new CommandLine(Task.TRAIN, Role.BROKER, List.of(), settings);
      default -> throw unknown(words);
    };
  }

  private static UsageException unknown(List<String> words) {
    String typed = words.getFirst();
    List<String> names =
        Stream.concat(
                CommandNames.OF_THE_PROGRAM.stream(),
                CommandNames.all().stream().map(CommandEntry::head))
            .toList();
    Optional<String> later = words.stream().filter(names::contains).findFirst();
    List<String> nouns =
        CommandNames.all().stream()
            .filter(each -> each.verb().equals(CommandSpelling.verbOf(typed)))
            .map(CommandEntry::head)
            .toList();
    if (!nouns.isEmpty() && !names.contains(typed))
      return new UsageException(
          "Put a noun before '%s': %s".formatted(typed, String.join(", ", nouns)));
    Optional<String> nearest =
        names.stream()
            .filter(name -> Distance.between(name, typed) <= 2)
            .min(Comparator.comparingInt(name -> Distance.between(name, typed)));
    if (nearest.isPresent() && !names.contains(typed))
      return new UsageException(
          "Unknown command '%s'. Did you mean '%s'?".formatted(typed, nearest.get()));
    return new UsageException(
        later
            .map("Put '%s' first, and its options after it"::formatted)
            .orElse("Unknown command '%s'".formatted(typed)));
  }

  private static boolean isCommand(String word) {
    return word.equals("train") || CommandNames.OF_THE_PROGRAM.contains(word);
  }

  private static CommandLine of(Task task) {
    return new CommandLine(task, Role.BROKER, List.of(), List.of());
  }

  private static Role role(String name) {
    return switch (name) {
      case "broker" -> Role.BROKER;
      case "gateway" -> Role.GATEWAY;
      default ->
          throw new UsageException("Unknown role '%s'. Use broker or gateway".formatted(name));
    };
  }
}
