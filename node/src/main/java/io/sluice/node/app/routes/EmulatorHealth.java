package io.sluice.node.app.routes;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import java.util.List;
import java.util.stream.Collectors;

/** Readiness at the URLs that scripts for ElasticMQ and LocalStack wait on, with the members that they look for. */
public final class EmulatorHealth {
    public static final String PATHS = "regex:^/(?:health|_localstack/(?:health|init|init/ready))$";

    private static final List<String> SERVICES = List.of("dynamodb", "firehose", "kinesis", "sns", "sqs", "sts");

    private EmulatorHealth() {}

    /**
     * Scripts search the response as text, so it has LocalStack's blanks and commas. LocalStack calls a service
     * "available" before its first use and "running" afterwards; scripts wait for either word.
     */
    public static HttpResponse answer(String path, boolean ready) {
        String body = path.endsWith("/init")
                ? "{\"completed\": {\"BOOT\": true, \"START\": true, \"READY\": " + ready
                        + ", \"SHUTDOWN\": false}, \"scripts\": []}"
                : "{\"services\": %s, \"installed\": %s, \"completed\": %s, \"scripts\": []}"
                        .formatted(
                                services(ready ? "running" : "starting"),
                                services(ready ? "available" : "starting"),
                                ready);
        return HttpResponse.of(ready ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE, MediaType.JSON_UTF_8, body);
    }

    private static String services(String state) {
        return SERVICES.stream()
                .map(service -> "\"%s\": \"%s\"".formatted(service, state))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
