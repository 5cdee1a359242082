package io.skep.bootstrap.command;

import io.skep.bootstrap.command.CommandLine.UsageException;
import io.skep.cli.argument.TimeSpans;
import io.skep.gateway.backup.RestoreRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Unmatched;

/// Reads the arguments of `skep restore` and `skep backup verify`. A starting broker must not use
/// this class, because picocli takes long to load.
@Command(sortOptions = false, usageHelpWidth = 110)
public abstract sealed class RestoreArguments {
  private static final String DIRECTORY = "zeebe.broker.data.directory=";
  private static final String SYNOPSIS =
      " [--backup=ID] [--to-time=TIME] [--to=DIRECTORY] [--config FILE] [--KEY=VALUE ...]";

  @Option(
      names = "--from",
      order = 1,
      paramLabel = "TIME",
      description =
          "Choose a backup from before this time (for a restore, default: ZEEBE_RESTORE_FROM_TIMESTAMP)")
  private @Nullable String from;

  @Option(
      names = "--cluster",
      order = 1,
      paramLabel = "ID",
      description = "Use the backups of this cluster, if the store has those of several")
  private @Nullable String cluster;

  @Option(
      names = "--skip-erasure",
      order = 1,
      paramLabel = "NAME",
      description =
          "Do not apply this erasure again; see skep backup list-erasures. May be repeated")
  private List<String> skippedErasures = new ArrayList<>();

  @Option(
      names = "--skip-damaged-history",
      order = 1,
      description = "Leave out missing and damaged files of the history, and restore the rest")
  private boolean skipsDamagedHistory;

  @Unmatched private List<String> others = new ArrayList<>();

  @Command(
      customSynopsis = "skep restore" + SYNOPSIS,
      description =
          "Restores a backup into a broker's empty data directory. Run it for every broker, with that broker's configuration, before you start any of them.%n")
  private static final class OfRestore extends RestoreArguments {
    @Option(
        names = {"--backup", "--backupId"},
        paramLabel = "ID",
        description = "ID of the backup (default: ZEEBE_RESTORE_FROM_BACKUP_ID)")
    @Nullable String backup;

    @Option(
        names = "--to-time",
        paramLabel = "TIME",
        description =
            "Also replay the shipped log up to this time, such as 2026-12-28T04:16:55Z, or 'latest' (default: ZEEBE_RESTORE_TO_TIMESTAMP). Chooses the backup if none is given")
    @Nullable String toTime;

    @Option(
        names = "--to",
        paramLabel = "DIRECTORY",
        description = "Data directory to restore into (default: zeebe.broker.data.directory)")
    @Nullable String directory;
  }

  @Command(
      customSynopsis = "skep backup verify" + SYNOPSIS,
      description =
          "Rehearses a restore: restores all partitions into a scratch directory, replays their logs, and compares the results with the digests that the cluster recorded. It needs a broker's configuration for the backup store, but no running cluster, and changes nothing outside the scratch directory.%n")
  private static final class OfVerify extends RestoreArguments {
    @Option(
        names = {"--backup", "--backupId"},
        paramLabel = "ID",
        description = "ID of the backup (default: the newest complete one before the time)")
    @Nullable String backup;

    @Option(
        names = "--to-time",
        paramLabel = "TIME",
        description =
            "Replay the shipped log up to this time (default: 'latest', or none with --backup)")
    @Nullable String toTime;

    @Option(
        names = "--to",
        paramLabel = "DIRECTORY",
        description = "Where to create the scratch directory (default: the temporary directory)")
    @Nullable String directory;

    @Option(
        names = "--max-age",
        paramLabel = "DURATION",
        converter = TimeSpans.Converter.class,
        description = "Fail if the newest data that can be restored is older, such as 5m or 25h")
    @Nullable Duration maxAge;

    @Option(
        names = "--json",
        description = "Print the result as one JSON object, also if the verification fails")
    boolean isJson;
  }

  /// Reads the arguments of `skep restore`. If they name neither a backup nor a time, the variables
  /// of Zeebe's container images do.
  ///
  /// @param arguments options and `--KEY=VALUE`, without `--config`
  /// @throws UsageException if one is invalid, or nothing says what to restore
  public static RestoreOptions ofRestore(List<String> arguments, Map<String, String> variables) {
    var given = new OfRestore();
    List<String> settings = given.parse(arguments);
    RestoreRequest request = given.request(given.backup, given.toTime, given.directory, variables);
    boolean hasTarget =
        request.backupId() != null || request.fromMs() != null || request.toMs() != null;
    if (!hasTarget && request.clusterId() == null && !RestoreOptions.isOrderedBy(variables))
      throw new UsageException("Add --backup=ID or --to-time=TIME");
    if (given.directory != null) settings.add(DIRECTORY + given.directory);
    return new RestoreOptions(request, given.directory, null, false, settings);
  }

  /// Like [#ofRestore], for `skep backup verify`.
  public static RestoreOptions ofVerify(List<String> arguments) {
    var given = new OfVerify();
    List<String> settings = given.parse(arguments);
    RestoreRequest request = given.request(given.backup, given.toTime, given.directory, Map.of());
    return new RestoreOptions(request, given.directory, given.maxAge, given.isJson, settings);
  }

  static String restoreHelp() {
    return new picocli.CommandLine(new OfRestore()).getUsageMessage(Ansi.OFF);
  }

  static String verifyHelp() {
    return new picocli.CommandLine(new OfVerify()).getUsageMessage(Ansi.OFF);
  }

  /// Returns the keys of the configuration, as `key=value`.
  final List<String> parse(List<String> arguments) {
    try {
      new picocli.CommandLine(this)
          .setExpandAtFiles(false)
          .setOverwrittenOptionsAllowed(true)
          .parseArgs(arguments.toArray(String[]::new));
    } catch (ParameterException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    var settings = new ArrayList<String>();
    for (String other : others) {
      if (!other.startsWith("--"))
        throw new UsageException(
            "Remove '%s'. This command takes only options, such as --backup=ID".formatted(other));
      String name = other.split("=", 2)[0];
      if (name.matches("[a-z-]+"))
        throw new UsageException(
            "Unknown option %s. Use an option of this command or a configuration key"
                .formatted(name));
      settings.add(other.substring(2));
    }
    return settings;
  }

  final RestoreRequest request(
      @Nullable String backup,
      @Nullable String toTime,
      @Nullable String directory,
      Map<String, String> variables) {
    // In Camunda, --to names the time.
    if (backup == null
        && toTime == null
        && directory != null
        && directory.matches("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d[^/]*"))
      throw new UsageException(
          "Use --to-time for the time '%s'. --to takes a directory".formatted(directory));
    return new RestoreOptions.Choice(backup, from, toTime)
        .request(cluster, skippedErasures, skipsDamagedHistory, variables);
  }
}
