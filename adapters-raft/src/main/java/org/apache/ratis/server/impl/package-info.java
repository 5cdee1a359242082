/// Patches of Ratis' server, which need its package-private classes (see
/// `docs/internals/ratis.md`).
@NullMarked
package org.apache.ratis.server.impl;

import org.jspecify.annotations.NullMarked;
