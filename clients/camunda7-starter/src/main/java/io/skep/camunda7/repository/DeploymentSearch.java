package io.skep.camunda7.repository;

import io.skep.camunda7.query.Query;
import io.skep.camunda7.services.Cluster;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A `DeploymentQuery`.
final class DeploymentSearch extends Query<RecordedDeployment> {
  private final Definitions definitions;

  DeploymentSearch(Definitions definitions) {
    super(definitions.cluster.api);
    this.definitions = definitions;
  }

  @Override
  protected List<RecordedDeployment> candidates() {
    return definitions.call(definitions.originals::deployments).stream()
        .map(each -> new RecordedDeployment(definitions, each))
        .toList();
  }

  @Override
  protected Object result(RecordedDeployment row) {
    return row.proxy();
  }

  public Object deploymentId(String id) {
    return keepEqual("id", RecordedDeployment::getId, id);
  }

  public Object deploymentName(String name) {
    return keepEqual("name", RecordedDeployment::getName, name);
  }

  public Object deploymentNameLike(String pattern) {
    return keepLike("nameLike", RecordedDeployment::getName, pattern);
  }

  public Object deploymentSource(@Nullable String source) {
    return keep("source", each -> Objects.equals(source, each.getSource()));
  }

  public Object deploymentBefore(Date date) {
    return keepBetween(
        "before", RecordedDeployment::getDeploymentTime, Long.MIN_VALUE, millis(date) - 1);
  }

  public Object deploymentAfter(Date date) {
    return keepBetween(
        "after", RecordedDeployment::getDeploymentTime, millis(date) + 1, Long.MAX_VALUE);
  }

  public Object tenantIdIn(String[] ids) {
    for (String id : required(ids))
      NewDeployment.requireOwnTenant(definitions, "DeploymentQuery.tenantIdIn", id);
    return this;
  }

  public Object withoutTenantId() {
    return tenantIdIn(new String[] {Cluster.DEFAULT_TENANT});
  }

  public Object orderByDeploymentId() {
    return orderBy(RecordedDeployment::getId);
  }

  public Object orderByDeploymentName() {
    return orderBy(RecordedDeployment::getName);
  }

  public Object orderByDeploymentTime() {
    return orderBy(RecordedDeployment::getDeploymentTime);
  }
}
