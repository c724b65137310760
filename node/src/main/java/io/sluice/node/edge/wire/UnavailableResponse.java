package io.sluice.node.edge.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.edge.wire.codec.QueryJson;
import io.sluice.node.edge.wire.codec.XmlText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The retryable error of a node that starts or stops, in the protocol that the caller's headers show. It needs no
 * service model, because those are loaded late.
 */
public final class UnavailableResponse {
    private static final String CODE = "ServiceUnavailable";
    private static final String TEXT = "This node is starting or stopping. Try again, or call another node.";

    private UnavailableResponse() {}

    public static HttpResponse to(RequestHeaders request, String requestId, String date) {
        WireResponse error = error(request, requestId);
        ResponseHeadersBuilder headers = ResponseHeaders.builder(error.status())
                .set("content-type", error.contentType())
                .set(WireIds.HEADER, requestId)
                .set(HttpHeaderNames.DATE, date);
        if (request.contains("x-amzn-query-mode")) {
            headers.set("x-amzn-query-error", CODE + ";Receiver");
        }
        return HttpResponse.of(headers.build(), error.body());
    }

    private static WireResponse error(RequestHeaders request, String requestId) {
        int status = HttpStatus.SERVICE_UNAVAILABLE.code();
        if (request.path().startsWith("/sluice.")) {
            return WireResponse.of(
                    status,
                    WireResponse.JSON,
                    document(new JsonFactory(), "code", ErrorShape.SERVICE_UNAVAILABLE.shapeName()));
        }
        if (request.contains("x-amz-target")) {
            String given = request.get("content-type", "");
            boolean cbor = given.contains("cbor");
            String type = "application/x-amz-" + (cbor ? "cbor" : "json") + (given.contains("1.1") ? "-1.1" : "-1.0");
            return WireResponse.of(
                    status, type, document(cbor ? new CBORFactory() : new JsonFactory(), "__type", CODE + "Exception"));
        }
        if (request.get("accept", "").startsWith("application/json")) {
            return WireResponse.of(status, WireResponse.JSON, QueryJson.failure("Receiver", CODE, TEXT, requestId));
        }
        XmlText xml = new XmlText().open("ErrorResponse").open("Error");
        xml.element("Type", "Receiver")
                .element("Code", CODE)
                .element("Message", TEXT)
                .close("Error");
        xml.element("RequestId", requestId).close("ErrorResponse");
        return WireResponse.of(status, WireResponse.XML, xml.bytes());
    }

    private static byte[] document(JsonFactory format, String field, String code) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = format.createGenerator(bytes)) {
            out.writeStartObject();
            out.writeStringField(field, code);
            out.writeStringField("message", TEXT);
            out.writeEndObject();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }
}
