package io.skep.gateway;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.batch.BatchStatus;
import io.skep.port.in.ReadingException;
import io.skep.port.out.FakeMembership;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class BatchesTest {
  private final CommandGatewayFixture fixture = new CommandGatewayFixture();

  @Test
  void shouldNotSayThatABatchIsCanceledWhileNoBrokerIsKnown() {
    // given
    var membership = new FakeMembership(1, 0);
    var batches = new BatchesUseCase(fixture.gateway(membership), membership);

    // when
    var changed = batches.change(7, BatchStatus.CANCELED, List.of(), null).toCompletableFuture();

    // then
    var failure = assertThrows(CompletionException.class, changed::join);
    var refused = assertInstanceOf(ReadingException.class, failure.getCause());
    assertTrue(refused.getMessage().contains("none is known"), refused.getMessage());
  }
}
