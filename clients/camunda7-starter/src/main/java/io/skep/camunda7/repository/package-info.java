/// The `RepositoryService`: definitions, deployments and their original files.
@NullMarked
package io.skep.camunda7.repository;

import org.jspecify.annotations.NullMarked;
