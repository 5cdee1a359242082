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
  private final Runnable beforeRename;
  private final AtomicInteger scenarioChangeCount = new AtomicInteger();
  private volatile Round round = new Round(Map.of(), Set.of(), null);

  FolderFiles(Path folder, ProcessReader reader) {
    this(folder, reader, () -> {});
  }

  /// @param beforeRename runs between the check of a file and its change, so that a test can be the
  ///   other program
  FolderFiles(Path folder, ProcessReader reader, Runnable beforeRename) {
    this.folder = folder;
    this.beforeRename = beforeRename;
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
  public Templates templates(@Nullable String knownRevision) {
    try {
      return FolderTemplates.read(folder, knownRevision);
    } catch (IOException e) {
      throw failed("list", folder.toString(), e);
    }
  }

  @Override
  public synchronized Content read(String name) {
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
      checkChangeable(file, name, replacedHash, "saved");
      Files.createDirectories(requireNonNull(file.getParent()));
      Path temporary = temporaryBeside(file);
      try {
        fill(temporary, content, replacedHash == null ? null : file);
        beforeRename.run();
        if (replacedHash == null) create(temporary, file, name);
        else replace(temporary, hash, file, replacedHash, name);
      } finally {
        Files.deleteIfExists(temporary);
      }
      return hash;
    } catch (IOException e) {
      throw failed("write", name, e);
    }
  }

  @Override
  public synchronized void rename(String name, String newName, String hash) {
    try {
      Path file = FolderPaths.resolveUnlinked(folder, name);
      Path target = FolderPaths.resolveUnlinked(folder, newName);
      FolderPaths.checkSameKind(name, newName);
      checkChangeable(file, name, hash, "renamed");
      Files.createDirectories(requireNonNull(target.getParent()));
      beforeRename.run();
      create(file, target, newName);
    } catch (IOException e) {
      throw failed("rename", name, e);
    }
  }

  @Override
  public synchronized void delete(String name, String hash) {
    try {
      Path file = FolderPaths.resolveUnlinked(folder, name);
      checkChangeable(file, name, hash, "deleted");
      Path removed = temporaryBeside(file);
      beforeRename.run();
      Renames.move(file, removed);
      if (hash.equals(hashOrProblem(removed))) {
        Files.delete(removed);
        return;
      }
      try {
        Renames.move(removed, file);
      } catch (FileAlreadyExistsException _) {
        // The other program has written an even newer content.
        Files.delete(removed);
      }
      throw changed(name, "deleted", "changed");
    } catch (IOException e) {
      throw failed("delete", name, e);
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

  private static Path temporaryBeside(Path file) {
    return file.resolveSibling(".skep-" + UUID.randomUUID());
  }

  /// No file system can compare and rename in one step. So this exchanges the files, compares what
  /// it has taken out, and puts that back if another program has written it.
  private static void replace(
      Path temporary, String hash, Path file, String replacedHash, String name) throws IOException {
    try {
      Renames.exchange(temporary, file);
      String taken = hashOrProblem(temporary);
      if (taken.equals(replacedHash)) return;
      // The other program may write again meanwhile, and its last content has to stay.
      for (String placed = hash; ; ) {
        Renames.exchange(temporary, file);
        String found = hashOrProblem(temporary);
        if (found.equals(placed)) throw changed(name, "saved", "changed");
        placed = taken;
        taken = found;
      }
    } catch (NoSuchFileException _) {
      throw changed(name, "saved", "deleted");
    } catch (FileAlreadyExistsException _) {
      throw changed(name, "saved", "changed");
    }
  }

  /// Does not throw, because a file that was taken out has to be put back even if it is unreadable.
  private static String hashOrProblem(Path file) {
    try {
      return String.valueOf(hashOf(file, ""));
    } catch (IOException | FolderException _) {
      return "unreadable";
    }
  }

  private static void create(Path from, Path file, String name) throws IOException {
    try {
      Renames.move(from, file);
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

  private static void checkChangeable(
      Path file, String name, @Nullable String expected, String action) throws IOException {
    String actual = hashOf(file, name);
    if (expected == null && actual != null) throw exists(name);
    if (!Objects.equals(actual, expected))
      throw changed(name, action, actual == null ? "deleted" : "changed");
    // A rename would ignore that the file is read-only.
    if (actual != null && !Files.isWritable(file)) throw new AccessDeniedException(name);
  }

  private static FolderException changed(String name, String action, String cause) {
    return new FolderException(
        Reason.CHANGED,
        "'%s' was not %s, because it has been %s outside the editor."
            .formatted(name, action, cause));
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
