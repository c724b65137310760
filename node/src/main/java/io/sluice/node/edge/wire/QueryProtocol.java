package io.sluice.node.edge.wire;

import io.sluice.node.edge.wire.codec.Form;
import io.sluice.node.edge.wire.codec.FormReader;
import io.sluice.node.edge.wire.codec.MalformedInputException;
import io.sluice.node.edge.wire.codec.QueryJson;
import io.sluice.node.edge.wire.codec.XmlText;
import io.sluice.node.edge.wire.codec.XmlWriter;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.edge.wire.shape.ServiceModel.Operation;
import io.sluice.node.edge.wire.shape.Structure;
import java.util.Optional;

/**
 * The protocol awsQuery: form parameters in, XML or JSON out.
 *
 * @param form all parameters of the request
 * @param json whether the client accepts JSON
 */
record QueryProtocol(ServiceModel model, Form form, boolean json) implements Protocol {
    private static final int OK = 200;
    /** The error whose text differs from that in the JSON protocol. */
    private static final String NON_EXISTENT_QUEUE = "AWS.SimpleQueueService.NonExistentQueue";

    private static final String NON_EXISTENT_QUEUE_TEXT = "The specified queue does not exist for this wsdl version.";

    @Override
    public Structure read(Operation operation) throws MalformedInputException {
        return FormReader.read(operation.input(), form);
    }

    @Override
    public WireResponse success(Operation operation, Optional<Structure> output, String requestId) {
        if (json) {
            return WireResponse.of(OK, WireResponse.JSON, QueryJson.success(operation.name(), output, requestId));
        }
        String root = operation.name() + "Response";
        XmlText xml = new XmlText().open(root, model.namespace());
        output.ifPresent(said -> new XmlWriter(xml).structure(operation.name() + "Result", said));
        xml.open("ResponseMetadata").element("RequestId", requestId).close("ResponseMetadata");
        return WireResponse.of(OK, WireResponse.XML, xml.close(root).bytes());
    }

    @Override
    public WireResponse failure(WireError fault, String requestId) {
        String text = fault.code().equals(NON_EXISTENT_QUEUE) ? NON_EXISTENT_QUEUE_TEXT : fault.text();
        String type = fault.sender() ? "Sender" : "Receiver";
        if (json) {
            return WireResponse.of(
                    fault.status(), WireResponse.JSON, QueryJson.failure(type, fault.code(), text, requestId));
        }
        XmlText xml = new XmlText().open("ErrorResponse", model.namespace()).open("Error");
        xml.element("Type", type).element("Code", fault.code());
        xml.element("Message", text);
        if (model.name().equals("SQS")) {
            xml.empty("Detail");
        }
        xml.close("Error");
        xml.element("RequestId", requestId).close("ErrorResponse");
        return WireResponse.of(fault.status(), WireResponse.XML, xml.bytes());
    }
}
