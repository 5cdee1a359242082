package io.skep.partition.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.PartitionEnvironment;
import io.skep.port.out.Scheduler;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.DamagedFileException;
import io.skep.port.out.history.HistoryFeed;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackupWriterTest {
  private static final Scheduler AT_ONCE =
      new Scheduler() {
        @Override
        public Cancellable schedule(long delayMs, Runnable task) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void runBlocking(String name, Runnable task) {
          task.run();
        }
      };

  @Test
  void shouldVerifyTheSegmentsOnlyIfAHistoryFileIsDamaged() {
    assertEquals(
        List.of(1), verifiedAfter(new DamagedFileException("history/partition-1.segments/7-1")));
    assertEquals(List.of(), verifiedAfter(new DamagedFileException("sm/state.1")));
    assertEquals(List.of(), verifiedAfter(new IOException("the store is unreachable")));
  }

  /// The partitions whose segments are verified after the store has failed.
  private static List<Object> verifiedAfter(IOException failure) {
    var verified = new ArrayList<Object>();
    HistoryFeed feed =
        open(HistoryFeed.class, "verifySegments", (_, _, arguments) -> verified.add(arguments[0]));
    BackupStore store =
        open(
            BackupStore.class,
            "store",
            (_, _, _) -> {
              throw failure;
            });
    var world = new BrokerWorld(1, 1);
    PartitionEnvironment environment = world.environment(0);
    var writer =
        new BackupWriter(
            world.origin(1),
            AT_ONCE,
            environment.records(),
            feed,
            environment.log(),
            Optional.of(store),
            Set.of(),
            () -> _ -> {},
            () -> null);

    writer.take(7, 1, 1, false, null);

    assertEquals(List.of("Failed to save partition 1 to backup 7"), world.errors);
    return verified;
  }

  /// A port that has `isOpen` and one other method.
  private static <T> T open(Class<T> port, String name, InvocationHandler handler) {
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          if (method.getName().equals("isOpen")) return true;
          assertEquals(name, method.getName());
          return handler.invoke(proxy, method, arguments);
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, calls));
  }
}
