package io.skep.state.delta;

import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.state.KeptState;
import io.skep.state.Manifest;
import io.skep.state.StateArchive;
import io.skep.state.StateDirectory;
import io.skep.state.StateFile;
import io.skep.state.delta.DeltaProtocol.Offer;
import io.skep.state.delta.Inventory.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// The leader's side of the [DeltaProtocol], for one snapshot and one follower.
public final class DeltaSender {
  /// A range costs 25 bytes, and 16 more for each of its records if one of them differs.
  private static final int RANGE_RECORDS = 32;

  private static final int LISTED_RANGE_BYTES = 8 + 1 + RANGE_RECORDS * (8 + 8);
  private static final SecureRandom IDS = new SecureRandom();

  private final long id = IDS.nextLong();
  private final DeltaLink link;
  private final int pieceBytes;
  private DeltaLink.Response outstanding = () -> new byte[0];
  private ByteBuffer piece;
  private long count;
  private long sum;

  /// @param pieceBytes the largest content of a request, 1,024 or more
  public DeltaSender(DeltaLink link, int pieceBytes) {
    this.link = link;
    this.pieceBytes = pieceBytes;
    piece = request(DeltaProtocol.RECORDS, pieceBytes);
  }

  /// Sends the records that the follower lacks. Returns when the follower needs only the snapshot's
  /// manifest. Interrupt the thread to cancel.
  ///
  /// @param erasedIndex of the last erasure, at least as of the snapshot; -1 if there was none
  /// @throws IOException see [DeltaLink]
  public void send(StateDirectory directory, Manifest snapshot, long erasedIndex)
      throws IOException {
    call(Offer.of(snapshot, erasedIndex).encode(request(DeltaProtocol.BEGIN, Offer.BYTES)));
    post(request(DeltaProtocol.SCAN, 0));
    Path manifest = snapshot.name().in(directory.directory());
    try (var state = KeptState.open(manifest, directory.group(), "");
        var inventory = new Inventory(directory.temporary(), new Fingerprints(id))) {
      for (StateFile file : state.files().files())
        inventory.add(file, Thread.currentThread()::isInterrupted);
      Inventory.Cursor records = inventory.cursor();
      for (var ranges = nextRanges(records); !ranges.isEmpty(); ranges = nextRanges(records))
        sendRecords(lacking(ranges, differing(ranges)), state.files());
    } catch (ArchiveException e) {
      throw new IOException(e.getMessage(), e);
    }
    call(request(DeltaProtocol.FINISH, 8 + 8).putLong(count).putLong(sum));
  }

  /// Reads as many ranges as one request can list.
  private List<List<Entry>> nextRanges(Inventory.Cursor records) throws IOException {
    var ranges = new ArrayList<List<Entry>>();
    for (int i = 0; i < pieceBytes / LISTED_RANGE_BYTES * RANGE_RECORDS; i++) {
      Entry entry = records.nextUpTo(Long.MAX_VALUE);
      if (entry == null) break;
      if (i % RANGE_RECORDS == 0) ranges.add(new ArrayList<>(RANGE_RECORDS));
      ranges.getLast().add(entry);
      count++;
      sum += entry.fingerprint();
    }
    return ranges;
  }

  private BitSet differing(List<List<Entry>> ranges) throws IOException {
    ByteBuffer out = request(DeltaProtocol.COMPARE, ranges.size() * (8 + 8));
    for (List<Entry> range : ranges)
      out.putLong(range.getLast().key())
          .putLong(range.stream().mapToLong(Entry::fingerprint).sum());
    return BitSet.valueOf(call(out));
  }

  private List<Entry> lacking(List<List<Entry>> ranges, BitSet differing) throws IOException {
    ByteBuffer out = request(DeltaProtocol.LIST, ranges.size() * LISTED_RANGE_BYTES);
    var listed = new ArrayList<Entry>();
    for (int i = 0; i < ranges.size(); i++) {
      List<Entry> entries = differing.get(i) ? ranges.get(i) : List.of();
      out.putLong(ranges.get(i).getLast().key()).put((byte) entries.size());
      for (Entry entry : entries) out.putLong(entry.key()).putLong(entry.fingerprint());
      listed.addAll(entries);
    }
    return BitSet.valueOf(call(out)).stream().mapToObj(listed::get).toList();
  }

  private void sendRecords(List<Entry> entries, StateArchive files) throws IOException {
    for (Entry entry : entries) {
      byte[] bytes = files.read(entry.place());
      if (piece.remaining() < Integer.BYTES) sendPiece();
      piece.putInt(bytes.length);
      for (int at = 0; at < bytes.length; ) {
        if (!piece.hasRemaining()) sendPiece();
        int length = Math.min(bytes.length - at, piece.remaining());
        piece.put(bytes, at, length);
        at += length;
      }
    }
    if (!entries.isEmpty()) sendPiece();
  }

  private void sendPiece() throws IOException {
    post(piece);
    piece = request(DeltaProtocol.RECORDS, pieceBytes);
  }

  private ByteBuffer request(byte type, int contentBytes) {
    return DeltaProtocol.request(type, id, contentBytes);
  }

  /// Does not wait for the response, so that both sides work at the same time.
  private void post(ByteBuffer request) throws IOException {
    outstanding.await();
    outstanding = link.send(request.flip());
  }

  private byte[] call(ByteBuffer request) throws IOException {
    post(request);
    return outstanding.await();
  }
}
