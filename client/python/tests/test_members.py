import unittest
from unittest.mock import Mock, patch

from sluice._group_session import GroupSession
from sluice._stream import Patience
from sluice.api.v1.consume_stream_pb2 import ConsumeStreamResponse, GroupJoin, ShardRecords

BATCH = ShardRecords(lease={"shard_id": "s", "fencing_number": 1}, records=[{"sequence_number": "7"}])


class MembersTest(unittest.TestCase):
    def checkpoints_after(self, *responses):
        """What is checkpointed of a batch during which these responses arrive."""
        with patch("sluice._group_session.Stream") as stream:
            session = GroupSession(Mock(), GroupJoin(), Patience(), lambda checkpoint: None)
        for _ in session._process(BATCH):
            for response in responses:
                session._deliver(response)
        sent = [call.args[0] for call in stream.return_value.send.call_args_list]
        return [request.checkpoint.sequence_number for request in sent if request.HasField("checkpoint")]

    def test_a_batch_is_checkpointed_when_the_next_is_asked_for(self):
        self.assertEqual(self.checkpoints_after(), ["7"])

    def test_a_batch_whose_shard_was_lost_is_not_checkpointed(self):
        self.assertEqual(self.checkpoints_after(ConsumeStreamResponse(lost=BATCH.lease)), [])
