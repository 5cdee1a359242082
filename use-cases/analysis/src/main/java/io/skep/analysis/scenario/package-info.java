/// Test scenarios for process models, and how they run in a sandbox (ADR 87).
@NullMarked
package io.skep.analysis.scenario;

import org.jspecify.annotations.NullMarked;
