package io.skep.gateway.access;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.InitializeDirectory;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.out.PasswordHasher;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/// Sends the initial identity data from the configuration to partition 1, with passwords hashed.
final class DirectoryInitializer {
  private final CopySettings settings;
  private final CommandGateway commands;
  private final PasswordHasher hasher;

  /// Password hashes by username, kept across attempts because each takes some tenths of a second.
  private final Map<String, String> hashes = new ConcurrentHashMap<>();

  @Inject
  DirectoryInitializer(CopySettings settings, CommandGateway commands, PasswordHasher hasher) {
    this.settings = settings;
    this.commands = commands;
    this.hasher = hasher;
  }

  /// Makes one attempt asynchronously, and calls the listener once.
  ///
  /// @param known the current directory; its users' hashes are reused, so a restart hashes nothing
  void send(Directory known, Reply.Listener listener) {
    // Hash one password at a time, so that the hasher has capacity for callers meanwhile.
    CompletionStage<?> hashed = CompletableFuture.completedFuture(null);
    for (var password : settings.passwords().entrySet()) {
      String name = password.getKey();
      Identity.User present = known.user(name);
      if (present != null) hashes.put(name, present.passwordHash());
      else if (!hashes.containsKey(name))
        hashed =
            hashed
                .thenCompose(_ -> hasher.hash(password.getValue()))
                .thenAccept(hash -> hashes.put(name, hash));
    }
    var _ =
        hashed.whenComplete(
            (_, failure) -> {
              if (failure == null) commands.send(new InitializeDirectory(content()), 0, listener);
              else
                listener.onReply(new Reply.Refused(Reply.Reason.INTERNAL, failure.toString(), -1));
            });
  }

  private DirectoryContent content() {
    DirectoryContent initial = settings.initial();
    List<Identity> identities =
        initial.identities().stream()
            .map(
                each ->
                    each instanceof Identity.User user
                        ? user.withPasswordHash(hashes.getOrDefault(user.id(), ""))
                        : each)
            .toList();
    return new DirectoryContent(identities, initial.members(), initial.authorizations());
  }
}
