package io.skep.devtools.dev;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Renames that overwrite no file. Linux does each in one step, for which the JDK has no method.
/// Other systems, and file systems without that feature, take several steps.
final class Renames {
  private static final int CURRENT_DIRECTORY = -100;
  private static final int NO_REPLACE = 1;
  private static final int EXCHANGE = 2;
  private static final @Nullable MethodHandle RENAMEAT2 = findRenameat2();

  private Renames() {}

  /// @throws FileAlreadyExistsException if `to` exists
  static void move(Path from, Path to) throws IOException {
    if (!renameInOneStep(from, to, NO_REPLACE)) Files.move(from, to);
  }

  /// Gives each file the name of the other.
  ///
  /// @throws NoSuchFileException if `file` does not exist
  /// @throws FileAlreadyExistsException if another program has written `file` between two steps
  static void exchange(Path temporary, Path file) throws IOException {
    if (!renameInOneStep(temporary, file, EXCHANGE)) exchangeInSteps(temporary, file);
  }

  /// `file` is missing for a moment.
  static void exchangeInSteps(Path temporary, Path file) throws IOException {
    Path aside = temporary.resolveSibling(temporary.getFileName() + "-old");
    Files.move(file, aside);
    try {
      Files.move(temporary, file);
    } catch (FileAlreadyExistsException e) {
      Files.delete(aside);
      throw e;
    } catch (IOException e) {
      Files.move(aside, file);
      throw e;
    }
    Files.move(aside, temporary);
  }

  /// Returns `false` if nothing has changed. The JDK's methods then do the work, or say why not.
  private static boolean renameInOneStep(Path from, Path to, int flags) {
    if (RENAMEAT2 == null) return false;
    try (var arena = Arena.ofConfined()) {
      MemorySegment source = arena.allocateFrom(from.toString());
      MemorySegment target = arena.allocateFrom(to.toString());
      return (int)
              RENAMEAT2.invokeExact(CURRENT_DIRECTORY, source, CURRENT_DIRECTORY, target, flags)
          == 0;
    } catch (Throwable e) {
      throw new IllegalStateException("Cannot call renameat2", e);
    }
  }

  @SuppressWarnings("restricted")
  private static @Nullable MethodHandle findRenameat2() {
    if (!"Linux".equals(System.getProperty("os.name"))) return null;
    // The names are passed as UTF-8, of which ASCII is a part.
    if (!System.getProperty("sun.jnu.encoding", "").matches("UTF-8|ANSI_X3.4-1968")) return null;
    Linker linker = Linker.nativeLinker();
    var signature = FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT);
    Optional<MemorySegment> function = linker.defaultLookup().find("renameat2");
    return function.isPresent() ? linker.downcallHandle(function.get(), signature) : null;
  }
}
