package sluice

import (
	"errors"
	"log/slog"
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// Error is a failed call.
type Error struct {
	// Code is Sluice's, such as QueueDoesNotExist, or gRPC's if no node has answered.
	Code    string
	Message string
	cause   error
}

func (e *Error) Error() string { return e.Code + ": " + e.Message }

func (e *Error) Unwrap() error { return e.cause }

// Temporary tells whether the cluster was unreachable or overloaded. The call may have taken effect.
func (e *Error) Temporary() bool {
	return e.nodeFailed() || e.leaderMissing() || e.is("RequestThrottled", "ProvisionedThroughputExceededException")
}

func (e *Error) nodeFailed() bool {
	return e.is("Unavailable", "DeadlineExceeded", "Internal", "Unknown")
}

func (e *Error) leaderMissing() bool { return e.is("ServiceUnavailable", "RequestTimeout") }

func (e *Error) is(codes ...string) bool { return slices.Contains(codes, e.Code) }

func convert(cause error, trailer metadata.MD) *Error {
	told := status.Convert(cause)
	codes := append(trailer.Get("sluice-error-code"), told.Code().String())
	return &Error{Code: codes[0], Message: told.Message(), cause: cause}
}

func isInvalidRequest(err error) bool {
	failure, ok := errors.AsType[*Error](err)
	return ok && status.Code(failure.cause) == codes.InvalidArgument
}

// warn is enough where a message comes again when its lease ends.
func warn(what string, err error) {
	slog.Warn("sluice: "+what, "error", err)
}

func isTemporary(err error) bool {
	failure, ok := errors.AsType[*Error](err)
	return ok && failure.Temporary()
}
