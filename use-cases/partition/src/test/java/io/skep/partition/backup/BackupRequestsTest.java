package io.skep.partition.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.protocol.BackupState;
import io.skep.domain.protocol.ManageBackups;
import io.skep.domain.protocol.ManageBackups.Wish;
import io.skep.domain.protocol.QueryResult.BackupsRead;
import io.skep.partition.log.Asker;
import io.skep.port.in.backup.Backups;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class BackupRequestsTest {
  private final List<String> calls = new ArrayList<>();

  /// Has backup 7 and no other.
  private final Backups backups =
      new Backups() {
        private final BackupReport seven = new BackupReport(7, State.COMPLETED, "", List.of());

        @Override
        public boolean isOpen() {
          return true;
        }

        @Override
        public CompletionStage<Long> lastCompletedMs() {
          throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> take(long backupId) {
          calls.add("take " + backupId);
          return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Long> takeNext() {
          return CompletableFuture.completedStage(8L);
        }

        @Override
        public CompletionStage<BackupState> state() {
          return CompletableFuture.failedStage(new BackupException(Reason.STORE_FAILED, "away"));
        }

        @Override
        public CompletionStage<List<BackupReport>> all() {
          return CompletableFuture.completedStage(List.of(seven));
        }

        @Override
        public CompletionStage<BackupReport> find(long backupId) {
          if (backupId == 7) return CompletableFuture.completedStage(seven);
          return CompletableFuture.failedStage(
              new BackupException(Reason.NOT_FOUND, "there is none"));
        }

        @Override
        public CompletionStage<BackupReport> check(long backupId) {
          calls.add("check " + backupId);
          return find(backupId);
        }

        @Override
        public CompletionStage<Void> recordErasure(ErasureRecord erasure) {
          throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> delete(long backupId) {
          calls.add("delete " + backupId);
          return CompletableFuture.completedStage(null);
        }
      };

  private BackupsRead ask(Wish wish, long backupId) {
    var asker = new Asker();
    new BackupRequests(Optional.of(() -> backups)).answer(new ManageBackups(wish, backupId), asker);
    return assertInstanceOf(BackupsRead.class, asker.response());
  }

  @Test
  void shouldListFindTakeAndDeleteBackupsForGateways() {
    assertEquals(7, ask(Wish.LIST, 0).backups().getFirst().id());
    assertEquals("COMPLETED", ask(Wish.FIND, 7).backups().getFirst().state());
    assertEquals("", ask(Wish.TAKE, 8).refusal());
    assertEquals("", ask(Wish.DELETE, 7).refusal());
    assertEquals(List.of("take 8", "delete 7"), calls);
  }

  @Test
  void shouldReturnTheReasonForARefusal() {
    BackupsRead answer = ask(Wish.FIND, 9);

    assertEquals("NOT_FOUND", answer.refusal());
    assertEquals("there is none", answer.message());
  }

  @Test
  void shouldCheckABackupOnRequest() {
    assertEquals(7, ask(Wish.CHECK, 7).backups().getFirst().id());
    assertEquals(List.of("check 7"), calls);
  }

  @Test
  void shouldReportTheChosenIdAndAFailureToReadTheState() {
    assertEquals(8, ask(Wish.TAKE_NEXT, 0).backups().getFirst().id());
    assertEquals("STORE_FAILED", ask(Wish.STATE, 0).refusal());
  }
}
