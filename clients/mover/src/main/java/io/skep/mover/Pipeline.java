package io.skep.mover;

import io.skep.api.ClientException;
import io.skep.mover.source.Candidate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Works on batches of instances in several threads, and hands them over in their order. What is in
/// memory is bounded by the number of batches and their size.
///
/// @param batchSize the most instances in a batch
/// @param atOnce the most batches under way
record Pipeline(int batchSize, int atOnce) {
  /// Of all batches together; a larger instance is alone.
  private static final long MAX_HELD_BYTES = 2 << 20;

  private record Batch(Future<List<Passage>> result, long heldBytes) {}

  /// After a failure no batch is begun, and those under way are finished and handed over.
  ///
  /// @param done is called by this thread
  void run(Iterator<Candidate> all, UnaryOperator<List<Passage>> work, Consumer<Passage> done) {
    var underWay = new ArrayDeque<Batch>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      while (all.hasNext()) {
        var batch = new ArrayList<Passage>();
        long bytes = 0;
        while (batch.size() < batchSize && bytes < MAX_HELD_BYTES / atOnce && all.hasNext()) {
          batch.add(new Passage(all.next()));
          bytes += batch.getLast().candidate.heldBytes();
        }
        while (underWay.size() >= atOnce || isFull(underWay, bytes))
          await(underWay.remove()).forEach(done);
        underWay.add(new Batch(threads.submit(() -> work.apply(batch)), bytes));
      }
      while (!underWay.isEmpty()) await(underWay.remove()).forEach(done);
    } finally {
      for (Batch batch : underWay)
        if (batch.result.state() == Future.State.SUCCESS) batch.result.resultNow().forEach(done);
    }
  }

  private static boolean isFull(ArrayDeque<Batch> underWay, long moreBytes) {
    long held = underWay.stream().mapToLong(Batch::heldBytes).sum();
    return !underWay.isEmpty() && held + moreBytes > MAX_HELD_BYTES;
  }

  private static List<Passage> await(Batch batch) {
    try {
      return batch.result.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException.Unavailable("Interrupted", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) throw error;
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
