import grpc

LEADER_MISSING = {"ServiceUnavailable", "RequestTimeout"}
_PASSING = {*LEADER_MISSING, "RequestThrottled", "ProvisionedThroughputExceededException"}
NODE_FAILED = {"UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED", "INTERNAL", "UNKNOWN"}


class SluiceError(Exception):
    """A failed call. `code` is Sluice's, such as QueueDoesNotExist, or gRPC's if no node has answered."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(code, message)
        self.code = code
        self.message = message

    def __str__(self) -> str:
        return f"{self.code}: {self.message}"

    @property
    def temporary(self) -> bool:
        """Whether the cluster was unreachable or overloaded. The call may have taken effect."""
        return self.code in _PASSING or self.code in NODE_FAILED


class Reject(Exception):
    """Raised by a handler whose message can never succeed. It becomes a dead letter at once, with this reason.

    Without a dead-letter queue the message has failed like any other.
    """

    def __init__(self, reason: str) -> None:
        super().__init__(reason)


def require_text(body: object) -> None:
    if not isinstance(body, str | bytes):
        raise TypeError(f"a message's body is a str, not {type(body).__name__}; serialize it, as with json.dumps")


def convert(cause: grpc.RpcError) -> SluiceError:
    assert isinstance(cause, grpc.Call)
    codes = [str(item.value) for item in cause.trailing_metadata() or () if item.key == "sluice-error-code"]
    error = SluiceError(codes[0] if codes else cause.code().name, cause.details() or "")
    error.__cause__ = cause
    return error


def is_invalid_request(error: Exception) -> bool:
    return isinstance(error.__cause__, grpc.Call) and error.__cause__.code() == grpc.StatusCode.INVALID_ARGUMENT
