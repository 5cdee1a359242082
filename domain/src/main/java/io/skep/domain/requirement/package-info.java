/// Which security settings a cluster requires of its nodes, and whether a node may join (ADR 71).
@NullMarked
package io.skep.domain.requirement;

import org.jspecify.annotations.NullMarked;
