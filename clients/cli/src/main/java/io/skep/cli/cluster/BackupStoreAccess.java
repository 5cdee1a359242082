package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The backup store itself, for when no cluster is running. Methods fail with a
/// [io.skep.cli.output.Problem].
public interface BackupStoreAccess {

  /// Answers as a broker's monitoring port would.
  ///
  /// @param path below `/actuator`
  JsonNode send(String method, String path);

  /// The erasures that a restore applies again, oldest first.
  List<Erasure> erasures();

  /// The record of an erasure.
  ///
  /// @param clusterId empty if the record does not say
  /// @param instances how many process instances it has erased
  record Erasure(String name, Instant time, String clusterId, int instances) {}

  /// Finds the store in a broker's configuration.
  @FunctionalInterface
  interface Opener {
    /// Opens the store.
    ///
    /// @param config the configuration file, `null` for the default one
    BackupStoreAccess open(@Nullable Path config);
  }
}
