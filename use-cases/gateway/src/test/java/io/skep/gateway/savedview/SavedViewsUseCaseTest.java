package io.skep.gateway.savedview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.savedview.ViewContent;
import io.skep.domain.engine.admin.savedview.ViewOwner;
import io.skep.domain.engine.admin.savedview.Viewer;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class SavedViewsUseCaseTest {
  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final FakeMembership membership = FakeMembership.withLeaders(1, 1);
  private final SavedViewsUseCase views =
      new SavedViewsUseCase(fixture.gateway(membership), Access.OPEN);
  private final Viewer anybody = views.viewerOf(Caller.ANYBODY, TenantScope.OFF);
  private int sent;

  SavedViewsUseCaseTest() {
    fixture.brokers.onSend = () -> sent++;
  }

  private static Rejection rejectionOf(CompletionStage<?> call) {
    var failure =
        assertThrows(CompletionException.class, () -> call.toCompletableFuture().getNow(null));
    var reply = assertInstanceOf(Reply.Answered.class, ReadingException.replyOf(failure));
    return assertInstanceOf(Rejection.class, reply.answer());
  }

  private ViewOwner ownerOf(boolean isClient, Map<String, Object> claims) {
    var principal = new Principal("ada", isClient, "https://id.example.com", claims, "");
    var caller = new Caller("ada", Set.of(Role.WORK), List.of(), isClient, Grants.NONE, principal);
    return views.viewerOf(caller, TenantScope.OFF).self();
  }

  @Test
  void shouldKeepOversizedContentOutOfTheLog() {
    // given
    var content = new ViewContent("a", "tasks", "x".repeat(1 << 20), List.of(), null);

    // then
    assertEquals(
        Rejection.Reason.INVALID_ARGUMENT, rejectionOf(views.create(anybody, content)).reason());
    assertEquals(0, sent);
  }

  @Test
  void shouldDistinguishAccountsOfAProviderThatHaveTheSameName() {
    // given
    ViewOwner first = ownerOf(false, Map.of("sub", "1", "sid", "a"));

    // then
    assertEquals(first, ownerOf(false, Map.of("sub", "1", "sid", "b")));
    assertNotEquals(first, ownerOf(false, Map.of("sub", "2")));
    assertNotEquals(ownerOf(false, Map.of()), ownerOf(true, Map.of()));
  }
}
