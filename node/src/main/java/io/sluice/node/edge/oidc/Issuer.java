package io.sluice.node.edge.oidc;

import java.time.Duration;

/**
 * An issuer whose tokens are accepted.
 *
 * @param name as roles name it
 * @param url the claim {@code iss} of its tokens
 * @param audience what their claim {@code aud} must contain
 * @param sessionMax how long credentials for one of its tokens may last
 */
public record Issuer(String name, String url, String audience, Duration sessionMax, IssuerKeys keys) {}
