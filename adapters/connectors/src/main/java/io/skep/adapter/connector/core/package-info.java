/// What all connectors share: their way to the cluster, JSON, FEEL and documents.
@NullMarked
package io.skep.adapter.connector.core;

import org.jspecify.annotations.NullMarked;
