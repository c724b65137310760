package io.sluice.node.edge.wire;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.linecorp.armeria.common.RequestHeaders;
import io.sluice.node.edge.wire.codec.XmlText;
import io.sluice.node.edge.wire.shape.ServiceModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Refuses calls of the AWS services that Sluice lacks, so that a program with one endpoint for all of AWS learns the
 * cause. The credential scope names the service. The status is never 404, which S3's clients take for a missing object.
 */
final class OtherServices {
    private static final int BAD_REQUEST = 400;
    private static final String CODE = "UnsupportedService";
    private static final String SMITHY_PROTOCOL = "smithy-protocol";
    private static final Pattern SCOPE = Pattern.compile("(?:/|%2F)([a-z0-9-]{1,64})(?:/|%2F)aws4_request");

    private final List<ServiceModel> served;

    OtherServices(List<ServiceModel> served) {
        this.served = List.copyOf(served);
    }

    /** Empty unless the request is signed for another service, and names none of ours as its target. */
    Optional<WireResponse> refusal(RequestHeaders request) {
        Matcher scope = SCOPE.matcher(request.get("authorization", request.path()));
        if (!scope.find()) {
            return Optional.empty();
        }
        String service = scope.group(1);
        String target = request.get("x-amz-target", "");
        boolean ours = served.stream()
                .anyMatch(model -> model.signingName().equals(service) || target.startsWith(model.target() + "."));
        return ours ? Optional.empty() : Optional.of(response(request, service));
    }

    private WireResponse response(RequestHeaders request, String service) {
        String text = "Sluice does not serve '" + service + "', only "
                + served.stream().map(ServiceModel::signingName).collect(Collectors.joining(", "))
                + ". Give each service its own endpoint, as with AWS_ENDPOINT_URL_SQS.";
        String type = request.get("content-type", "");
        if (service.equals("s3")) {
            return xml(error(new XmlText(), text));
        }
        if (type.startsWith("application/x-www-form-urlencoded") || service.matches("route53|cloudfront")) {
            return xml(error(new XmlText().open("ErrorResponse"), text).close("ErrorResponse"));
        }
        boolean cbor = request.contains(SMITHY_PROTOCOL);
        try {
            byte[] body = (cbor ? new CBORMapper() : new ObjectMapper())
                    .writeValueAsBytes(new TreeMap<>(Map.of("__type", CODE, "message", text)));
            return cbor
                    ? WireResponse.of(BAD_REQUEST, "application/cbor", body).withHeader(SMITHY_PROTOCOL, "rpc-v2-cbor")
                    : WireResponse.of(BAD_REQUEST, WireResponse.JSON, body).withHeader("x-amzn-errortype", CODE);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("two texts can always be written", e);
        }
    }

    private static XmlText error(XmlText xml, String text) {
        return xml.open("Error").element("Code", CODE).element("Message", text).close("Error");
    }

    private static WireResponse xml(XmlText xml) {
        return WireResponse.of(BAD_REQUEST, WireResponse.XML, xml.bytes());
    }
}
