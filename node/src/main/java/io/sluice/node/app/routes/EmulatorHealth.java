package io.sluice.node.app.routes;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import java.util.List;
import java.util.stream.Collectors;

/** Readiness at the URLs that scripts for ElasticMQ and LocalStack wait on, with the members that they look for. */
public final class EmulatorHealth {
    public static final String PATHS = "regex:^/(?:health|_localstack/(?:health|init/ready))$";

    private static final List<String> SERVICES = List.of("dynamodb", "kinesis", "sns", "sqs", "sts");

    private EmulatorHealth() {}

    /** Has a blank after each colon, as LocalStack's has: scripts search it as text. */
    public static HttpResponse answer(boolean ready) {
        String services = SERVICES.stream()
                .map(service -> "\"%s\": \"%s\"".formatted(service, ready ? "running" : "starting"))
                .collect(Collectors.joining(", "));
        return HttpResponse.of(
                ready ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE,
                MediaType.JSON_UTF_8,
                "{\"services\": {" + services + "}, \"completed\": " + ready + "}");
    }
}
