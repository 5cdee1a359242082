/// The record stream of a partition: commands, events and rejections as exporters get them.
package io.skep.domain.engine.admin.record;
