package io.skep.adapter.raft;

import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.port.out.DataDisk;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The disk under the data directory, as the operating system tells of it.
final class DataDirectory implements DataDisk {
  /// How long a caller waits for the file system before it gets the previous result.
  private static final long PATIENCE_MS = 100;

  private final Path directory;
  private FutureTask<Long> query;
  private long freeBytes = -1;

  @Inject
  DataDirectory(InternalApiSettings settings) {
    this.directory = settings.dataDirectory().toAbsolutePath().normalize();
  }

  @Override
  public String directory() {
    return directory.toString();
  }

  /// Asks on another thread, because a network file system may hang, and the caller's thread also
  /// runs the gateway's timeouts.
  @Override
  public synchronized long freeBytes() throws IOException {
    if (freeBytes < 0) freeBytes = ask();
    else if (query == null || query.isDone()) {
      // A late result counts too, or a file system that is always slow would never be heard.
      if (query != null && query.state() == Future.State.SUCCESS) freeBytes = query.resultNow();
      query = new FutureTask<>(this::ask);
      Thread.startVirtualThread(query);
      awaitQuery();
    }
    return freeBytes;
  }

  private void awaitQuery() throws IOException {
    try {
      freeBytes = query.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      // The previous result stands.
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Looks up the file system each time: another one may be mounted meanwhile.
  private long ask() throws IOException {
    return Files.getFileStore(nearest()).getUsableSpace();
  }

  /// The directory, or before the first start what it will be made in.
  private Path nearest() {
    Path path = directory;
    while (path.getParent() != null && !Files.exists(path)) path = path.getParent();
    return path;
  }
}
