package io.skep.adapter.access;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.encoding.SavedText;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The users in a file, by name. What is changed there counts a second later; a file that cannot be
/// read leaves things as they were.
final class UserFile {
  private static final Logger LOG = LoggerFactory.getLogger(UserFile.class);
  private static final long LOOK_NANOS = 1_000_000_000L;

  private final Path file;
  private volatile Map<String, User> users;
  private volatile Runnable listener = () -> {};
  private FileTime changed;
  private String problem = "";
  private volatile long lookedAtNanos = System.nanoTime();

  /// @throws IllegalArgumentException if it cannot be read; the message names file and line
  UserFile(Path file) {
    this.file = file;
    try {
      changed = Files.getLastModifiedTime(file);
      users = read();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "Expected users in '%s', which skep.access.users names, but: %s".formatted(file, e), e);
    }
  }

  /// Looks at the file twice a second for as long as this object is in use, so that [#lastSeen] is
  /// never far behind.
  ///
  /// @param listener runs when the users have changed; must not wait
  void watch(Runnable listener) {
    this.listener = listener;
    lookLater(new WeakReference<>(this));
  }

  private static void lookLater(WeakReference<UserFile> reference) {
    CompletableFuture.delayedExecutor(
            LOOK_NANOS / 2, TimeUnit.NANOSECONDS, Thread::startVirtualThread)
        .execute(
            () -> {
              UserFile watched = reference.get();
              if (watched == null) return;
              watched.look();
              lookLater(reference);
            });
  }

  /// `null` if there is no such user.
  synchronized @Nullable User find(String name) {
    if (System.nanoTime() - lookedAtNanos > LOOK_NANOS) look();
    return users.get(name);
  }

  /// Whether the file was looked at so lately that [#lastSeen] is as good as [#find].
  boolean isFresh() {
    return System.nanoTime() - lookedAtNanos <= LOOK_NANOS;
  }

  /// As [#find], without waiting for the file.
  @Nullable User lastSeen(String name) {
    return users.get(name);
  }

  /// In the order of the file.
  synchronized List<Caller> all() {
    if (System.nanoTime() - lookedAtNanos > LOOK_NANOS) look();
    return users.values().stream().map(User::caller).toList();
  }

  private synchronized void look() {
    try {
      FileTime now = Files.getLastModifiedTime(file);
      if (now.equals(changed)) {
        problem = "";
        return;
      }
      // Only a successful read counts, because an error may be temporary.
      users = read();
      changed = now;
      problem = "";
      LOG.info("There are {} users in '{}'", users.size(), file);
      Thread.startVirtualThread(listener);
    } catch (IOException | IllegalArgumentException e) {
      if (!problem.equals(e.toString()))
        LOG.error("Keeping the previous users: {}", e.getMessage());
      problem = e.toString();
    } finally {
      lookedAtNanos = System.nanoTime();
    }
  }

  private String text() throws IOException {
    try {
      return SavedText.decodeDocument(Files.readAllBytes(file));
    } catch (SavedText.Undecodable e) {
      throw new IllegalArgumentException(
          "Expected %s in line %d of '%s', but it has another encoding, such as Latin-1. Save the file as UTF-8"
              .formatted(e.charset(), e.line(), file),
          e);
    }
  }

  private Map<String, User> read() throws IOException {
    var read = new LinkedHashMap<String, User>();
    int number = 0;
    // Files that were joined have byte order marks in the middle.
    for (String line : text().replace("\uFEFF", "").lines().toList()) {
      number++;
      if (line.isBlank() || line.startsWith("#")) continue;
      try {
        User user = User.parse(line);
        read.put(user.caller().name(), user);
      } catch (IllegalArgumentException e) {
        // Do not quote the line: its content must not appear in a log.
        throw new IllegalArgumentException(
            "%s, in line %d of '%s'".formatted(e.getMessage(), number, file), e);
      }
    }
    return read;
  }
}
