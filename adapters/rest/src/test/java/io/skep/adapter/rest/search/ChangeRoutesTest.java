package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Role;
import io.skep.http.Client;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChangeRoutesTest {
  private static final Principal ADA = new Principal("ada", false, "", Map.of(), "");
  private static final List<String> ENDED = List.of("unwatched", "ended");

  private final List<String> happened = new ArrayList<>();
  private final RouteTable table = new RouteTable();
  private Runnable directoryChanged;

  /// `null` if she is gone.
  private Caller ada = with(Role.LOOK);

  ChangeRoutesTest() {
    var access =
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
          public void identify(Principal principal, Listener listener) {
            if (ada == null) listener.unknown("gone");
            else listener.identified(ada);
          }

          @Override
          public void onChange(Runnable listener) {
            directoryChanged = listener;
          }
        };
    new ChangeRoutes((_, _) -> () -> happened.add("unwatched"), new SimulatedTime(), access)
        .addTo(table);
  }

  private static Caller with(Role role) {
    return new Caller("ada", Set.of(role), List.of(), false, Grants.NONE, ADA);
  }

  private void open(Caller caller) {
    var head = RequestHead.of("GET", "/v2/changes", _ -> null);
    var request = new Request(head, Map.of(), Map.of(), new byte[0], caller, TenantScope.OFF);
    table.routes().getFirst().handler().handle(request, new Listening());
  }

  @Test
  void shouldEndOnceWhenTheCallersRightsChange() {
    // given
    open(ada);
    directoryChanged.run();
    assertEquals(List.of(), happened);

    // when
    ada = with(Role.WORK);
    directoryChanged.run();
    directoryChanged.run();

    // then
    assertEquals(ENDED, happened);
  }

  @Test
  void shouldEndWhenTheCallerIsGone() {
    // given
    open(ada);

    // when
    ada = null;
    directoryChanged.run();

    // then
    assertEquals(ENDED, happened);
  }

  @Test
  void shouldEndIfTheRightsHaveChangedSinceTheRequestWasAdmitted() {
    // when
    open(with(Role.OPERATE));

    // then
    assertEquals(ENDED, happened);
  }

  private final class Listening implements Client, ResponseStream {
    @Override
    public void answer(Response response) {
      throw new AssertionError(response);
    }

    @Override
    public void fail(RuntimeException failure) {
      throw failure;
    }

    @Override
    public ResponseStream stream(String contentType) {
      return this;
    }

    @Override
    public void onGone(Runnable action) {}

    @Override
    public void onStop(Runnable action) {}

    @Override
    public boolean write(byte[] piece) {
      return true;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void end() {
      happened.add("ended");
    }
  }
}
