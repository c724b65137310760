package io.sluice.node.state.sendkey;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.command.codec.ValueCodec;
import io.sluice.record.v1.KeptKeyRecord;
import io.sluice.record.v1.KeysDueRecord;

/** The messages that idempotency keys are stored as. */
@GenerateCodec
interface SendKeyRowsCodec extends ValueCodec {
    MessageCodec<SendKeyRow, KeptKeyRecord> sendKey();

    MessageCodec<SendKeysDueRow, KeysDueRecord> sendKeysDue();
}
