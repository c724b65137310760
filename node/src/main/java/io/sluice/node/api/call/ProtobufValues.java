package io.sluice.node.api.call;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** Counts the values of a protobuf message without parsing it. The limit is {@link CallMemory#VALUES_MAX}. */
public final class ProtobufValues {
    /** Protobuf's own limit; its parser refuses what is deeper. */
    private static final int DEPTH_MAX = 100;

    private ProtobufValues() {}

    public static boolean areTooMany(byte[] bytes, Descriptor type) throws IOException {
        return count(CodedInputStream.newInstance(bytes), type, 0, 0) > CallMemory.VALUES_MAX;
    }

    /** Adds the values of one message to those before it, and stops beyond the limit. */
    private static int count(CodedInputStream in, Descriptor type, int depth, int before) throws IOException {
        int values = before;
        for (int tag = in.readTag(); tag != 0 && values <= CallMemory.VALUES_MAX; tag = in.readTag()) {
            values++;
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            if (field != null && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                values = countContent(in, field, depth, values);
            } else if (wireType != WireFormat.WIRETYPE_START_GROUP && wireType != WireFormat.WIRETYPE_END_GROUP) {
                in.skipField(tag); // not a whole group, whose fields must be counted
            }
        }
        return values;
    }

    private static int countContent(CodedInputStream in, FieldDescriptor field, int depth, int before)
            throws IOException {
        int length = in.readRawVarint32();
        int outer = in.pushLimit(length);
        int values = before + (field.isPackable() ? length : 0);
        if (field.getType() == FieldDescriptor.Type.MESSAGE && depth < DEPTH_MAX) {
            values = count(in, field.getMessageType(), depth + 1, values);
        }
        in.skipRawBytes(in.getBytesUntilLimit());
        in.popLimit(outer);
        return values;
    }
}
