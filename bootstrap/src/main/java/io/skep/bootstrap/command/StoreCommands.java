package io.skep.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.http.BackupPages;
import io.skep.api.Json;
import io.skep.cli.cluster.BackupStoreAccess;
import io.skep.cli.output.Problem;
import io.skep.gateway.backup.BackupCatalog;
import io.skep.port.in.backup.Backups.BackupException;
import io.skep.port.out.backup.BackupSource.FetchedErasures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/// Answers `skep backup list --store` from the store, as a broker's monitoring port would.
final class StoreCommands implements BackupStoreAccess {
  private final StoredBackups store;
  private final BackupPages pages;

  /// @throws Problem if the configuration is invalid or the store cannot be read
  StoreCommands(Supplier<Configuration> configuration) {
    try {
      store = Restore.storeOf(configuration.get());
      store.requireStore();
    } catch (ConfigurationException e) {
      throw new Problem(String.join("; ", e.problems()));
    } catch (IOException | IllegalStateException e) {
      throw new Problem(String.valueOf(e.getMessage()));
    }
    pages = BackupPages.of(new BackupCatalog(store, store.logs(), System::currentTimeMillis));
  }

  @Override
  public JsonNode send(String method, String path) {
    try {
      byte[] body = pages.call(method, "/actuator" + path);
      return body.length == 0 ? Json.object() : Json.MAPPER.readTree(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (CompletionException e) {
      if (e.getCause() instanceof BackupException refused)
        throw new Problem(String.valueOf(refused.getMessage()));
      throw e;
    }
  }

  @Override
  public List<Erasure> erasures() {
    try {
      FetchedErasures found = store.erasures();
      found.problems().forEach(LoggerFactory.getLogger(StoreCommands.class)::warn);
      return found.records().stream()
          .map(each -> new Erasure(each.name(), each.time(), each.clusterId(), each.instances()))
          .toList();
    } catch (IOException e) {
      throw new Problem(String.valueOf(e.getMessage()));
    }
  }
}
