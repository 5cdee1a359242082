package io.skep.adapter.rest.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.port.in.Access;
import io.skep.port.in.Erasures;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersonalDataRoutesTest {
  private final ReadingException noLeader =
      new ReadingException(
          "no leader", new Reply.Refused(Reply.Reason.UNREACHABLE, "no leader", -1));

  private final List<Act> auditEntries = new ArrayList<>();

  @Test
  void shouldReportAndAuditAnErasureThatFailsAfterItHasBegun() {
    // when
    var extent = new Erasures.Extent(4, 0, 0, 0, 2, 0, 0);
    String answer = erase(new Erasures.IncompleteException(extent, noLeader));

    // then
    assertTrue(answer.startsWith("504"), answer);
    assertTrue(
        answer.contains("The erasure is incomplete") && answer.contains("no leader"), answer);
    assertEquals(
        List.of("erasure: incomplete, instances selected: 4, documents selected: 2"),
        auditEntries.stream().map(Act::description).toList());
  }

  @Test
  void shouldNotAuditAnErasureThatFailsBeforeItChangesAnything() {
    // when
    String answer = erase(noLeader);

    // then
    assertTrue(answer.startsWith("503"), answer);
    assertFalse(answer.contains("incomplete"));
    assertEquals(List.of(), auditEntries);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'filter':{'variables':[{'name':'email','value':null}]}}",
        "{'filter':{'variables':[{'name':'email'}]}}",
        "{'filter':{'variables':[{'name':'email','value':'null'}]}}",
        "{'filter':{'variables':[{'name':'email','value':{'$in':['\\'\\'']}}]}}",
        "{'filter':{'processDefinitionId':'order','businessId':null}}",
        "{'filter':{'processDefinitionId':'order','variables':[],'tags':[],'$or':[]}}",
        "{'filter':{'businessId':{'$neq':'a','$in':[]}}}",
        "{'filter':{'$or':[{}]}}",
        "{'filter':{},'values':null}",
        "{'values':['null']}",
        "{'values':['ada@example.com','undefined']}",
        "{'values':['ada@example.com'],'expectedCount':null}"
      })
  void shouldRefuseEveryEmptyPart(String body) {
    for (String end : List.of("", "/dry-run")) {
      String answer = erase(noLeader, end, body);

      assertTrue(answer.startsWith("400"), answer);
    }
  }

  @Test
  void shouldAcceptBothFormsOfAllButNoUnknownParameter() {
    assertTrue(erase(noLeader, "", "{'filter':{}}").contains("no leader"));
    assertTrue(erase(noLeader, "?dryRun=false", "{'all':true}").contains("no leader"));
    assertTrue(erase(noLeader, "?dyrRun=true", "{'all':true}").contains("unknown parameter"));
  }

  private String erase(RuntimeException failure) {
    return erase(failure, "", "{'values':['ada@example.com']}");
  }

  private String erase(RuntimeException failure, String end, String json) {
    var table = new RouteTable();
    new PersonalDataRoutes(new FailingErasures(failure)).addTo(table);
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    String call = "POST /v2/process-instances/erasure" + end;
    return TestClient.send(table, call, "application/json", body, new Recording()).answer();
  }

  private final class Recording implements Access {
    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void identify(String authorization, Listener listener) {
      listener.identified(Caller.ANYBODY);
    }

    @Override
    public void succeeded(Caller caller, List<Act> acts, Runnable then) {
      auditEntries.addAll(acts);
      then.run();
    }
  }

  private record FailingErasures(RuntimeException failure) implements Erasures {
    @Override
    public CompletionStage<Result> erase(
        TenantScope scope, Caller caller, Target target, ExpectedCount expected) {
      return CompletableFuture.failedStage(failure);
    }

    @Override
    public CompletionStage<DryRun> tryOut(TenantScope scope, Target target) {
      return CompletableFuture.failedStage(failure);
    }

    @Override
    public CompletionStage<Status> status() {
      return CompletableFuture.failedStage(failure);
    }
  }
}
