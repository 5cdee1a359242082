package io.skep.adapter.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Reports a file as missing only if the listing of its directory lacks it too. A proxy or a cache
/// can answer "not found" for a file that exists.
record ConfirmingStore(ObjectStore store) implements ObjectStore {
  private static final int ATTEMPTS = 3;
  private static final long PAUSE_NANOS = 50_000_000;

  /// A request that returns `null` if the file was not found.
  @FunctionalInterface
  private interface Lookup<T> {
    @Nullable T make() throws IOException;
  }

  private <T> @Nullable T confirmed(String name, Lookup<T> lookup) throws IOException {
    int slash = name.lastIndexOf('/') + 1;
    for (int attempt = 1; ; attempt++) {
      T found = lookup.make();
      if (found != null) return found;
      if (!store.list(name.substring(0, slash)).contains(name.substring(slash))) return null;
      if (attempt == ATTEMPTS)
        throw new IOException(
            "the store lists %s, but does not find it. Try again".formatted(locate(name)));
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  @Override
  public byte @Nullable [] read(String name) throws IOException {
    return confirmed(name, () -> store.read(name));
  }

  @Override
  public boolean download(String name, Path file) throws IOException {
    return confirmed(name, () -> store.download(name, file) ? file : null) != null;
  }

  @Override
  public @Nullable Sum sum(String name, long summedBytes) throws IOException {
    return confirmed(name, () -> store.sum(name, summedBytes));
  }

  @Override
  public void require() throws IOException {
    store.require();
  }

  @Override
  public boolean replacesAtOnce() {
    return store.replacesAtOnce();
  }

  @Override
  public Map<String, Stamp> stamps(String directory) throws IOException {
    return store.stamps(directory);
  }

  @Override
  public List<String> list(String directory) throws IOException {
    return store.list(directory);
  }

  @Override
  public boolean isEmpty(String directory) throws IOException {
    return store.isEmpty(directory);
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    store.write(name, content);
  }

  @Override
  public boolean create(String name, byte[] content) throws IOException {
    return store.create(name, content);
  }

  @Override
  public void upload(Path file, String name) throws IOException {
    store.upload(file, name);
  }

  @Override
  public boolean copy(String from, String to) throws IOException {
    return store.copy(from, to);
  }

  @Override
  public void delete(String name) throws IOException {
    store.delete(name);
  }

  @Override
  public void discard(String name) throws IOException {
    store.discard(name);
  }

  @Override
  public String locate(String name) {
    return store.locate(name);
  }
}
