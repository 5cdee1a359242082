package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.ExporterTree;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Version;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.export.ExportSettings;
import io.skep.adapter.export.host.ExporterSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Where the record stream goes.
public final class RecordKeys {
  public static final Key<List<ExporterSettings>> EXPORTERS =
      Key.optional(
          "zeebe.broker.exporters",
          new ValueType<>(
              "tree",
              "for each exporter, under an ID of your choice, className, jarPath and args:"
                  + " exporters.kafka.className",
              _ -> {
                throw new IllegalArgumentException();
              },
              ExporterTree::show),
          "none",
          "Exporters that receive all records. Must be the same on all brokers. See"
              + " [Exporters](../operate/exporters.md)");

  static final Key<Duration> DISTRIBUTION_INTERVAL =
      Key.of(
          "zeebe.broker.exporting.distributionInterval",
          ValueType.duration(Duration.ofMillis(100)),
          "5s",
          "How often a leader sends the exporter positions to the other replicas. After a"
              + " crash, exporters receive the records of about this interval again");

  /// Not a key of Zeebe's.
  static final Key<Long> BACKLOG_SIZE =
      Key.of(
          "skep.broker.exporting.backlogSize",
          ValueType.diskSize(64 << 20),
          "4GB",
          "Maximum disk space per partition for records that exporters have not yet exported."
              + " Beyond it, the oldest records are deleted, and a lagging exporter misses them");

  /// Not a key of Zeebe's.
  static final Key<Path> FILE =
      Key.optional(
          "skep.broker.recordLog.file",
          ValueType.path(),
          "no records are written",
          "File to which every record is appended, as one JSON object per line");

  public static final List<Key<?>> ALL =
      List.of(EXPORTERS, DISTRIBUTION_INTERVAL, BACKLOG_SIZE, FILE);

  private RecordKeys() {}

  public static ExportSettings settings(Configuration configuration) {
    var exporters = new ArrayList<ExporterSettings>();
    for (ExporterSettings each : configuration.of(EXPORTERS)) {
      Path jar = each.jar() == null ? null : configuration.located(each.jar());
      exporters.add(new ExporterSettings(each.id(), each.className(), jar, each.arguments()));
    }
    Path file = configuration.file(FILE);
    if (file != null) exporters.add(ExporterSettings.jsonLines(file));
    exporters.replaceAll(
        each -> each.masking(PersonalDataKeys.maskedFor(each.id(), configuration)));
    return new ExportSettings(
        ZoneKeys.nodeId(configuration),
        configuration.of(BrokerKeys.CLUSTER_NAME),
        configuration.dataDirectory().resolve("records"),
        Version.RECORDS,
        configuration.of(BACKLOG_SIZE),
        configuration.of(DISTRIBUTION_INTERVAL),
        List.copyOf(exporters));
  }
}
