/// The keys of the configuration by subject, and the settings that are made of them.
package io.skep.adapter.config.keys;
