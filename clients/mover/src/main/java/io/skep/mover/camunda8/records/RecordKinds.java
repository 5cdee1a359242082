package io.skep.mover.camunda8.records;

import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.mover.http.SourceEndpoint;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import io.skep.mover.source.SourceKind;
import java.util.List;
import java.util.Objects;

/// `skep instance import --from records FILE...` and `--from elasticsearch URL`.
public enum RecordKinds implements SourceKind {
  FILES {
    @Override
    public List<String> names() {
      return List.of("records");
    }

    @Override
    public String description() {
      return "FILE...: Zeebe's exported records as JSON lines, or directories of them";
    }

    @Override
    public List<Option> options() {
      return List.of(MODEL, ALLOW_GAPS, TEMP_DIRECTORY);
    }

    @Override
    public Source open(Settings settings) {
      if (settings.locations().isEmpty())
        throw new ClientException.Misuse("Expected files or directories of records, but got none");
      var feed = new FileFeed(settings.locations(), settings.has(ALLOW_GAPS.name()));
      return new RecordSource(feed, settings, Sorter.RUN_BYTES);
    }
  },

  INDICES {
    @Override
    public List<String> names() {
      return List.of("elasticsearch", "opensearch");
    }

    @Override
    public String description() {
      return "URL: the server with the indices of Zeebe's Elasticsearch or OpenSearch exporter";
    }

    @Override
    public List<Option> options() {
      return List.of(INDEX_PREFIX, MODEL, ALLOW_GAPS, TEMP_DIRECTORY);
    }

    @Override
    public Source open(Settings settings) {
      String prefix =
          Objects.requireNonNullElse(
              settings.option(INDEX_PREFIX.name()), IndexFeed.DEFAULT_PREFIX);
      try (Endpoint server = SourceEndpoint.open(settings.location(), settings.environment())) {
        var feed = new IndexFeed(server, prefix, IndexFeed.DEFAULT_PAGE_SIZE);
        return new RecordSource(feed, settings, Sorter.RUN_BYTES);
      }
    }
  };

  static final Option INDEX_PREFIX =
      new Option(
          "--index-prefix",
          "TEXT",
          "Prefix of the exporter's indices. Default: " + IndexFeed.DEFAULT_PREFIX);
  static final Option MODEL =
      new Option(
          "--model",
          "FILE[@VERSION]",
          "BPMN file for process versions whose deployment records are missing. Can be repeated.");
  static final Option ALLOW_GAPS =
      new Option("--allow-gaps", "", "Import instances even if some of their records are missing.");
  static final Option TEMP_DIRECTORY =
      new Option(
          "--temp-directory",
          "DIRECTORY",
          "Directory for sorting records. Default: the system's temporary directory");
}
