package io.sluice.node.edge.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.edge.keys.TestKeys;
import io.sluice.node.edge.wire.sign.Verifier;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Queue URLs and signatures behind a proxy; this test is the proxy. */
@Tag("ci")
final class ProxiesTest {
    private static final String CREATE = "/?Action=CreateQueue&QueueName=jobs";
    private static final Proxies LOOPBACK = new Proxies(List.of("10.0.0.0/8", "127.0.0.0/8"));
    private static final TestKeys KEYS =
            new TestKeys().with(TestKeys.ID, "111111111111", "shop", List.of("*"), List.of("*"));

    private static String created(WireApi face, HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = face.send(request.build());
        return response.body().replaceAll("(?s).*<QueueUrl>(.*)</QueueUrl>.*", "$1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "https | queues.example.com | https://queues.example.com",
                "https | queues.example.com:8443 | https://queues.example.com:8443",
                "https, http | queues.example.com, inner:80 | https://queues.example.com",
                "ftp | a b/c | http://127.0.0.1:PORT",
            })
    void urlsAreThoseByWhichClientsReachATrustedProxy(String scheme, String host, String origin) throws Exception {
        try (WireApi face = new WireApi(Optional.empty(), List.of(), LOOPBACK)) {
            String url = created(
                    face,
                    face.request(CREATE).header("X-Forwarded-Proto", scheme).header("X-Forwarded-Host", host));

            assertThat(url).isEqualTo(origin.replace("PORT", "" + face.port()) + "/000000000000/jobs");
        }
    }

    @Test
    void aProxyMayTellTheSchemeAlone() throws Exception {
        try (WireApi face = new WireApi(Optional.empty(), List.of(), LOOPBACK)) {
            assertThat(created(face, face.request(CREATE).header("X-Forwarded-Proto", "https")))
                    .isEqualTo("https://127.0.0.1:" + face.port() + "/000000000000/jobs");
        }
    }

    @Test
    void othersAreNotBelieved() throws Exception {
        Proxies elsewhere = new Proxies(List.of("10.0.0.0/8", "::1"));
        try (WireApi face = new WireApi(Optional.empty(), List.of(), elsewhere)) {
            String url = created(
                    face,
                    face.request(CREATE)
                            .header("X-Forwarded-Proto", "https")
                            .header("X-Forwarded-Host", "evil.example"));

            assertThat(url).isEqualTo(face.origin() + "/000000000000/jobs");
        }
    }

    /** A proxy that sends requests on to another host, and one that keeps the host and tells it without its port. */
    @ParameterizedTest
    @CsvSource({
        "queues.example.com, queues.example.com, 200",
        "127.0.0.1:PORT, 127.0.0.1, 200",
        "queues.example.com, other.example.com, 403"
    })
    void theHostThatTheClientSignedIsVerified(String signed, String told, int status) throws Exception {
        Verifier verifier = new Verifier(
                KEYS.ring(), new Verifier.Settings("us-east-1", Duration.ofMinutes(15), Clock.systemUTC()));
        try (WireApi face = new WireApi(Optional.of(verifier), List.of(), LOOPBACK)) {
            HttpRequest.Builder request = face.request(CREATE).header("X-Forwarded-Host", told);
            signed("http://" + signed.replace("PORT", "" + face.port()) + CREATE)
                    .forEachHeader((name, values) -> {
                        if (!name.equalsIgnoreCase("host")) {
                            values.forEach(value -> request.header(name, value));
                        }
                    });

            HttpResponse<String> response = face.send(request.build());

            assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        }
    }

    private static SdkHttpRequest signed(String uri) {
        SdkHttpRequest plain = SdkHttpRequest.builder()
                .method(SdkHttpMethod.GET)
                .uri(URI.create(uri))
                .build();
        return AwsV4HttpSigner.create()
                .sign(SignRequest.builder(AwsCredentialsIdentity.create(TestKeys.ID, TestKeys.SECRET))
                        .request(plain)
                        .payload(() -> new ByteArrayInputStream(new byte[0]))
                        .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, "sqs")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1")
                        .build())
                .request();
    }
}
