package io.sluice.node.command;

import io.sluice.node.model.TabletId;

/**
 * The hash keys of a shard, and where it is stored.
 *
 * @param index its number within the stream
 * @param firstHashKey lowest hash key, decimal
 * @param lastHashKey highest hash key, decimal
 */
public record ShardPlacement(int index, TabletId tablet, String firstHashKey, String lastHashKey) {}
