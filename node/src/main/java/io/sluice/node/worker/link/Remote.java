package io.sluice.node.worker.link;

import io.sluice.node.worker.outbound.HttpClient;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/**
 * A server of SQS's protocol that the operator has configured.
 *
 * @param credentials does not block
 * @param accounts those that may use it; if there are none, the cluster's own
 */
public record Remote(
        URI endpoint,
        String region,
        Supplier<CompletableFuture<AwsCredentialsIdentity>> credentials,
        HttpClient http,
        List<String> accounts) {

    /** The headers of a request in SQS's JSON protocol, with its signature. */
    Map<String, String> headers(String operation, byte[] body, AwsCredentialsIdentity identity) {
        SdkHttpRequest request = SdkHttpRequest.builder()
                .method(SdkHttpMethod.POST)
                .uri(endpoint)
                .putHeader("content-type", "application/x-amz-json-1.0")
                .putHeader("x-amz-target", "AmazonSQS." + operation)
                .build();
        Map<String, String> headers = new TreeMap<>();
        AwsV4HttpSigner.create()
                .sign(signing -> signing.identity(identity)
                        .request(request)
                        .payload(ContentStreamProvider.fromByteArrayUnsafe(body))
                        .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, "sqs")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region))
                .request()
                .forEachHeader((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
        headers.remove("host"); // the client writes it
        return headers;
    }
}
