package io.skep.adapter.backup;

import io.skep.port.out.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;

/// One process's access to [MemoryFiles].
public class MemoryStore implements ObjectStore {
  final MemoryFiles files;
  private final Observer observer;

  /// Learns of each change, on the thread that makes it.
  @FunctionalInterface
  public interface Observer {
    void changed(String name, boolean isDeletion);
  }

  public MemoryStore(MemoryFiles files, Observer observer) {
    this.files = files;
    this.observer = observer;
  }

  public final StoredBackups backups(Clock clock) {
    var settings = new BackupSettings(BackupSettings.Kind.FILESYSTEM, Path.of(""), null, 0, "1");
    return new StoredBackups(
        settings, () -> Instant.ofEpochMilli(clock.nowMs()), this, files.isShared);
  }

  @Override
  public void require() {}

  @Override
  public boolean replacesAtOnce() {
    return true;
  }

  @Override
  public Map<String, Stamp> stamps(String directory) {
    var stamps = new TreeMap<String, Stamp>();
    for (var file : files.below(directory).entrySet())
      stamps.put(
          file.getKey().substring(directory.length()),
          new Stamp("%08x".formatted(Arrays.hashCode(file.getValue())), null));
    return stamps;
  }

  @Override
  public List<String> list(String directory) {
    return files.below(directory).keySet().stream()
        .map(
            name -> {
              int slash = name.indexOf('/', directory.length());
              return name.substring(directory.length(), slash < 0 ? name.length() : slash + 1);
            })
        .distinct()
        .toList();
  }

  @Override
  public byte[] read(String name) {
    // Ends the pause before the caller's next attempt, which would take real time.
    LockSupport.unpark(Thread.currentThread());
    return files.denies(name) ? null : files.contents.get(name);
  }

  @Override
  public void write(String name, byte[] content) {
    files.contents.put(name, content);
    observer.changed(name, false);
  }

  @Override
  public boolean create(String name, byte[] content) {
    if (files.has(name)) return false;
    write(name, content);
    return true;
  }

  @Override
  public void upload(Path file, String name) throws IOException {
    files.transfer();
    write(name, Files.readAllBytes(file));
  }

  @Override
  public boolean download(String name, Path file) throws IOException {
    files.transfer();
    byte[] content = read(name);
    if (content != null) Files.write(file, content);
    return content != null;
  }

  @Override
  public Sum sum(String name, long summedBytes) {
    byte[] content = read(name);
    if (content == null) return null;
    var crc = new CRC32C();
    crc.update(content, 0, (int) Math.min(summedBytes, content.length));
    return new Sum(content.length, (int) crc.getValue());
  }

  @Override
  public boolean copy(String from, String to) {
    byte[] content = read(from);
    if (content != null) write(to, content);
    return content != null;
  }

  @Override
  public void delete(String name) {
    for (String each : name.endsWith("/") ? files.names(name) : List.of(name)) {
      if (files.contents.remove(each) == null) continue;
      observer.changed(each, true);
      files.deleted();
    }
  }

  @Override
  public void discard(String name) {
    delete(name);
  }

  @Override
  public String locate(String name) {
    return "'" + name + "'";
  }
}
