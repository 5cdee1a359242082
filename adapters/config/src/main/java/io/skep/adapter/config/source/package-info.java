/// Where settings come from: files, the environment, system properties and arguments.
package io.skep.adapter.config.source;
