package io.sluice.node.app;

import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.ServerErrorHandler;
import com.linecorp.armeria.server.ServiceConfig;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.sluice.node.edge.wire.UnavailableResponse;
import io.sluice.node.edge.wire.WireIds;
import io.sluice.node.edge.wire.codec.WireDates;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * Error responses of the HTTP port for requests that reach no AWS protocol: they time out, the HTTP library cannot
 * parse them, or nothing is being served. Each has a request id and a date, as every AWS response, and only the status
 * as its text. Thread-safe.
 */
final class HttpRejections implements ServerErrorHandler {
    private final WireIds ids = new WireIds(new SecureRandom());
    private final WireDates dates;

    HttpRejections(WireDates dates) {
        this.dates = dates;
    }

    /** Unlike the others, this one has the form of the caller's protocol. */
    HttpResponse unavailable(RequestHeaders request) {
        return UnavailableResponse.to(request, ids.fresh(), dates.now());
    }

    HttpResponse of(HttpStatus status) {
        return rendered(status).toHttpResponse();
    }

    @Override
    public @Nullable HttpResponse onServiceException(ServiceRequestContext context, Throwable cause) {
        // Null lets the library choose the status and then call renderStatus.
        return null;
    }

    @Override
    public AggregatedHttpResponse renderStatus(
            @Nullable ServiceRequestContext context,
            ServiceConfig config,
            @Nullable RequestHeaders headers,
            HttpStatus status,
            @Nullable String description,
            @Nullable Throwable cause) {
        return rendered(status);
    }

    private AggregatedHttpResponse rendered(HttpStatus status) {
        ResponseHeaders headers = ResponseHeaders.builder(status)
                .contentType(MediaType.PLAIN_TEXT_UTF_8)
                .set(WireIds.HEADER, ids.fresh())
                .set(HttpHeaderNames.DATE, dates.now())
                .build();
        return AggregatedHttpResponse.of(headers, HttpData.ofUtf8(status.toString()));
    }
}
