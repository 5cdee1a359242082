package io.skep.camunda7.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.deployment.DeploymentRecord;
import io.skep.camunda7.deployment.Originals;
import io.skep.camunda7.deployment.RuntimeDeployer;
import io.skep.camunda7.services.Cluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// A `DeploymentBuilder`.
final class NewDeployment {
  private static final Logger LOG = LoggerFactory.getLogger(NewDeployment.class);

  private final Definitions definitions;
  private final Cluster cluster;
  private final RuntimeDeployer deployer;
  private final Map<String, byte[]> files = new LinkedHashMap<>();
  private @Nullable String name;
  private @Nullable String source;
  private boolean filtersDuplicates;
  private boolean deploysChangedOnly;

  NewDeployment(Definitions definitions, RuntimeDeployer deployer) {
    this.definitions = definitions;
    this.cluster = definitions.cluster;
    this.deployer = deployer;
  }

  static void requireOwnTenant(Definitions definitions, String call, @Nullable String id) {
    if (!definitions.client.tenantOrDefault().equals(id == null ? Cluster.DEFAULT_TENANT : id))
      throw new UnsupportedCallException(
          "%s with another tenant than the application's".formatted(call),
          "Run one application for each tenant, and set skep.client.tenant-id.");
  }

  public Object tenantId(@Nullable String id) {
    requireOwnTenant(definitions, "DeploymentBuilder.tenantId", id);
    return this;
  }

  public Object name(@Nullable String value) {
    name = value;
    return this;
  }

  public Object source(@Nullable String value) {
    source = value;
    return this;
  }

  public Object enableDuplicateFiltering() {
    return enableDuplicateFiltering(false);
  }

  public Object enableDuplicateFiltering(boolean changedOnly) {
    filtersDuplicates = true;
    deploysChangedOnly = changedOnly;
    return this;
  }

  public Object addInputStream(String fileName, @Nullable InputStream content) {
    if (fileName.matches(".*\\.cmmn(1[01]\\.xml)?"))
      throw new UnsupportedCallException(
          "Deploying the CMMN file " + fileName, "Model the case as a BPMN ad-hoc subprocess.");
    try {
      files.put(fileName, cluster.required("the content of " + fileName, content).readAllBytes());
    } catch (IOException e) {
      throw cluster.failure("Cannot read the resource '%s': %s", fileName, e);
    }
    return this;
  }

  public Object addClasspathResource(String path) {
    try (InputStream content = cluster.api.loader().getResourceAsStream(path)) {
      return addInputStream(path, content);
    } catch (IOException e) {
      throw cluster.failure("Cannot read the resource '%s': %s", path, e);
    }
  }

  public Object addString(String fileName, String text) {
    byte[] content = cluster.required("a text", text).getBytes(UTF_8);
    return addInputStream(fileName, new ByteArrayInputStream(content));
  }

  public Object addModelInstance(String fileName, Object model) {
    String writer;
    if (cluster.api.isInstance("model.bpmn.BpmnModelInstance", model)) writer = "model.bpmn.Bpmn";
    else if (cluster.api.isInstance("model.dmn.DmnModelInstance", model)) writer = "model.dmn.Dmn";
    else
      throw new UnsupportedCallException(
          "Deploying a model that is neither BPMN nor DMN",
          "Model a case as a BPMN ad-hoc subprocess.");
    return addString(fileName, (String) cluster.api.callStatic(writer, "convertToString", model));
  }

  public Object addZipInputStream(ZipInputStream zip) {
    try {
      for (ZipEntry each = zip.getNextEntry(); each != null; each = zip.getNextEntry())
        if (!each.isDirectory()) addInputStream(each.getName(), zip);
    } catch (IOException e) {
      throw cluster.failure("Cannot read the ZIP file: %s", e);
    }
    return this;
  }

  public Collection<String> getResourceNames() {
    return new ArrayList<>(files.keySet());
  }

  public Object deploy() {
    return deployWithResult();
  }

  public Object deployWithResult() {
    if (files.isEmpty())
      throw cluster.api.exception(
          "engine.exception.NotValidException", "Expected files to deploy, but there are none");
    files.values().forEach(cluster.variables::storePropertiesReadBy);
    var changed = new LinkedHashMap<>(files);
    if (filtersDuplicates) {
      RecordedDeployment earlier = removeUnchanged(changed);
      if (earlier != null && changed.isEmpty()) return earlier.proxy();
    }
    var record = new DeploymentRecord(name, source, deploysChangedOnly ? changed : files);
    RuntimeDeployer.Result result =
        definitions.call(() -> deployer.deploy(record, files, filtersDuplicates));
    Originals.Recorded entry = result.entry();
    if (result.isNew() && TransactionSynchronizationManager.isSynchronizationActive())
      TransactionSynchronizationManager.registerSynchronization(new Undo(definitions, entry));
    return new RecordedDeployment(definitions, entry).proxy();
  }

  /// Compares each file with its last deployment under this name and source.
  ///
  /// @return the newest deployment that has one of the unchanged files
  private @Nullable RecordedDeployment removeUnchanged(Map<String, byte[]> changed) {
    List<RecordedDeployment> all = new DeploymentSearch(definitions).candidates();
    var open = new HashSet<>(files.keySet());
    RecordedDeployment newest = null;
    for (int i = all.size() - 1; i >= 0 && !open.isEmpty(); i--) {
      DeploymentRecord earlier = all.get(i).record();
      boolean hasSameSource = earlier.source() == null || earlier.source().equals(source);
      if (!Objects.equals(name, earlier.name()) || !hasSameSource) continue;
      for (var file : earlier.files().entrySet()) {
        if (!open.remove(file.getKey())
            || !Arrays.equals(file.getValue(), files.get(file.getKey()))) continue;
        changed.remove(file.getKey());
        if (newest == null) newest = all.get(i);
      }
    }
    return newest;
  }

  /// A deployment takes effect at once, so a rollback has to delete it.
  private record Undo(Definitions definitions, Originals.Recorded entry)
      implements TransactionSynchronization {
    @Override
    public void afterCompletion(int status) {
      if (status != STATUS_ROLLED_BACK) return;
      try {
        new Removal(definitions, entry).run(false);
      } catch (RuntimeException e) {
        LOG.error("The deployment {} remains after the rollback. Delete it", entry.key(), e);
      }
    }
  }
}
