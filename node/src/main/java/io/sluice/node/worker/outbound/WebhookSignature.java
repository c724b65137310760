package io.sluice.node.worker.outbound;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/** Signs requests by the rules of Standard Webhooks. Thread-safe. */
public final class WebhookSignature {
    private final HashFunction mac;

    public WebhookSignature(byte[] key) {
        this.mac = Hashing.hmacSha256(key);
    }

    public Map<String, String> headers(String id, long nowMillis, byte[] body) {
        String seconds = Long.toString(nowMillis / 1000);
        byte[] signature = mac.newHasher()
                .putString(id + "." + seconds + ".", StandardCharsets.UTF_8)
                .putBytes(body)
                .hash()
                .asBytes();
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("webhook-id", id);
        headers.put("webhook-timestamp", seconds);
        headers.put("webhook-signature", "v1," + Base64.getEncoder().encodeToString(signature));
        return headers;
    }
}
