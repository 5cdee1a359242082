package io.skep.http;

import io.netty.channel.Channel;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// The body of a request, passed from the connection's event loop to a thread that reads it. The
/// connection is not read while that thread is behind.
final class StreamedBody extends InputStream {
  /// With more than this unread the client has to wait.
  private static final int MOST_UNREAD_BYTES = 128 * 1024;

  private final Channel channel;
  private final ReadDeadline deadline;
  private final Queue<byte[]> pieces = new ArrayDeque<>();

  /// How much of the first piece was read.
  private int at;

  private long unread;
  private long forgotten;
  private boolean isPaused;
  private boolean isEnded;

  /// Why the rest does not come; `null` unless it is cut off.
  private @Nullable Problem cut;

  /// The answer that waits for the end of the body; `null` if there is none.
  private @Nullable Runnable answer;

  StreamedBody(Channel channel, ReadDeadline deadline) {
    this.deadline = deadline;
    this.channel = channel;
  }

  /// Adds a chunk of the body. Called on the event loop.
  ///
  /// @return false if too many bytes have arrived that will never be read
  synchronized boolean add(byte[] piece) {
    if (answer != null) {
      forgotten += piece.length;
      return forgotten <= Exchange.MOST_DROPPED_BYTES;
    }
    if (piece.length == 0) return true;
    pieces.add(piece);
    unread += piece.length;
    notifyAll();
    if (unread > MOST_UNREAD_BYTES) {
      isPaused = true;
      channel.config().setAutoRead(false);
    }
    return true;
  }

  /// Nothing more comes. On the event loop.
  ///
  /// @param cut why the body is not whole; `null` if it is
  void end(@Nullable Problem cut) {
    Runnable waiting;
    synchronized (this) {
      if (isEnded) return;
      isEnded = true;
      this.cut = cut;
      waiting = answer;
      notifyAll();
      // Or a client that goes would not be noticed.
      resume();
    }
    if (waiting != null) waiting.run();
  }

  synchronized boolean isPaused() {
    return isPaused;
  }

  /// Forgets the rest of the body, and then answers: many clients read no answer before they have
  /// sent all, and lose it if the connection is closed meanwhile.
  void finish(Runnable answering) {
    synchronized (this) {
      pieces.clear();
      unread = 0;
      if (!isEnded) {
        if (answer == null) answer = answering;
        resume();
        return;
      }
    }
    answering.run();
  }

  private void resume() {
    if (!isPaused) return;
    isPaused = false;
    // There, so that it cannot overtake the next pause.
    channel.eventLoop().execute(this::readOn);
  }

  private synchronized void readOn() {
    if (isPaused) return;
    deadline.resumed();
    channel.config().setAutoRead(true);
  }

  /// {@inheritDoc}
  ///
  /// @throws Problem if the body was cut off
  @Override
  public synchronized int read(byte[] to, int offset, int length) throws InterruptedIOException {
    Objects.checkFromIndexSize(offset, length, to.length);
    if (length == 0) return 0;
    try {
      while (pieces.isEmpty() && !isEnded) wait();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a request was read");
    }
    if (cut != null) throw cut;
    byte[] piece = pieces.peek();
    if (piece == null) return -1;
    int count = Math.min(length, piece.length - at);
    System.arraycopy(piece, at, to, offset, count);
    at += count;
    if (at == piece.length) {
      pieces.remove();
      at = 0;
    }
    unread -= count;
    if (unread <= MOST_UNREAD_BYTES / 2) resume();
    return count;
  }

  @Override
  public int read() throws InterruptedIOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  /// The client of this request, whose answer waits for the end of the body.
  Client before(Client client) {
    return new Client() {
      @Override
      public void answer(Response response) {
        finish(() -> client.answer(response));
      }

      @Override
      public void fail(RuntimeException failure) {
        finish(() -> client.fail(failure));
      }

      @Override
      public ResponseStream stream(String contentType) {
        throw new IllegalStateException("Expected an upload to have one answer, but it streams");
      }

      @Override
      public void onGone(Runnable action) {
        client.onGone(action);
      }

      @Override
      public void onStop(Runnable action) {
        client.onStop(action);
      }
    };
  }
}
