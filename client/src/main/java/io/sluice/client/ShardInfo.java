package io.sluice.client;

import java.math.BigInteger;

/** A shard and the hash keys that go to it, both bounds included. */
public record ShardInfo(String id, BigInteger firstHashKey, BigInteger lastHashKey) {}
