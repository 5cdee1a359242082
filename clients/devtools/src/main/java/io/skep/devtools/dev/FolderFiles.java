package io.skep.devtools.dev;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.skep.api.ClientException;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.cluster.Status;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.dev.DevFolder;
import io.skep.port.in.dev.FolderException;
import io.skep.port.in.dev.FolderException.Reason;
import io.skep.port.in.dev.TestReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Reads and writes the files of the folder for the console.
final class FolderFiles implements DevFolder {
  /// The outcome of the last deployment of the folder.
  ///
  /// @param hashes of the models that were read, by name; empty if they could not be read
  /// @param skipped the names of those without an executable process
  /// @param rejection why nothing was deployed; `null` if there was no error
  record Round(Map<String, String> hashes, Set<String> skipped, @Nullable String rejection) {
    Status statusOf(String name, @Nullable String hash) {
      if (rejection != null && hashes.isEmpty()) return Status.REJECTED;
      if (hash == null || !hash.equals(hashes.get(name))) return Status.PENDING;
      if (skipped.contains(name)) return Status.SKIPPED;
      return rejection == null ? Status.DEPLOYED : Status.REJECTED;
    }
  }

  private final Path folder;
  private final FolderTests tests;
  private final AtomicInteger scenarioChangeCount = new AtomicInteger();
  private volatile Round round = new Round(Map.of(), Set.of(), null);

  FolderFiles(Path folder, ProcessReader reader) {
    this.folder = folder;
    tests = new FolderTests(folder, reader);
  }

  void report(Round outcome) {
    round = outcome;
  }

  void reportScenarioChange() {
    scenarioChangeCount.incrementAndGet();
  }

  @Override
  public Listing list() {
    Round last = round;
    var models = new ArrayList<Entry>();
    try {
      for (Path file : ModelFolder.find(folder, ModelFolder::isModel, null)) {
        String name = FolderPaths.nameOf(folder, file);
        try {
          String hash = read(name).hash();
          models.add(new Entry(name, hash, null, last.statusOf(name, hash)));
        } catch (FolderException e) {
          if (e.reason() != Reason.NOT_FOUND)
            models.add(new Entry(name, null, e.getMessage(), last.statusOf(name, null)));
        }
      }
      return new Listing(
          folder.toRealPath().toString(), models, last.rejection(), scenarioChangeCount.get());
    } catch (IOException e) {
      throw failed("list", folder.toString(), e);
    }
  }

  @Override
  public Content read(String name) {
    try {
      Content content = contentOf(FolderPaths.resolve(folder, name), name);
      if (content != null) return content;
    } catch (IOException e) {
      throw failed("read", name, e);
    }
    throw new FolderException(Reason.NOT_FOUND, "The folder has no file '%s'.".formatted(name));
  }

  /// Synchronized, so that of two saves that replace the same content, only one succeeds.
  @Override
  public synchronized String write(String name, byte[] content, @Nullable String replacedHash) {
    checkSize(name, content);
    String hash = hash(content);
    try {
      Path file = FolderPaths.resolve(folder, name);
      // Also the repeat of a save whose response was lost.
      if (replacedHash != null && hash.equals(hashOf(file, name))) return hash;
      checkUnchanged(file, name, replacedHash);
      // A rename would replace a read-only file.
      if (replacedHash != null && !Files.isWritable(file)) throw new AccessDeniedException(name);
      Path directory = Files.createDirectories(requireNonNull(file.getParent()));
      Path temporary = directory.resolve(".skep-" + UUID.randomUUID());
      try {
        fill(temporary, content, replacedHash == null ? null : file);
        // No file system can compare and rename in one step, so the two are as close as possible.
        checkUnchanged(file, name, replacedHash);
        if (replacedHash == null) create(temporary, file, name);
        else Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
      return hash;
    } catch (IOException e) {
      throw failed("write", name, e);
    }
  }

  @Override
  public TestReport test(SequencedMap<String, byte[]> drafts, BooleanSupplier isAbandoned) {
    try {
      return tests.run(drafts, isAbandoned);
    } catch (IOException e) {
      throw failed("read", folder.toString(), e);
    }
  }

  private static void create(Path temporary, Path file, String name) throws IOException {
    try {
      Files.move(temporary, file);
    } catch (FileAlreadyExistsException _) {
      throw exists(name);
    }
  }

  /// @param replaced the file whose owner and permissions it gets; `null` for the default ones
  private static void fill(Path temporary, byte[] content, @Nullable Path replaced)
      throws IOException {
    try (var channel = FileChannel.open(temporary, CREATE_NEW, WRITE)) {
      var view = Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
      if (replaced != null && view != null)
        copy(Files.readAttributes(replaced, PosixFileAttributes.class), view);
      for (var buffer = ByteBuffer.wrap(content); buffer.hasRemaining(); ) channel.write(buffer);
      channel.force(true);
    }
  }

  private static void copy(PosixFileAttributes from, PosixFileAttributeView to) throws IOException {
    PosixFileAttributes own = to.readAttributes();
    if (!own.permissions().equals(from.permissions())) to.setPermissions(from.permissions());
    try {
      if (!own.group().equals(from.group())) to.setGroup(from.group());
      if (!own.owner().equals(from.owner())) to.setOwner(from.owner());
    } catch (IOException _) {
      // Only root may give a file away. As with other editors, it then belongs to the user.
    }
  }

  private static void checkUnchanged(Path file, String name, @Nullable String expected)
      throws IOException {
    String actual = hashOf(file, name);
    if (Objects.equals(actual, expected)) return;
    if (expected == null) throw exists(name);
    throw new FolderException(
        Reason.CHANGED,
        "'%s' was not saved, because it has been %s outside the editor."
            .formatted(name, actual == null ? "deleted" : "changed"));
  }

  private static FolderException exists(String name) {
    return new FolderException(
        Reason.CHANGED, "The folder already has a file '%s'. Choose another name.".formatted(name));
  }

  private static @Nullable String hashOf(Path file, String name) throws IOException {
    Content content = contentOf(file, name);
    return content == null ? null : content.hash();
  }

  /// Returns `null` if there is no such file.
  private static @Nullable Content contentOf(Path file, String name) throws IOException {
    try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
      byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
      checkSize(name, bytes);
      return new Content(bytes, hash(bytes));
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  private static void checkSize(String name, byte[] content) {
    if (content.length > MAX_FILE_BYTES)
      throw new FolderException(
          Reason.TOO_LARGE,
          "'%s' is too large. The editor takes files of at most %d MB."
              .formatted(name, MAX_FILE_BYTES / 1_000_000));
  }

  static String hash(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JVM has SHA-256", e);
    }
  }

  private static FolderException failed(String verb, String name, IOException cause) {
    return new FolderException(
        Reason.FAILED, "Cannot %s '%s': %s".formatted(verb, name, ClientException.reason(cause)));
  }
}
