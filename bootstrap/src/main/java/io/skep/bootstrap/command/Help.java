package io.skep.bootstrap.command;

import io.skep.cli.CommandNames;
import java.util.List;

/// The general help, and the help of the commands that read a configuration.
public final class Help {
  private static final String GENERAL =
      """
      Usage: skep COMMAND [--config FILE] [--KEY=VALUE ...]

      Server and tools:
        broker            Runs a broker, with an embedded gateway unless zeebe.broker.gateway.enable=false
        gateway           Runs a standalone gateway
        config [ROLE]     Shows the configuration of a broker (default) or gateway, with the source of
                          each value
        bench [OPTION..]  Runs a load test against a gateway; see skep bench --help
        restore --backup=ID [--to=DIRECTORY]
                          Restores a backup into a broker's empty data directory
        user NAME         Prints an entry for the users file (skep.access.users); see skep user --help
        version           Shows the version
        help [COMMAND]    Shows this help, or the help of a command

      %s

      Options of broker, gateway, config and restore:
      """
          .formatted(CommandNames.HELP.strip());

  private static final String RESTORE =
      """
      Usage: skep restore --backup=ID [--to=DIRECTORY] [--config FILE] [--KEY=VALUE ...]
      Restores a backup into a broker's empty data directory. Run it for every broker, with that broker's
      configuration, before you start any of them.

        --backup=ID       ID of the backup (default: ZEEBE_RESTORE_FROM_BACKUP_ID)
        --to=DIRECTORY    Data directory to restore into (default: zeebe.broker.data.directory)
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

  private Help() {}

  /// Returns the help of the command that the first word names, or the general help.
  public static String of(List<String> words) {
    return switch (words.isEmpty() ? "" : words.getFirst()) {
          case "broker" ->
              usage(
                  "broker",
                  "Runs a broker, with an embedded gateway unless zeebe.broker.gateway.enable=false.");
          case "gateway" -> usage("gateway", "Runs a standalone gateway.");
          case "config" ->
              usage(
                  "config [broker|gateway]",
                  "Shows the configuration of a broker (default) or gateway, with the source of each value.");
          case "restore" -> RESTORE;
          default -> GENERAL;
        }
        + OPTIONS;
  }

  private static String usage(String command, String description) {
    return "Usage: skep %s [--config FILE] [--KEY=VALUE ...]\n%s\n\n"
        .formatted(command, description);
  }
}
