package io.skep.devtools.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.skep.devtools.ToolShell;
import io.skep.port.in.dev.DevFolder;
import io.skep.port.in.dev.FolderException;
import io.skep.port.in.dev.FolderException.Reason;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class FolderFilesTest {
  private static final String PRIVATE = "private";

  @TempDir Path parent;
  private Path folder;
  private FolderFiles files;

  @BeforeEach
  void createFolder() throws IOException {
    folder = Files.createDirectory(parent.resolve("project"));
    files = new FolderFiles(folder, ToolShell.READER);
  }

  @Test
  void shouldReplaceOnlyTheContentThatASaveNames() throws IOException {
    // given
    String opened = files.write("sub/a.bpmn", bytes("one"), null);
    Path file = Files.writeString(folder.resolve("sub/a.bpmn"), "two");

    // when
    assertRefused(Reason.CHANGED, () -> files.write("sub/a.bpmn", bytes("mine"), opened));
    assertRefused(Reason.CHANGED, () -> files.write("sub/a.bpmn", bytes("two"), null));
    assertEquals("two", Files.readString(file));
    String saved = files.write("sub/a.bpmn", bytes("mine"), files.read("sub/a.bpmn").hash());

    // then
    assertEquals(Map.of("project/sub/a.bpmn", "mine"), everything());
    Files.delete(file);
    assertRefused(Reason.CHANGED, () -> files.write("sub/a.bpmn", bytes("again"), saved));
    assertRefused(Reason.NOT_FOUND, () -> files.read("sub/a.bpmn"));
  }

  @Test
  void shouldKeepWhatAnotherProgramWritesAtTheLastMoment() throws IOException {
    // given
    Path file = folder.resolve("a.bpmn");
    String opened = FolderFiles.hash(bytes("one"));
    List<Callable<Path>> others =
        List.of(
            () -> Files.writeString(file, "theirs"),
            () ->
                Files.move(Files.writeString(folder.resolve(".new"), "theirs"), file, ATOMIC_MOVE));

    for (Callable<Path> other : others) {
      var racing = new FolderFiles(folder, ToolShell.READER, () -> assertDoesNotThrow(other::call));
      for (Executable change :
          List.<Executable>of(
              () -> racing.write("a.bpmn", bytes("mine"), opened),
              () -> racing.delete("a.bpmn", opened))) {
        Files.writeString(file, "one");

        // when
        assertRefused(Reason.CHANGED, change);

        // then
        assertEquals(Map.of("project/a.bpmn", "theirs"), everything());
      }
    }
  }

  @Test
  void shouldExchangeFilesWithoutHelpFromTheSystem() throws IOException {
    // given
    Path temporary = Files.writeString(folder.resolve(".new"), "new");
    Path file = Files.writeString(folder.resolve("a.bpmn"), "old");

    // when
    Renames.exchangeInSteps(temporary, file);

    // then
    assertEquals(Map.of("project/.new", "old", "project/a.bpmn", "new"), everything());
    Files.delete(temporary);
    assertThrows(IOException.class, () -> Renames.exchangeInSteps(temporary, file));
    assertEquals(Map.of("project/a.bpmn", "new"), everything());
  }

  @Test
  void shouldRenameAndDeleteOnlyTheContentThatIsNamed() throws IOException {
    // given
    String a = files.write("a.bpmn", bytes("a"), null);
    String b = files.write("b.bpmn", bytes("b"), null);

    // when
    assertRefused(Reason.CHANGED, () -> files.rename("a.bpmn", "b.bpmn", a));
    assertRefused(Reason.CHANGED, () -> files.rename("a.bpmn", "c.bpmn", b));
    assertRefused(Reason.CHANGED, () -> files.delete("a.bpmn", b));
    for (String name : List.of("../c.bpmn", ".c.bpmn", "target/c.bpmn", "c.dmn", "c.txt", ""))
      assertRefused(Reason.INVALID_NAME, () -> files.rename("a.bpmn", name, a));
    files.rename("a.bpmn", "sub/c.bpmn", a);
    files.delete("b.bpmn", b);

    // then
    assertEquals(Map.of("project/sub/c.bpmn", "a"), everything());
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldRenameAndDeleteNoLinkAndNothingThatCannotBeWritten() throws IOException {
    // given
    Files.createSymbolicLink(folder.resolve("link.bpmn"), Path.of("a.bpmn"));
    Map<String, String> before = layOutTraps();

    // when
    for (String name :
        List.of("link.bpmn", "out.bpmn", "../a.bpmn", "up/a.bpmn", "hidden/a.bpmn", "notes.txt")) {
      String hash = FolderFiles.hash(Files.readAllBytes(folder.resolve(name)));
      assertRefused(Reason.INVALID_NAME, () -> files.delete(name, hash));
      assertRefused(Reason.INVALID_NAME, () -> files.rename(name, "new.bpmn", hash));
    }

    // then
    assertEquals(before, everything());
  }

  @Test
  void shouldLetOneOfConcurrentSavesWin() throws Exception {
    // given
    String opened = files.write("a.bpmn", bytes("one"), null);
    var saves = new ArrayList<Callable<String>>();
    for (String text : List.of("a", "b", "c", "d"))
      saves.add(() -> files.write("a.bpmn", bytes(text), opened));

    // when
    List<String> won;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      won =
          threads.invokeAll(saves).stream()
              .filter(save -> save.state() == Future.State.SUCCESS)
              .map(Future::resultNow)
              .toList();
    }

    // then
    assertEquals(List.of(files.read("a.bpmn").hash()), won);
  }

  @Test
  void shouldLeaveAFileUntouchedIfNothingChanges() throws IOException {
    // given
    Path file = Files.writeString(folder.resolve("a.form"), "same");
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000));

    // when
    files.write("a.form", bytes("same"), files.read("a.form").hash());

    // then
    assertEquals(1_000_000, Files.getLastModifiedTime(file).toMillis());
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldKeepPermissionsAndLinks() throws IOException {
    // given
    Path file = Files.writeString(folder.resolve("a.dmn"), "one");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxrw----"));
    Path link = Files.createSymbolicLink(folder.resolve("link.dmn"), Path.of("a.dmn"));

    // when
    files.write("link.dmn", bytes("two"), files.read("link.dmn").hash());

    // then
    assertTrue(Files.isSymbolicLink(link));
    assertEquals("two", Files.readString(file));
    assertEquals("rwxrw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void shouldNotReplaceAReadOnlyFile() throws IOException {
    // given
    Path file = Files.writeString(folder.resolve("a.dmn"), "one");
    assertTrue(file.toFile().setReadOnly());
    assumeFalse(Files.isWritable(file), "root may write any file");

    // when
    assertRefused(
        Reason.FAILED, () -> files.write("a.dmn", bytes("two"), files.read("a.dmn").hash()));

    // then
    assertEquals("one", Files.readString(file));
  }

  @Test
  void shouldLimitTheSizeOfFiles() throws IOException {
    // given
    byte[] tooLarge = new byte[DevFolder.MAX_FILE_BYTES + 1];
    Files.write(folder.resolve("large.bpmn"), tooLarge);

    // when
    DevFolder.Entry listed = files.list().models().getFirst();

    // then
    assertNull(listed.hash());
    assertTrue(listed.problem().contains("at most 3 MB"), listed::problem);
    assertRefused(Reason.TOO_LARGE, () -> files.read("large.bpmn"));
    assertRefused(Reason.TOO_LARGE, () -> files.write("new.bpmn", tooLarge, null));
  }

  @Test
  void shouldReportADeploymentOnlyForTheContentThatItRead() {
    // given
    String a = files.write("a.bpmn", bytes("a"), null);
    String b = files.write("b.bpmn", bytes("b"), null);
    String c = files.write("c.bpmn", bytes("c"), null);
    var hashes = Map.of("a.bpmn", a, "b.bpmn", b, "c.bpmn", c);

    // when
    files.report(new FolderFiles.Round(hashes, Set.of("b.bpmn"), null));
    files.write("c.bpmn", bytes("changed"), c);

    // then
    assertEquals("[DEPLOYED, SKIPPED, PENDING]", statuses());
    files.report(new FolderFiles.Round(hashes, Set.of("b.bpmn"), "an error"));
    assertEquals("[REJECTED, SKIPPED, PENDING]", statuses());
  }

  /// Names are random sequences of parts that exist, lead elsewhere, or are malformed. `-Dseed=N`
  /// repeats a run.
  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldReachOnlyModelsAndScenariosInsideTheFolder() throws IOException {
    // given
    Map<String, String> before = layOutTraps();
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    int reads = 0;

    // when
    for (int i = 0; i < 3_000; i++) {
      String name = randomName(random);
      String message = "'%s', repeat with -Dseed=%d".formatted(name, seed);
      String hash = null;
      try {
        DevFolder.Content content = files.read(name);
        assertFalse(new String(content.bytes(), UTF_8).equals(PRIVATE), message);
        hash = content.hash();
        reads++;
      } catch (FolderException e) {
        if (random.nextBoolean()) hash = FolderFiles.hash(bytes(PRIVATE));
      }
      try {
        files.write(name, bytes("written"), hash);
        assertEquals("written", new String(files.read(name).bytes(), UTF_8), message);
      } catch (FolderException e) {
        assertFalse(e.reason() == Reason.NOT_FOUND, message);
      }
    }

    // then
    assertTrue(reads > 20, "seed " + seed);
    Map<String, String> after = everything();
    before.forEach(
        (name, content) -> {
          if (!content.equals("public"))
            assertEquals(content, after.remove(name), name + ", seed " + seed);
        });
    for (String name : after.keySet())
      assertTrue(
          name.matches(
                  "project/((?!\\.|target/|node_modules/)[^/]+/)*[^./][^/]*\\.(bpmn|test\\.yaml)")
              && !name.startsWith("project/build/"),
          name + ", seed " + seed);
  }

  private String randomName(SplittableRandom random) {
    List<String> folders =
        List.of(
            "sub",
            "sub",
            "inside",
            "new",
            "..",
            ".",
            "",
            "up",
            "outside",
            "project-other",
            ".git",
            "hidden",
            "target",
            "node_modules",
            "build",
            "dangling",
            "loop",
            "%2e%2e",
            "..\\..",
            "a.bpmn",
            parent.toString());
    List<String> names =
        List.of(
            "a.bpmn",
            "a.bpmn",
            "b.bpmn",
            "a.test.yaml",
            ".a.bpmn",
            "notes.txt",
            "out.bpmn",
            "notes.bpmn",
            "dangling.bpmn",
            "socket.bpmn",
            "folder.bpmn",
            "a.bpmn/",
            "notes.txt\0.bpmn",
            "..",
            "");
    var name = new StringJoiner("/");
    for (int depth = random.nextInt(4); depth > 0; depth--)
      name.add(folders.get(random.nextInt(folders.size())));
    return name.add(names.get(random.nextInt(names.size()))).toString();
  }

  private Map<String, String> layOutTraps() throws IOException {
    for (String name :
        List.of(
            "a.bpmn",
            "project-other/a.bpmn",
            "project/notes.txt",
            "project/.a.bpmn",
            "project/.git/a.bpmn",
            "project/target/a.bpmn",
            "project/sub/node_modules/a.bpmn",
            "project/build/a.bpmn",
            "project/build.gradle")) create(name, PRIVATE);
    for (String name : List.of("project/a.bpmn", "project/sub/a.bpmn", "project/a.test.yaml"))
      create(name, "public");
    Files.createDirectory(folder.resolve("folder.bpmn"));
    var links =
        Map.of(
            "up",
            "..",
            "outside",
            "../project-other",
            "inside",
            "sub",
            "hidden",
            ".git",
            "dangling",
            "../missing",
            "loop",
            "loop",
            "out.bpmn",
            "../a.bpmn",
            "notes.bpmn",
            "notes.txt",
            "dangling.bpmn",
            "../missing.bpmn");
    for (var link : links.entrySet())
      Files.createSymbolicLink(folder.resolve(link.getKey()), Path.of(link.getValue()));
    try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      socket.bind(UnixDomainSocketAddress.of(folder.resolve("socket.bpmn")));
    }
    return everything();
  }

  private void create(String name, String content) throws IOException {
    Files.createDirectories(parent.resolve(name).getParent());
    Files.writeString(parent.resolve(name), content);
  }

  /// The contents of all files in and beside the folder.
  private Map<String, String> everything() throws IOException {
    var contents = new TreeMap<String, String>();
    try (var paths = Files.walk(parent)) {
      for (Path path :
          paths.filter(one -> !Files.isDirectory(one, LinkOption.NOFOLLOW_LINKS)).toList())
        contents.put(
            FolderPaths.nameOf(parent, path),
            Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                ? Files.readString(path)
                : "special");
    }
    return contents;
  }

  private String statuses() {
    return files.list().models().stream().map(DevFolder.Entry::status).toList().toString();
  }

  private static void assertRefused(Reason reason, Executable call) {
    assertEquals(reason, assertThrows(FolderException.class, call).reason());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
