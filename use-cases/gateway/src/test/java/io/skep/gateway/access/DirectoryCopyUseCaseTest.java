package io.skep.gateway.access;

import static io.skep.gateway.access.DirectoryCopyUseCase.OUTAGE_MS;
import static io.skep.gateway.access.DirectoryCopyUseCase.PAUSE_MS;
import static io.skep.gateway.access.DirectoryCopyUseCase.TROUBLE_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.directory.DirectoryCommand.InitializeDirectory;
import io.skep.domain.engine.admin.directory.DirectoryFeed;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.DirectoryUpdated;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PasswordHasher;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DirectoryCopyUseCaseTest implements CommandGateway, Scheduler, OperatorLog {
  private static final CopySettings WITH_ADA =
      new CopySettings(true, true, users("ada", ""), Map.of("ada", "secret"));
  private static final Reply AWAY = new Reply.Refused(Reply.Reason.UNREACHABLE, "no leader", -1);

  private final SimulatedTime time = new SimulatedTime();
  private final List<String> warnings = new ArrayList<>();
  private final List<Runnable> heldBack = new ArrayList<>();
  private Directory latest = Directory.INITIAL;
  private Reply failure;
  private Rejection rejection;
  private boolean holdsBack;
  private boolean isDiskFull;
  private int requests;
  private int hashes;
  private int changes;

  @Test
  void shouldSendNoRequestsIfAuthenticationIsOff() {
    DirectoryCopy copy = started(CopySettings.NONE);
    time.pass(10_000);

    assertTrue(copy.refresh().toCompletableFuture().isDone());
    assertEquals(0, requests);
  }

  @Test
  void shouldFollowAChangeAndReportItOnce() {
    DirectoryCopy copy = started(CopySettings.OPTIONAL);
    assertFalse(copy.isNeeded());

    change(users("bob", "hash"));
    time.pass(PAUSE_MS);

    assertNotNull(copy.current().user("bob"));
    assertTrue(copy.isNeeded());
    time.pass(10_000);
    assertEquals(2, changes);
  }

  @Test
  void shouldAwaitTheFirstCopyUntilThePartitionAnswers() {
    assertFalse(started(CopySettings.NONE).awaitsFirstCopy());
    failure = AWAY;
    DirectoryCopy copy = started(CopySettings.OPTIONAL);
    time.pass(10_000);
    assertTrue(copy.awaitsFirstCopy());

    failure = null;
    time.pass(PAUSE_MS);

    assertFalse(copy.awaitsFirstCopy());
  }

  @Test
  void shouldNotServeARefreshByAnAnswerFromBeforeIt() {
    // given
    DirectoryCopy copy = started(CopySettings.OPTIONAL);
    holdsBack = true;
    time.pass(PAUSE_MS);

    // when
    change(users("bob", "hash"));
    CompletableFuture<Void> refreshed = copy.refresh().toCompletableFuture();
    assertEquals(1, heldBack.size());
    holdsBack = false;
    heldBack.removeFirst().run();

    // then
    assertFalse(refreshed.isDone());
    time.pass(0);
    assertTrue(refreshed.isDone());
    assertNotNull(copy.current().user("bob"));
  }

  @Test
  void shouldBeReadyOnlyWithTheInitialEntriesAndHashEachPasswordOnce() {
    failure = AWAY;
    DirectoryCopy copy = started(WITH_ADA);
    assertNull(copy.current());
    assertFalse(copy.readiness().isEmpty());

    failure = null;
    time.pass(PAUSE_MS);

    assertEquals("hash of secret", copy.current().user("ada").passwordHash());
    assertEquals(List.of(), copy.readiness());
    started(WITH_ADA);
    assertEquals(1, hashes);
  }

  @Test
  void shouldLetFormerUsersInAfterARestartWhileNoCommandIsTaken() {
    change(users("ada", "hash"));
    isDiskFull = true;

    DirectoryCopy copy = started(WITH_ADA);

    assertNotNull(copy.current().user("ada"));
    assertEquals(List.of(), copy.readiness());
  }

  @Test
  void shouldContinueWithoutRejectedInitialEntries() {
    rejection = new Rejection(Rejection.Reason.NOT_FOUND, "no mapping rule 'x'");

    DirectoryCopy copy = started(WITH_ADA);

    assertNotNull(copy.current());
    assertTrue(copy.health().getFirst().detail().endsWith("no mapping rule 'x'"));
    assertEquals(1, warnings.size());
  }

  @Test
  void shouldKeepTheLastCopyForAnHourAndRecover() {
    DirectoryCopy copy = started(WITH_ADA);

    failure = AWAY;
    time.pass(TROUBLE_MS - 1_000);
    assertEquals(List.of(), copy.health());
    time.pass(OUTAGE_MS - TROUBLE_MS);
    assertNotNull(copy.current());
    assertFalse(copy.health().getFirst().isUp());
    assertEquals(1, warnings.size());
    time.pass(2_000);
    assertNull(copy.current());
    assertTrue(copy.outageMs() >= OUTAGE_MS);

    failure = null;
    time.pass(PAUSE_MS);
    assertNotNull(copy.current().user("ada"));
    assertEquals(List.of(), copy.health());
    assertEquals(3, changes);
  }

  @Test
  void shouldIgnoreAnOutageOfAnUnusedDirectory() {
    failure = AWAY;
    DirectoryCopy copy = started(CopySettings.OPTIONAL);
    time.pass(2 * TROUBLE_MS);

    assertEquals(List.of(), copy.health());
    assertEquals(0, copy.outageMs());
    assertEquals(List.of(), warnings);
  }

  @Test
  void shouldUseNeitherAnOutdatedNorAPartialCopyWhileItLoads() {
    // given
    change(users("bob", "hash"));
    DirectoryCopy copy = started(CopySettings.OPTIONAL);
    change(megabytes(2));
    holdsBack = true;
    time.pass(PAUSE_MS);
    heldBack.removeFirst().run();
    assertNotNull(copy.current().user("bob"));

    // when
    time.pass(700);
    heldBack.removeFirst().run();

    // then
    assertNull(copy.current());
    while (!heldBack.isEmpty()) heldBack.removeFirst().run();
    assertEquals(latest.content(), copy.current().content());
  }

  @Test
  void shouldWarnAndThenReportThatItsHeapIsTooSmall() {
    // given
    change(megabytes(14));
    DirectoryCopy copy = started(CopySettings.OPTIONAL);
    assertEquals(1, warnings.size());
    assertNotNull(copy.current());

    // when
    change(megabytes(17));
    time.pass(5_000);

    // then
    assertNull(copy.current());
    assertTrue(copy.health().getFirst().detail().endsWith("increase SKEP_MEMORY"));
    assertEquals(2, warnings.size());
    change(megabytes(1));
    time.pass(1_000);
    assertEquals(List.of(), copy.health());
    assertNotNull(copy.current());
  }

  /// A directory that takes a little more heap than this.
  private static DirectoryContent megabytes(int count) {
    String name = "x".repeat(1 << 16);
    return new DirectoryContent(
        IntStream.range(0, 16 * count)
            .<Identity>mapToObj(i -> new User(0, "u" + i, name, "", "hash"))
            .toList(),
        List.of(),
        List.of());
  }

  private DirectoryCopy started(CopySettings settings) {
    PasswordHasher hasher =
        password -> {
          hashes++;
          return CompletableFuture.completedFuture("hash of " + password);
        };
    var fetcher = new DirectoryFetcher(this, this, new Fetchers.Heap(48 << 20, 0), this);
    var initializer = new DirectoryInitializer(settings, this, hasher);
    var copy = new DirectoryCopyUseCase(settings, fetcher, initializer, this, time, this);
    copy.onChange(() -> changes++);
    copy.start();
    return copy;
  }

  private static DirectoryContent users(String name, String hash) {
    return new DirectoryContent(List.of(new User(0, name, "", "", hash)), List.of(), List.of());
  }

  private void change(DirectoryContent next) {
    latest = Directory.of(latest.version() + 1, next);
  }

  @Override
  public void send(
      PartitionRequest request, long timeoutMs, long patienceMs, Reply.Listener listener) {
    requests++;
    Reply reply = failure == null ? answer(request) : failure;
    if (holdsBack) heldBack.add(() -> listener.onReply(reply));
    else listener.onReply(reply);
  }

  private Reply answer(PartitionRequest request) {
    if (request instanceof FetchDirectoryUpdate(long known, var loadedUpTo))
      return new Reply.Answered(
          new DirectoryUpdated(new DirectoryFeed().update(latest, known, loadedUpTo)));
    if (isDiskFull) return new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "no room", -1);
    if (rejection != null) return new Reply.Answered(rejection);
    if (latest.version() == 0) change(((InitializeDirectory) request).content());
    return new Reply.Answered(new Answer.Done(-1));
  }

  @Override
  public Cancellable schedule(long delayMs, Runnable task) {
    return time.schedule(delayMs, task);
  }

  @Override
  public void runBlocking(String name, Runnable task) {
    task.run();
  }

  @Override
  public void info(String message) {}

  @Override
  public void warn(String message) {
    warnings.add(message);
  }

  @Override
  public void error(String message, Throwable cause) {
    warnings.add(message);
  }
}
