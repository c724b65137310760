package io.sluice.node.api.stream;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.model.Bytes;
import java.nio.ByteBuffer;
import java.util.List;

/** What a queue holds of a record. Its size lets a receive bound the response before it reads anything. */
public record RecordReference(int shard, long number, int dataBytes) {
    public static RecordReference to(ShardRecord record) {
        SequenceNumber sequence = SequenceNumber.of(record);
        return new RecordReference(
                sequence.shard(), sequence.number(), record.getData().size());
    }

    public static RecordReference parse(Bytes payload, PayloadCipher cipher) {
        ByteBuffer body = Payloads.parse(payload, cipher).getBody().asReadOnlyByteBuffer();
        return new RecordReference(body.getInt(), body.getLong(), body.getInt());
    }

    /** A message like any other, so that surveys of encryption keys need not know it. */
    public Bytes payload(PayloadCipher cipher) {
        byte[] body = ByteBuffer.allocate(16)
                .putInt(shard)
                .putLong(number)
                .putInt(dataBytes)
                .array();
        return cipher.encrypt(Payloads.encode(body, new byte[0], List.of(), "", "", "", ""));
    }
}
