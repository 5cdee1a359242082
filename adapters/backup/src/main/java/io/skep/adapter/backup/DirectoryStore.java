package io.skep.adapter.backup;

import io.skep.disk.Directories;
import io.skep.disk.Disk;
import io.skep.disk.DurableFiles;
import io.skep.disk.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Keeps files in a directory, which all brokers can reach.
final class DirectoryStore implements ObjectStore {
  private static final String UNFINISHED = ".unfinished";

  /// See [DurableFiles#write].
  private static final String BEING_WRITTEN = ".tmp";

  private final Path base;
  private volatile boolean wasThere;

  DirectoryStore(Path base) {
    this.base = base;
  }

  @Override
  public void require() throws IOException {
    try (var _ = Files.newDirectoryStream(base)) {
      wasThere = true;
    } catch (NoSuchFileException e) {
      throw new IOException(
          "the backup directory '%s' does not exist. Mount it, or create it if the store is new"
              .formatted(base),
          e);
    } catch (IOException e) {
      throw new IOException("the backup directory '%s' cannot be read: %s".formatted(base, e), e);
    }
  }

  /// A store that disappears has been unmounted, not emptied.
  private void requireIfKnown() throws IOException {
    if (wasThere) require();
  }

  @Override
  public boolean replacesAtOnce() {
    return true;
  }

  @Override
  public List<String> list(String directory) throws IOException {
    var names = new ArrayList<String>();
    entries(directory).forEach((name, file) -> names.add(file.isDirectory() ? name + "/" : name));
    return names.stream().sorted().toList();
  }

  @Override
  public Map<String, Stamp> stamps(String directory) throws IOException {
    var stamps = new HashMap<String, Stamp>();
    for (var entry : entries(directory).entrySet()) {
      String name = entry.getKey();
      BasicFileAttributes file = entry.getValue();
      if (file.isDirectory())
        stamps(directory + name + "/").forEach((below, it) -> stamps.put(name + "/" + below, it));
      else stamps.put(name, new Stamp(file.size() + "@" + file.lastModifiedTime(), file.fileKey()));
    }
    return stamps;
  }

  private Map<String, BasicFileAttributes> entries(String directory) throws IOException {
    var entries = new HashMap<String, BasicFileAttributes>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(base.resolve(directory))) {
      wasThere = true;
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (name.endsWith(UNFINISHED) || name.endsWith(BEING_WRITTEN)) continue;
        BasicFileAttributes attributes = attributes(file);
        if (attributes != null) entries.put(name, attributes);
        else if (Files.isSymbolicLink(file))
          throw new IOException("the link '%s' leads nowhere. Mount its target".formatted(file));
      }
    } catch (NoSuchFileException _) {
      requireIfKnown();
    } catch (DirectoryIteratorException e) {
      if (attributes(base.resolve(directory)) != null) throw e.getCause();
      requireIfKnown();
      return Map.of();
    } catch (AccessDeniedException | NotDirectoryException e) {
      throw new IOException("%s cannot be listed: %s".formatted(locate(directory), e), e);
    }
    return Collections.unmodifiableMap(entries);
  }

  /// `null` if there is no such file. [Files#exists] says the same for every error.
  private static @Nullable BasicFileAttributes attributes(Path file) throws IOException {
    try {
      return Files.readAttributes(file, BasicFileAttributes.class);
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  @Override
  public byte @Nullable [] read(String name) throws IOException {
    try {
      byte[] content = Files.readAllBytes(base.resolve(name));
      wasThere = true;
      return content;
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    Path file = prepared(name);
    // Several brokers can write the same file at once.
    Path unfinished = unfinished(file);
    try {
      write(unfinished, content);
      DurableFiles.publish(unfinished, file);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  private static void write(Path file, byte[] content) throws IOException {
    try (FileChannel out = Disk.REAL.create(file)) {
      Disk.REAL.write(out, ByteBuffer.wrap(content));
      Disk.REAL.sync(out);
    }
  }

  @Override
  public boolean create(String name, byte[] content) throws IOException {
    Path file = prepared(name);
    Path unfinished = unfinished(file);
    try {
      write(unfinished, content);
      if (!claim(file, unfinished)) return false;
      Disk.REAL.syncDirectory(file.getParent());
      return true;
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  private static boolean claim(Path name, Path file) throws IOException {
    try {
      Files.createLink(name, file);
      return true;
    } catch (FileAlreadyExistsException _) {
      // NFS says so too if it has repeated the request.
      return Files.isSameFile(name, file);
    } catch (UnsupportedOperationException | FileSystemException _) {
      return claimWithoutLink(name, file);
    }
  }

  /// A rename replaces what is there, so a hidden file decides who may rename.
  private static boolean claimWithoutLink(Path name, Path file) throws IOException {
    Path lock = name.resolveSibling(name.getFileName() + ".lock" + UNFINISHED);
    try {
      Files.createFile(lock);
    } catch (FileAlreadyExistsException _) {
      return false;
    }
    try {
      if (attributes(name) != null) return false;
      Disk.REAL.rename(file, name);
      return true;
    } finally {
      Files.deleteIfExists(lock);
    }
  }

  private static Path unfinished(Path file) {
    return file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + UNFINISHED);
  }

  @Override
  public void upload(Path file, String name) throws IOException {
    Path to = prepared(name);
    Path unfinished = unfinished(to);
    try {
      copy(file, unfinished);
      DurableFiles.publish(unfinished, to);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  @Override
  public boolean download(String name, Path file) throws IOException {
    Path from = base.resolve(name);
    if (attributes(from) == null) return false;
    copy(from, file);
    return true;
  }

  @Override
  public @Nullable Sum sum(String name, long summedBytes) throws IOException {
    try {
      return Sum.of(base.resolve(name), summedBytes);
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (var in = FileChannel.open(from, StandardOpenOption.READ);
        var out = Disk.REAL.create(to)) {
      long bytes = in.size();
      for (long at = 0; at < bytes; ) at += in.transferTo(at, bytes - at, out);
      Disk.REAL.sync(out);
    }
  }

  @Override
  public boolean copy(String from, String to) throws IOException {
    Path source = base.resolve(from);
    if (attributes(source) == null) return false;
    Path target = prepared(to);
    Path link = unfinished(target);
    try {
      Files.createLink(link, source);
    } catch (NoSuchFileException _) {
      return false;
    } catch (UnsupportedOperationException | FileSystemException _) {
      // Not every file system has second names.
      upload(source, to);
      return true;
    }
    try {
      DurableFiles.publish(link, target);
      return true;
    } finally {
      Files.deleteIfExists(link);
    }
  }

  private Path prepared(String name) throws IOException {
    Path path = base.resolve(name);
    if (attributes(Objects.requireNonNull(path.getParent())) == null) requireIfKnown();
    OwnerOnly.createDirectories(Disk.REAL, path.getParent());
    wasThere = true;
    return path;
  }

  @Override
  public void delete(String name) throws IOException {
    requireIfKnown();
    Directories.deleteAll(base.resolve(name));
  }

  @Override
  public void discard(String name) throws IOException {
    Files.deleteIfExists(base.resolve(name));
    try {
      for (int end = name.lastIndexOf('/'); end > 0; end = name.lastIndexOf('/', end - 1))
        Files.deleteIfExists(base.resolve(name.substring(0, end)));
    } catch (DirectoryNotEmptyException _) {
      // It is there for other files too.
    }
  }

  @Override
  public String locate(String name) {
    return "'%s'".formatted(base.resolve(name));
  }
}
