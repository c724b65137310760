package io.sluice.node.api.encryption;

import com.google.common.hash.HashFunction;
import com.google.crypto.tink.Aead;

/** A key of the file: its id, its cipher, and a keyed hash that is derived from it. */
record DataKey(int id, Aead cipher, HashFunction hash) {}
