package io.sluice.node.edge.oidc;

import java.time.Instant;

/** What a genuine token says. */
public record VerifiedToken(Issuer issuer, String subject, Instant expiry) {}
