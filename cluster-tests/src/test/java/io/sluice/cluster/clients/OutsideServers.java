package io.sluice.cluster.clients;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.TlsKeyPair;
import com.linecorp.armeria.server.Server;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Ports;
import io.sluice.cluster.harness.Prerequisites;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A mail server, an SMS centre, and an HTTPS server for hooks, push services and the cluster's public URL; all on
 * loopback.
 */
final class OutsideServers implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    final Path certificate;
    final GreenMail mail = new GreenMail(new ServerSetup(Ports.free(1).get(0), HOST, "smtp"));
    final SmsCentre sms = new SmsCentre();
    final PushServices push = new PushServices();

    /** What has arrived at {@code /hook/NAME}. */
    final List<AggregatedHttpRequest> hooked = new CopyOnWriteArrayList<>();

    /** The status that hooks give to notifications. */
    volatile int status = 200;

    /** The node behind the public URL. */
    volatile String node = "";

    private final Path password;
    private final Server https;

    OutsideServers(Path directory) throws Exception {
        Prerequisites.requireProgram("openssl", "apt-get install -y openssl");
        certificate = Files.createDirectories(directory).resolve("outside.pem");
        Path key = directory.resolve("outside.key");
        password =
                Files.writeString(directory.resolve("password"), SmsCentre.PASSWORD + "\r\n", StandardCharsets.UTF_16);
        Commands.run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=outside",
                "-addext",
                "subjectAltName=IP:" + HOST,
                "-keyout",
                key.toString(),
                "-out",
                certificate.toString());
        https = Server.builder()
                .https(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .tls(TlsKeyPair.of(key.toFile(), certificate.toFile()))
                .requestTimeoutMillis(0)
                .service(
                        "glob:/SimpleNotificationService-*.pem",
                        (context, request) -> WebClient.of(node).get(request.path()))
                .serviceUnder(
                        "/hook",
                        (context, request) ->
                                HttpResponse.of(request.aggregate().thenApply(this::hook)))
                .serviceUnder(
                        "/",
                        (context, request) -> HttpResponse.of(request.aggregate()
                                .thenApply(whole -> push.answer(
                                        whole, context.sessionProtocol().isMultiplex()))))
                .build();
        https.start().join();
        mail.getSmtp().getServerSetup().setServerStartupTimeout(60_000);
        mail.start();
        mail.setUser("sluice@example.org", "sluice", SmsCentre.PASSWORD);
    }

    String url() {
        return "https://" + HOST + ":" + https.activeLocalPort();
    }

    ClusterPlan plan() {
        ClusterPlan plan = ClusterPlan.ofThree()
                .with("SLUICE_EDGE_PUBLIC_URL", url())
                .with("SLUICE_ACCESS_SEALING_FILE", certificate.toString());
        Map<String, Object> settings = Map.of(
                "ALLOWED_NETWORKS",
                List.of(HOST),
                "CA_FILE",
                certificate,
                "SMTP_URL",
                "smtp://sluice@" + HOST + ":" + mail.getSmtp().getPort(),
                "SMTP_PASSWORD_FILE",
                password,
                "SMS_URL",
                "smpp://sluice@" + HOST + ":" + sms.port,
                "SMS_PASSWORD_FILE",
                password,
                "FCM_URL",
                url(),
                "FCM_TOKEN_URL",
                url() + "/token",
                "APNS_URL",
                url());
        for (Map.Entry<String, Object> setting : settings.entrySet()) {
            plan = plan.with(
                    "SLUICE_TOPICS_" + setting.getKey(), setting.getValue().toString());
        }
        return plan;
    }

    private HttpResponse hook(AggregatedHttpRequest request) {
        hooked.add(request);
        return HttpResponse.of(request.headers().contains("x-amz-sns-message-type", "Notification") ? status : 200);
    }

    @Override
    public void close() throws IOException {
        https.close();
        mail.stop();
        sms.close();
    }
}
