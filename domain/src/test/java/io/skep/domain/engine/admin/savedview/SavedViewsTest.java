package io.skep.domain.engine.admin.savedview;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteIdentity;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.CreateSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.DeleteSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.UpdateSavedView;
import io.skep.domain.engine.admin.savedview.ViewContent.Chart;
import io.skep.domain.engine.admin.savedview.ViewContent.Sharing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavedViewsTest {
  private static final Viewer ADA = user("ada", 0, "blue");
  private static final Viewer BOB = user("bob", 0, "blue", "sales");
  private static final Viewer ROOT = administrator(List.of());
  private static final Sharing BLUE = new Sharing("blue", List.of());

  private final EngineFixture partition = new EngineFixture();

  private static Viewer user(String name, long key, String tenantId, String... groupIds) {
    return new Viewer(
        new ViewOwner(name, false, key, ""), false, List.of(tenantId), List.of(groupIds));
  }

  private static Viewer administrator(List<String> tenantIds) {
    return new Viewer(new ViewOwner("root", false, 0, ""), true, tenantIds, List.of());
  }

  private static ViewContent content(String name, Sharing sharing) {
    return new ViewContent(name, "tasks", "who=mine", List.of(), sharing);
  }

  private static ViewContent large(String name) {
    return new ViewContent(name, "tasks", "x".repeat(16_000), List.of(), null);
  }

  private Answer ask(Command command) {
    return partition.process(command).answer();
  }

  private SavedView change(Command command) {
    return assertInstanceOf(Answer.SavedViewChanged.class, ask(command)).view();
  }

  private SavedView create(Viewer viewer, ViewContent content) {
    return change(new CreateSavedView(viewer.self(), content));
  }

  private long create(Identity identity) {
    return assertInstanceOf(Answer.Done.class, ask(new CreateIdentity(identity))).key();
  }

  private SavedViewTable table() {
    return partition.state().savedViews();
  }

  private List<String> namesFor(Viewer viewer, boolean includesManaged) {
    return table().page(new ViewSelection(viewer, "", 0, includesManaged), 0).views().stream()
        .map(view -> view.content().name())
        .toList();
  }

  private void assertInvalid(String part, Viewer viewer, ViewContent content) {
    Answer answer = ask(new CreateSavedView(viewer.self(), content));
    assertRejected(Reason.INVALID_ARGUMENT, answer);
    assertTrue(((Rejection) answer).message().contains(part), answer::toString);
  }

  @Test
  void shouldRestoreViewsFromASnapshot() {
    // given
    var charts = List.of(new Chart("Größe", "heat", "process=a"));
    SavedView dashboard = create(ADA, new ViewContent("Day", "dashboard", "", charts, BLUE));
    change(new DeleteSavedView(ADA, create(ADA, content("Gone", null)).key(), 1));

    // when
    partition.restart();

    // then
    assertEquals(List.of(dashboard), table().all());
    assertEquals(dashboard.bytes(), table().bytes());
  }

  @Test
  void shouldShowAViewOnlyToItsAudience() {
    // when
    create(ADA, content("private", null));
    create(ADA, content("tenant", BLUE));
    create(ADA, content("group", new Sharing("blue", List.of("legal", "sales"))));

    // then
    assertEquals(List.of("private", "tenant", "group"), namesFor(ADA, false));
    assertEquals(List.of("tenant", "group"), namesFor(BOB, true));
    assertEquals(List.of("tenant"), namesFor(user("eve", 0, "blue", "other"), true));
    assertEquals(List.of(), namesFor(user("eve", 0, "green", "sales"), true));
    assertEquals(List.of("tenant"), namesFor(ROOT, false));
    assertEquals(List.of("private", "tenant", "group"), namesFor(ROOT, true));
    assertEquals(List.of("tenant", "group"), namesFor(administrator(List.of("blue")), true));
    assertEquals(List.of(), namesFor(administrator(List.of("green")), true));
  }

  @Test
  void shouldLetOnlyTheOwnerOrAnAdministratorChangeAView() {
    // given
    long hidden = create(ADA, content("private", null)).key();
    long shared = create(ADA, content("shared", BLUE)).key();

    // then
    assertRejected(Reason.NOT_FOUND, ask(new DeleteSavedView(BOB, hidden, 1)));
    assertRejected(Reason.FORBIDDEN, ask(new DeleteSavedView(BOB, shared, 1)));
    assertRejected(Reason.FORBIDDEN, ask(new UpdateSavedView(BOB, shared, 1, content("a", null))));
    assertEquals(
        ADA.self(), change(new UpdateSavedView(ROOT, shared, 1, content("a", BLUE))).owner());
    change(new DeleteSavedView(ROOT, hidden, 1));
    assertEquals(List.of("a"), namesFor(ADA, false));
  }

  @Test
  void shouldRejectAChangeOfAnOutdatedVersion() {
    // given
    long key = create(ADA, content("first", null)).key();

    // when
    SavedView second = change(new UpdateSavedView(ADA, key, 1, content("second", null)));

    // then
    assertEquals(2, second.version());
    assertRejected(
        Reason.INVALID_STATE, ask(new UpdateSavedView(ADA, key, 1, content("third", null))));
    assertRejected(Reason.INVALID_STATE, ask(new DeleteSavedView(ADA, key, 1)));
    assertEquals(List.of(second), table().all());
  }

  @Test
  void shouldKeepNamesUniqueForEachOwnerAndPage() {
    // given
    create(ADA, content("Late", null));
    long other = create(ADA, content("Early", null)).key();

    // then
    assertRejected(
        Reason.ALREADY_EXISTS, ask(new CreateSavedView(ADA.self(), content("Late", BLUE))));
    assertRejected(
        Reason.ALREADY_EXISTS, ask(new UpdateSavedView(ADA, other, 1, content("Late", null))));
    create(BOB, content("Late", null));
    create(ADA, new ViewContent("Late", "timers", "", List.of(), null));
  }

  @Test
  void shouldRejectInvalidContent() {
    for (String path : List.of("", "//evil.example", "javascript:x", "../a", "tasks?x", "a/b/c"))
      assertInvalid("path", ADA, new ViewContent("a", path, "", List.of(), null));
    assertInvalid("it has 101", ADA, content("x".repeat(101), null));
    assertInvalid("it has 0", ADA, content(" ", null));
    assertInvalid("control character", ADA, content("a\nb", null));
    assertInvalid(
        "20 groups", ADA, content("a", new Sharing("blue", Collections.nCopies(21, "g"))));
    assertInvalid(
        "16384 bytes", ADA, new ViewContent("a", "tasks", "ü".repeat(8_200), List.of(), null));
    var charts = Collections.nCopies(13, new Chart("a", "heat", ""));
    assertInvalid("12 charts", ADA, new ViewContent("a", "dashboard", "", charts, null));
    assertEquals(0, table().count());
  }

  @Test
  void shouldLimitOneOwnerWithoutAffectingOthers() {
    // when
    for (int i = 0; i < ViewLimits.MAX_OWN_VIEWS; i++) create(ADA, content("v" + i, null));
    for (int i = 0; i < 4; i++) create(BOB, large("v" + i));

    // then
    assertInvalid("at most 100 saved views", ADA, content("more", null));
    assertInvalid("of one owner to take at most 65536 bytes", BOB, large("more"));
    create(ROOT, large("more"));
  }

  @Test
  void shouldLimitTheTotalButAllowShrinkingAndListEveryPage() {
    // given
    var all = new ArrayList<SavedView>();
    for (int i = 0; table().bytes() <= ViewLimits.MIN_TOTAL_BYTES; i++)
      all.add(create(user("u" + i, 0, "blue"), large("v")));

    // when
    partition.limitTo(40);

    // then
    assertInvalid("of all users to take at most 2097152 bytes", ADA, content("more", null));
    var listed = new ArrayList<SavedView>();
    for (boolean isMore = true; isMore; ) {
      var page = table().page(ViewSelection.ALL, listed.isEmpty() ? 0 : listed.getLast().key());
      assertTrue(page.views().size() < 20);
      listed.addAll(page.views());
      isMore = page.isMore();
    }
    assertEquals(all, listed);
    change(new UpdateSavedView(ROOT, all.getFirst().key(), 1, large("w")));
  }

  @Test
  void shouldLeaveNothingToANewUserWithTheSameName() {
    // given
    var account = new Identity.User(0, "ada", "Ada", "", "hash");
    Viewer first = user("ada", create(account), "blue");
    create(first, content("private", null));
    long shared = create(first, content("shared", BLUE)).key();
    create(BOB, content("other", null));

    // when
    ask(new DeleteIdentity(IdentityType.USER, "ada"));
    Viewer second = user("ada", create(account), "blue");

    // then
    assertEquals(List.of("shared", "other"), namesFor(ROOT, true));
    assertRejected(Reason.FORBIDDEN, ask(new DeleteSavedView(second, shared, 1)));
  }

  @Test
  void shouldStopSharingWithADeletedGroupOrTenant() {
    // given
    create(new Identity.Group(0, "sales", "Sales", ""));
    create(new Identity.Tenant(0, "green", "Green", ""));
    long one = create(ADA, content("one", new Sharing("blue", List.of("sales")))).key();
    long two = create(ADA, content("two", new Sharing("blue", List.of("sales", "legal")))).key();
    long green = create(ADA, content("green", new Sharing("green", List.of()))).key();
    SavedView blue = create(ADA, content("blue", BLUE));

    // when
    ask(new DeleteIdentity(IdentityType.GROUP, "sales"));
    ask(new DeleteIdentity(IdentityType.TENANT, "green"));

    // then
    assertNull(table().get(one).content().sharing());
    assertEquals(new Sharing("blue", List.of("legal")), table().get(two).content().sharing());
    assertNull(table().get(green).content().sharing());
    assertEquals(blue, table().get(blue.key()));
  }

  @Test
  void shouldDeleteViewsInAPurge() {
    // given
    create(ADA, content("a", null));

    // when
    var purged = (Answer.Purged) ask(new PurgePartition(List.of()));

    // then
    assertFalse(purged.wasEmpty());
    assertEquals(0, table().count());
  }
}
