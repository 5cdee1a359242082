package io.skep.domain.engine.process.instance;

import io.skep.domain.encoding.Fields;
import io.skep.domain.encoding.Stored;
import io.skep.domain.engine.kernel.store.Row;
import java.util.List;

/// Somebody who waits for an instance to complete. Never changes.
public final class AwaitedResult extends Row implements Stored {
  private long request;
  private List<String> fetchVariables;

  AwaitedResult(long request, List<String> fetchVariables) {
    this.request = request;
    this.fetchVariables = fetchVariables;
  }

  @Override
  public void fields(Fields fields) {
    request = fields.number(1, request);
    fetchVariables = fields.texts(2, fetchVariables);
  }

  public long request() {
    return request;
  }

  /// Empty for all root variables.
  public List<String> fetchVariables() {
    return fetchVariables;
  }
}
