package io.sluice.cluster.clients;

import io.sluice.cluster.fault.Outage;
import java.net.URI;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Clients of AWS's SDK for Java as it comes, with its own retries and times; each knows one endpoint. */
final class JavaSdk {
    private static final StaticCredentialsProvider ANY =
            StaticCredentialsProvider.create(AwsBasicCredentials.create("any", "any"));

    private JavaSdk() {}

    /** Endpoints of the nodes that are not the one to die. */
    static List<String> living(Outage outage) {
        return outage.cluster().nodes().stream()
                .filter(node -> node != outage.victim())
                .map(outage.cluster()::httpAddress)
                .toList();
    }

    static SqsClient sync(String endpoint) {
        return sync(SqsClient.builder(), endpoint);
    }

    static <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C sync(B builder, String endpoint) {
        return build(builder.httpClientBuilder(UrlConnectionHttpClient.builder()), endpoint);
    }

    static <B extends AwsClientBuilder<B, C>, C> C build(B builder, String endpoint) {
        return builder.endpointOverride(URI.create(endpoint))
                .region(Region.US_EAST_1)
                .credentialsProvider(ANY)
                .build();
    }

    static SqsAsyncClient async(String endpoint) {
        return async(endpoint, NettyNioAsyncHttpClient.builder());
    }

    static SqsAsyncClient async(String endpoint, NettyNioAsyncHttpClient.Builder http) {
        return build(SqsAsyncClient.builder().httpClientBuilder(http), endpoint);
    }
}
