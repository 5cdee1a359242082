package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.keys.RestoreKeys;
import io.skep.bootstrap.command.CommandLine.UsageException;
import io.skep.domain.time.TimeFormats;
import io.skep.gateway.backup.RestoreRequest;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The options of `skep restore` and `skep backup verify`.
///
/// @param directory of `--to`, `null` if there is none
/// @param maxAge of `--max-age`, `null` if there is none
/// @param isJson whether `--json` is given
/// @param settings of the broker, as `key=value`
public record RestoreOptions(
    RestoreRequest request,
    @Nullable String directory,
    @Nullable Duration maxAge,
    boolean isJson,
    List<String> settings) {

  /// What to restore, as it was typed; each is `null` if it is absent.
  record Choice(@Nullable String backup, @Nullable String from, @Nullable String toTime) {
    /// @param erasures the names of those to skip; each may be a list with commas
    /// @param variables those of Zeebe's container images choose if nothing else does
    /// @throws UsageException if a value is invalid
    RestoreRequest request(
        @Nullable String clusterId,
        List<String> erasures,
        boolean skipsDamagedHistory,
        Map<String, String> variables) {
      Choice choice = backup == null && from == null && toTime == null ? of(variables) : this;
      Long fromMs = choice.from == null ? null : time(choice.from);
      Long toMs = choice.toTime == null ? null : time(choice.toTime);
      if (fromMs != null && choice.backup != null)
        throw new UsageException("Use either --backup or --from, not both");
      if (fromMs != null && toMs != null && fromMs > toMs)
        throw new UsageException(
            "Use a --from before --to-time: '%s' is after '%s'"
                .formatted(choice.from, choice.toTime));
      return new RestoreRequest(
          clusterId,
          choice.backup == null ? null : id(choice.backup),
          fromMs,
          toMs,
          erasures.stream()
              .flatMap(each -> Stream.of(each.split(",", -1)))
              .map(String::strip)
              .toList(),
          skipsDamagedHistory);
    }

    private static Choice of(Map<String, String> variables) {
      return new Choice(
          filled(variables.get("ZEEBE_RESTORE_FROM_BACKUP_ID")),
          filled(variables.get("ZEEBE_RESTORE_FROM_TIMESTAMP")),
          filled(variables.get("ZEEBE_RESTORE_TO_TIMESTAMP")));
    }

    private static @Nullable String filled(@Nullable String value) {
      return value == null || value.isBlank() ? null : value;
    }
  }

  /// Whether the variable of Zeebe's container images asks for a restore.
  static boolean isOrderedBy(Map<String, String> variables) {
    return "true".equalsIgnoreCase(variables.get("ZEEBE_RESTORE"));
  }

  /// What a broker restores when it starts.
  ///
  /// @throws UsageException if a setting is invalid
  static RestoreRequest requestOf(Configuration configuration, Map<String, String> variables) {
    return new Choice(
            textOf(RestoreKeys.BACKUP_ID, configuration),
            null,
            textOf(RestoreKeys.TO_TIME, configuration))
        .request(
            textOf(RestoreKeys.CLUSTER_ID, configuration),
            configuration.of(RestoreKeys.SKIP_ERASURES, List.of()),
            configuration.of(RestoreKeys.SKIP_DAMAGED_HISTORY),
            variables);
  }

  private static @Nullable String textOf(Key<?> key, Configuration configuration) {
    return configuration.isSet(key) ? String.valueOf(configuration.of(key)) : null;
  }

  /// A warning for each setting that selects what a starting broker restores. `skep restore` reads
  /// only its options, so that a forgotten setting cannot change its result.
  static List<String> ignoredSettings(Configuration configuration) {
    return RestoreKeys.ALL.stream()
        .filter(key -> !key.equals(RestoreKeys.MODE) && configuration.isSet(key))
        .map(
            key ->
                "Warning: %s is ignored, because it applies only when a broker starts. This command uses its own options."
                    .formatted(key.name()))
        .toList();
  }

  /// The settings by which a broker asks for this when it starts.
  static String settings(RestoreRequest request) {
    var all = new ArrayList<String>();
    if (request.clusterId() != null)
      all.add(RestoreKeys.CLUSTER_ID.name() + "=" + request.clusterId());
    if (request.backupId() != null)
      all.add(RestoreKeys.BACKUP_ID.name() + "=" + request.backupId());
    if (request.toMs() != null)
      all.add(RestoreKeys.TO_TIME.name() + "=" + RestoreRequest.text(request.toMs()));
    if (request.skipsDamagedHistory()) all.add(RestoreKeys.SKIP_DAMAGED_HISTORY.name() + "=true");
    return String.join(" ", all);
  }

  /// The failure of a command, with the command that comes closest.
  ///
  /// @param command the words after `skep`
  /// @param rest the options that have nothing to do with what is restored
  IllegalStateException failure(
      String command, List<String> rest, Exception cause, StoredBackups store) {
    return new IllegalStateException(
        Restore.explain(
            cause,
            store,
            request,
            next ->
                Stream.concat(next.options().stream(), rest.stream())
                    .map(RestoreOptions::quoted)
                    .collect(Collectors.joining(" ", "skep " + command + " ", ""))),
        cause);
  }

  private static String quoted(String word) {
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /// The options that a suggested command repeats. Credentials are left for the operator to add.
  ///
  /// @param files of `--config`
  public List<String> repeated(List<Path> files) {
    var rest = new ArrayList<String>();
    for (Path file : files) rest.add("--config=" + file);
    for (String setting : settings)
      rest.add(
          "--"
              + setting.replaceFirst(
                  "(?i)^([^=]*(secret|password|access-?key|token)[^=]*=).*", "$1..."));
    return rest;
  }

  private static long id(String text) {
    try {
      return Long.parseLong(text.strip());
    } catch (NumberFormatException _) {
      throw new UsageException(
          "Use a whole number as the ID of a backup, not '%s'".formatted(text));
    }
  }

  /// A time without an offset is in UTC, as `skep backup list` prints it. Offsets may be written as
  /// `date` and `git` print them.
  private static long time(String text) {
    String time =
        text.strip().replaceFirst(" ?UTC$", "Z").replaceFirst(" (?=[-+])", "").replace(' ', 'T');
    if (time.equalsIgnoreCase("latest")) return RestoreRequest.LATEST;
    try {
      boolean hasOffset = time.matches(".*T.*[-+Zz].*");
      return OffsetDateTime.parse(hasOffset ? time : time + "Z", TimeFormats.WITH_OFFSET)
          .toInstant()
          .toEpochMilli();
    } catch (DateTimeException | ArithmeticException _) {
      throw new UsageException(
          "Use a time such as 2026-12-28T04:16:55Z, or 'latest', not '%s'".formatted(text));
    }
  }
}
