package io.sluice.client;

import io.sluice.api.v1.ActivateEncryptionKeyRequest;
import io.sluice.api.v1.EncryptionServiceGrpc;
import io.sluice.api.v1.ListEncryptionKeysRequest;
import io.sluice.api.v1.RetireEncryptionKeyRequest;
import java.time.Duration;
import java.util.List;

/** Chooses the keys of encryption at rest. The keys are in a file on each node, and never travel. */
public final class EncryptionClient {
    private static final Duration WORK = Duration.ofSeconds(12);

    private final PromptCalls calls;

    EncryptionClient(PromptCalls calls) {
        this.calls = calls;
    }

    /**
     * A key.
     *
     * @param state {@code active}, {@code former} or {@code unused}
     * @param missingOn the running nodes whose files lack it
     */
    public record Key(String id, String state, List<String> missingOn) {}

    public List<Key> keys() {
        var answer = calls.work(
                EncryptionServiceGrpc.getListEncryptionKeysMethod(),
                ListEncryptionKeysRequest.getDefaultInstance(),
                Duration.ZERO);
        return answer.getKeysList().stream()
                .map(key -> new Key(key.getKeyId(), key.getState(), List.copyOf(key.getMissingOnList())))
                .toList();
    }

    /** Encrypts all new data with a key, and returns its id. An empty id stands for the last key in the file. */
    public String activate(String id) {
        var request = ActivateEncryptionKeyRequest.newBuilder().setKeyId(id);
        return calls.work(EncryptionServiceGrpc.getActivateEncryptionKeyMethod(), request.build(), WORK)
                .getKeyId();
    }

    /** Lets nodes run without a former key. What it encrypted is unreadable once it leaves their files. */
    public void retire(String id) {
        var request = RetireEncryptionKeyRequest.newBuilder().setKeyId(id);
        calls.work(EncryptionServiceGrpc.getRetireEncryptionKeyMethod(), request.build(), WORK);
    }
}
