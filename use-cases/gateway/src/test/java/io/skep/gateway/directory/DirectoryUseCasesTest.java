package io.skep.gateway.directory;

import static io.skep.domain.directory.IdentityType.ROLE;
import static io.skep.domain.directory.IdentityType.TENANT;
import static io.skep.domain.directory.IdentityType.USER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.access.Grants;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.directory.DirectoryCommand.AddMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryFeed;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.QueryResult.DirectoryUpdated;
import io.skep.domain.view.Entity;
import io.skep.gateway.access.Fetchers;
import io.skep.gateway.query.QueryFixture;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Refusal;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryChanges;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.directory.DirectoryException;
import io.skep.port.in.directory.DirectoryException.Reason;
import io.skep.port.in.directory.DirectoryReads;
import io.skep.port.in.directory.DirectorySettings;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// What a gateway decides by itself.
class DirectoryUseCasesTest {
  private static final User ADA = new User(0, "ada", "", "", "");
  private static final Asker ANYBODY = new Asker(Caller.ANYBODY, TenantScope.OFF, "a call");

  private final QueryFixture cluster = new QueryFixture();
  private final List<Command> sent = new ArrayList<>();
  private final List<Refusal> refusals = new ArrayList<>();
  private List<Caller> usersOfFile = List.of();
  private DirectorySettings settings = DirectorySettings.DEFAULT;
  private CompletionStage<String> hash = CompletableFuture.completedFuture("hashed");
  private Reply changed = new Reply.Answered(new Answer.Done(1));
  private Reply fetched =
      new Reply.Answered(
          updated(
              new DirectoryContent(
                  List.of(ADA.withPasswordHash("hashed"), new Tenant(1, "red", "Red", "")),
                  List.of(),
                  List.of())));

  private final Access access =
      new Access() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public void identify(String authorization, Listener listener) {
          throw new UnsupportedOperationException();
        }

        @Override
        public List<Caller> callers() {
          return usersOfFile;
        }

        @Override
        public void refused(Refusal refusal) {
          refusals.add(refusal);
        }
      };

  /// Of a release that sends the whole directory.
  private static DirectoryUpdated updated(DirectoryContent content) {
    return new DirectoryUpdated(new DirectoryFeed().update(Directory.of(7, content), 0, null));
  }

  private final CommandGateway leader =
      (request, _, _, listener) -> {
        if (request instanceof Command command) sent.add(command.itself());
        listener.onReply(request instanceof FetchDirectoryUpdate ? fetched : changed);
      };

  private final DirectoryCalls calls =
      new DirectoryCalls(leader, Fetchers.of(leader), Fetchers.AT_ONCE, DirectoryCopy.NONE);

  private DirectoryReads reads() {
    return new DirectoryReadsUseCase(
        calls, new DirectoryGuard(access, settings), new ExternalUsers(access), cluster.queries);
  }

  private DirectoryChanges changes() {
    return new DirectoryChangesUseCase(
        calls,
        new DirectoryGuard(access, settings),
        new ExternalUsers(access),
        _ -> hash,
        settings);
  }

  private static <T> T done(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private List<String> ids(Asker asker, IdentityType type) {
    return done(reads().all(asker, type)).stream().map(each -> each.entry().id()).toList();
  }

  private static void assertRefused(Reason reason, CompletionStage<?> stage) {
    Throwable cause = assertThrows(CompletionException.class, () -> done(stage)).getCause();
    assertEquals(reason, assertInstanceOf(DirectoryException.class, cause).reason());
  }

  private static Asker ofBlue(Role role) {
    List<String> tenants = List.of("blue");
    return new Asker(
        new Caller("bob", Set.of(role), tenants), new TenantScope(true, tenants), "a call");
  }

  @Test
  void shouldSendAHashAndShowNone() {
    assertEquals(ADA.withKey(1), done(changes().createUser(ANYBODY, ADA, "secret")));
    assertEquals(List.of(new CreateIdentity(ADA.withPasswordHash("hashed"))), sent);
    assertEquals(ADA, done(reads().one(ANYBODY, USER, "ada")).entry());
  }

  @Test
  void shouldAskForPatienceWhileManyPasswordsWait() {
    hash = CompletableFuture.failedFuture(new RejectedExecutionException());

    assertRefused(Reason.RESOURCE_EXHAUSTED, changes().createUser(ANYBODY, ADA, "secret"));
  }

  @Test
  void shouldLeaveUsersToAProviderAndTakeThemAsMembers() {
    // given
    usersOfFile = null;
    var member = new Member(ROLE, "admin", OwnerType.GROUP, "of-the-provider");

    // when
    done(changes().add(ANYBODY, member));

    // then
    assertRefused(Reason.NOT_IMPLEMENTED, reads().all(ANYBODY, USER));
    assertRefused(Reason.NOT_IMPLEMENTED, changes().createUser(ANYBODY, ADA, "secret"));
    assertEquals(List.of(new AddMember(member, true)), sent);
  }

  @Test
  void shouldListTenantsThatSomethingWasDeployedFor() {
    cluster.with(Entity.PROCESS_DEFINITION, 1, "tenantId", "blue");

    assertEquals(List.of("<default>", "blue", "red"), ids(ANYBODY, TENANT));
    assertEquals(List.of(), done(reads().memberIds(ANYBODY, TENANT, "blue", OwnerType.USER)));
    assertRefused(Reason.NOT_FOUND, reads().memberIds(ANYBODY, TENANT, "green", OwnerType.USER));
  }

  @Test
  void shouldShowOtherTenantsOnlyToAdministrators() {
    assertEquals(List.of("blue"), ids(ofBlue(Role.LOOK), TENANT));
    assertRefused(Reason.NOT_FOUND, reads().one(ofBlue(Role.LOOK), TENANT, "red"));
    assertEquals(List.of("blue", "red"), ids(ofBlue(Role.ADMINISTER), TENANT));
  }

  @Test
  void shouldObeyItsSettings() {
    settings = new DirectorySettings(Pattern.compile("[0-9]+"), false);

    assertRefused(Reason.INVALID_ARGUMENT, changes().createUser(ANYBODY, ADA, "secret"));
    assertRefused(Reason.FORBIDDEN, changes().create(ANYBODY, new Tenant(0, "1", "One", "")));
    assertRefused(Reason.FORBIDDEN, reads().all(ANYBODY, TENANT));
    assertEquals(List.of(), sent);
  }

  @Test
  void shouldReportARefusalByIdAndSendNothing() {
    // given
    Grants grants =
        new Grants.Builder()
            .on(new Permit(ResourceType.USER, PermissionType.UPDATE), "bob")
            .build("bob", List.of());
    var bob =
        new Asker(
            new Caller("bob", Set.of(), List.of()),
            TenantScope.OFF.granting(grants),
            "PUT /v2/users/ada");

    // when
    assertRefused(Reason.FORBIDDEN, changes().updateUser(bob, "ada", null, null, "mine"));

    // then
    assertEquals(List.of(), sent);
    assertEquals(List.of("PUT /v2/users/ada"), refusals.stream().map(Refusal::call).toList());
  }

  @Test
  void shouldNotShowWhatItKnewWhileTheLeaderIsAway() {
    // given
    assertEquals(List.of("ada"), ids(ANYBODY, USER));

    // when
    fetched = new Reply.Refused(Reply.Reason.UNREACHABLE, "away", -1);

    // then
    var failure = assertThrows(CompletionException.class, () -> ids(ANYBODY, USER));
    assertInstanceOf(ReadingException.class, failure.getCause());
  }
}
