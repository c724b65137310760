/**
 * Encryption at rest. Payloads are encrypted before they enter the log, so all lower layers, backups and the tier hold
 * ciphertext without knowing it. Begin at {@code PayloadCipher}.
 */
@NullMarked
package io.sluice.node.api.encryption;

import org.jspecify.annotations.NullMarked;
