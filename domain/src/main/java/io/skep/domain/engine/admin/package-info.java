/// Administration of the cluster: settings, users, permissions, limits, scaling and backups.
@NullMarked
package io.skep.domain.engine.admin;

import org.jspecify.annotations.NullMarked;
