package io.skep.adapter.document;

import io.skep.crypto.digest.ContentDigest;
import io.skep.disk.Disk;
import io.skep.disk.HardLinks;
import io.skep.disk.OwnerOnly;
import io.skep.domain.engine.admin.document.Content;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A broker's copies of documents, a file for each that holds nothing but the content. A file has
/// an ending until it is checked and synced.
final class CopyFiles implements DocumentFiles {
  private static final Logger LOG = LoggerFactory.getLogger(CopyFiles.class);
  private static final String UPLOADING = ".upload";
  private static final String FETCHING = ".fetch";
  private static final String PROBE = "probe";

  private final CopyDirectory place;
  private final Disk disk;

  /// Two fetches of one content would write the same file.
  private final ReentrantLock fetching = new ReentrantLock();

  CopyFiles(DocumentSettings settings, Disk disk) {
    this.place = new CopyDirectory(settings);
    this.disk = disk;
  }

  private Path file(String name, String ending) throws IOException {
    if (Content.numberOf(name) < 0) {
      throw new IllegalArgumentException(
          "Expected the name of a document's content, but it is '%s'".formatted(name));
    }
    return place.get().resolve(name + ending);
  }

  private FileChannel create(Path file) throws IOException {
    OwnerOnly.createDirectories(disk, file.getParent());
    return disk.create(file);
  }

  @Override
  public void append(String name, long offset, byte[] bytes) throws IOException {
    Path file = file(name, UPLOADING);
    try (FileChannel channel = offset == 0 ? create(file) : disk.open(file)) {
      if (channel.size() != offset) {
        throw new DamagedContentException(
            "Expected %d bytes of upload '%s' before this piece, but there are %d"
                .formatted(offset, name, channel.size()));
      }
      disk.write(channel, ByteBuffer.wrap(bytes), offset);
    } catch (NoSuchFileException e) {
      if (offset == 0) throw e;
      throw DamagedContentException.missing(name);
    }
  }

  @Override
  public void seal(Content content) throws IOException {
    try {
      publish(file(content.name(), UPLOADING), content);
    } catch (NoSuchFileException _) {
      throw DamagedContentException.missing(content.name());
    }
  }

  private void publish(Path unfinished, Content content) throws IOException {
    check(unfinished, content);
    try (FileChannel channel = disk.open(unfinished)) {
      disk.sync(channel);
    }
    disk.rename(unfinished, file(content.name(), ""));
    disk.syncDirectory(unfinished.getParent());
  }

  @Override
  public void store(Content content, Source source) throws IOException {
    Path file = file(content.name(), FETCHING);
    // Read before writing: usually there is no broker to ask, or the first piece is refused.
    byte[] piece = content.size() == 0 ? new byte[0] : source.read(0);
    fetching.lock();
    try {
      try (FileChannel channel = create(file)) {
        for (long offset = 0; piece.length > 0; ) {
          disk.write(channel, ByteBuffer.wrap(piece));
          offset += piece.length;
          piece = offset < content.size() ? source.read(offset) : new byte[0];
        }
      }
      publish(file, content);
      // What came of the upload before this broker was left behind.
      disk.delete(file(content.name(), UPLOADING));
    } finally {
      try {
        disk.delete(file);
      } finally {
        fetching.unlock();
      }
    }
  }

  @Override
  public void check(Content content) throws IOException {
    try {
      check(file(content.name(), ""), content);
    } catch (NoSuchFileException _) {
      throw DamagedContentException.missing(content.name());
    }
  }

  private static void check(Path file, Content content) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      ContentDigest.of(in).check(content);
    }
  }

  @Override
  public byte[] read(Content content, long offset, int maxBytes) throws IOException {
    var piece = ByteBuffer.allocate(Math.clamp(content.size() - offset, 0, maxBytes));
    try (FileChannel channel = FileChannel.open(file(content.name(), ""))) {
      while (piece.hasRemaining()) {
        if (channel.read(piece, offset + piece.position()) >= 0) continue;
        throw new DamagedContentException(
            "Expected %d bytes in '%s', but there are %d"
                .formatted(content.size(), content.name(), channel.size()));
      }
    } catch (NoSuchFileException _) {
      throw DamagedContentException.missing(content.name());
    }
    return piece.array();
  }

  @Override
  public Map<String, Long> list() throws IOException {
    var sizes = new HashMap<String, Long>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(place.get())) {
      for (Path file : files) note(file, sizes);
    } catch (NoSuchFileException _) {
      // The first copy makes the directory.
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return sizes;
  }

  private static void note(Path file, Map<String, Long> sizes) throws IOException {
    String whole = file.getFileName().toString();
    int dot = whole.indexOf('.');
    String name = dot < 0 ? whole : whole.substring(0, dot);
    if (Content.numberOf(name) < 0) return;
    try {
      if (dot < 0) sizes.put(name, Files.size(file));
      else sizes.putIfAbsent(name, UNFINISHED);
    } catch (NoSuchFileException _) {
      // It was deleted meanwhile.
    }
  }

  @Override
  public void delete(String name) throws IOException {
    // Without a sync: what a power cut brings back is deleted again.
    disk.delete(file(name, UPLOADING));
    disk.delete(file(name, FETCHING));
    disk.delete(file(name, ""));
  }

  @Override
  public void copyInto(Path directory, Content content) throws IOException {
    Path file = file(content.name(), "");
    Path copy = directory.resolve(content.name());
    try {
      HardLinks.create(copy, file);
    } catch (UnsupportedOperationException | FileSystemException _) {
      // Not every file system has second names, and none has them for files of another.
      Files.copy(file, copy);
    }
  }

  @Override
  public void probe() throws IOException {
    Path file = place.get().resolve(PROBE);
    try (FileChannel channel = create(file)) {
      disk.write(channel, ByteBuffer.allocate(1));
      disk.sync(channel);
    }
    disk.delete(file);
  }

  @Override
  public void close() {
    try {
      place.close();
    } catch (IOException e) {
      LOG.warn("Could not delete the documents of a broker that keeps no data", e);
    }
  }
}
