package io.skep.state.delta;

import io.skep.disk.Directories;
import io.skep.state.Manifest;
import io.skep.state.StateDirectory;
import io.skep.state.delta.DeltaProtocol.Offer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// One [DeltaProtocol] transfer on a follower. Owns the files that are open during the transfer.
final class IncomingDelta implements AutoCloseable {
  /// If the follower has less than this share of the leader's bytes, a delta saves little, and
  /// whole files are faster to send than records.
  private static final int MIN_BASE_PERCENT = 10;

  private final StateDirectory directory;
  private final long id;
  private final Offer offer;
  private final DeltaBase base;
  private final DeltaFiles files;
  private @Nullable Inventory inventory;
  private @Nullable DeltaReceiver receiver;

  /// @throws IOException if the leader should send all files
  IncomingDelta(StateDirectory directory, Leftovers leftovers, long id, Offer offer)
      throws IOException {
    this.directory = directory;
    this.id = id;
    this.offer = offer;
    base = DeltaBase.open(directory, leftovers.keepLargest());
    try {
      if (base.bytes() < offer.bytes() / 100 * MIN_BASE_PERCENT)
        throw new IOException("it has only %d bytes of state".formatted(base.bytes()));
      files = new DeltaFiles(directory, base, offer, leftovers.links(), leftovers.output());
    } catch (IOException | RuntimeException e) {
      base.close();
      throw e;
    }
  }

  long id() {
    return id;
  }

  /// @param in the content of a request
  /// @throws IOException if the transfer cannot continue
  byte[] answer(byte type, ByteBuffer in, BooleanSupplier cancelled) throws IOException {
    if (receiver != null) return receiver.answer(type, in, cancelled);
    if (type != DeltaProtocol.SCAN)
      throw new IOException("request type %d is out of order".formatted(type));
    var fingerprints = new Fingerprints(id);
    inventory = new Inventory(directory.temporary(), fingerprints);
    base.addTo(inventory, cancelled);
    receiver = new DeltaReceiver(inventory, fingerprints, files, offer.bytes());
    return new byte[0];
  }

  /// If Ratis has received the manifest that this transfer was finished for, replaces that manifest
  /// with this replica's files and a manifest of them.
  void complete() throws IOException {
    if (receiver == null || !receiver.isFinished()) return;
    for (Path target : Leftovers.directoriesIn(directory.temporary())) {
      Manifest leaders = offeredIn(target);
      if (leaders == null) continue;
      Directories.deleteAll(target);
      Files.createDirectory(target);
      List<Path> verified = files.moveTo(target, leaders);
      directory.trust(verified);
      return;
    }
  }

  private @Nullable Manifest offeredIn(Path received) {
    try {
      Manifest manifest = Manifest.read(offer.name().in(received), directory.group());
      return offer.isOf(manifest) ? manifest : null;
    } catch (IOException _) {
      // It is missing, or StateDirectory.receive reports the damage.
      return null;
    }
  }

  /// Leaves the written files on disk.
  @Override
  public void close() throws IOException {
    try (base;
        files) {
      if (inventory != null) inventory.close();
    }
  }
}
