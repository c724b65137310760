package io.sluice.objects;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Objects in a bucket of S3 or a compatible server. Credentials come from the environment or from AWS's profile files.
 */
public final class S3Store implements ObjectStore {
    private static final Pattern LOCATION = Pattern.compile("s3://([^/]+)/*(.*?)/*");

    /** The object ends before the range begins. */
    private static final int RANGE_NOT_SATISFIABLE = 416;

    private final String bucket;
    private final String prefix;
    private final S3Client s3;

    public S3Store(String location, Optional<URI> endpoint) {
        this(location, endpoint, "", "");
    }

    /** An empty region or profile stands for AWS's default chain. */
    public S3Store(String location, Optional<URI> endpoint, String region, String profile) {
        Matcher parts = LOCATION.matcher(location);
        if (!parts.matches()) {
            throw new IllegalArgumentException("a location in S3 is s3://BUCKET or s3://BUCKET/PREFIX");
        }
        this.bucket = parts.group(1);
        this.prefix = parts.group(2).isEmpty() ? "" : parts.group(2) + "/";
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .region(region.isEmpty() ? region() : Region.of(region))
                // A server that takes no bytes would hold an upload for ever.
                .overrideConfiguration(limits -> limits.apiCallAttemptTimeout(Duration.ofMinutes(5)))
                // Many compatible servers lack AWS's newer checksums; every object carries its own.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED);
        endpoint.ifPresent(url -> builder.endpointOverride(url).forcePathStyle(true));
        if (!profile.isEmpty()) {
            builder.credentialsProvider(ProfileCredentialsProvider.create(profile));
        }
        this.s3 = builder.build();
    }

    @Override
    public void put(String key, byte[] content) throws IOException {
        call(
                "write",
                key,
                () -> s3.putObject(
                        request -> request.bucket(bucket).key(prefix + key).contentMD5(Md5Utils.md5AsBase64(content)),
                        RequestBody.fromContentProvider(
                                ContentStreamProvider.fromByteArrayUnsafe(content),
                                content.length,
                                "application/octet-stream")));
    }

    @Override
    public byte[] get(String key) throws IOException {
        return call(
                "read",
                key,
                () -> s3.getObject(request -> request.bucket(bucket).key(prefix + key), S3Store::readWhole));
    }

    @Override
    public byte[] get(String key, long offset, int length) throws IOException {
        String range = "bytes=" + offset + "-" + (offset + length - 1);
        return call(
                "read",
                key,
                () -> s3.getObject(
                        request -> request.bucket(bucket).key(prefix + key).range(range), S3Store::readWhole));
    }

    @Override
    public List<String> list(String folder) throws IOException {
        String start = prefix + folder + "/";
        return call(
                "list",
                folder,
                () -> s3
                        .listObjectsV2Paginator(
                                request -> request.bucket(bucket).prefix(start))
                        .contents()
                        .stream()
                        .map(object -> object.key().substring(start.length()))
                        .sorted()
                        .toList());
    }

    @Override
    public void delete(String key) throws IOException {
        try {
            call(
                    "delete",
                    key,
                    () -> s3.deleteObject(request -> request.bucket(bucket).key(prefix + key)));
        } catch (Missing expected) {
            // Some compatible servers refuse to delete what is not there.
        }
    }

    @Override
    public void close() {
        s3.close();
    }

    private <R> R call(String verb, String key, Supplier<R> call) throws IOException {
        try {
            return call.get();
        } catch (SdkException e) {
            String text = "cannot " + verb + " s3://" + bucket + "/" + prefix + key + ": " + e.getMessage();
            if (e instanceof SdkServiceException response
                    && (response.statusCode() == HttpStatusCode.NOT_FOUND
                            || response.statusCode() == RANGE_NOT_SATISFIABLE)) {
                throw new Missing(text, e);
            }
            throw mayPass(e) ? new Unavailable(text, e) : new IOException(text, e);
        }
    }

    /** The SDK repeats a download that breaks off only if it is told to. */
    private static byte[] readWhole(GetObjectResponse response, InputStream in) {
        try {
            byte[] content = in.readNBytes(BYTES_MAX);
            Long announced = response.contentLength();
            if (announced != null && content.length < Math.min(announced, BYTES_MAX)) {
                throw new EOFException("got " + content.length + " of " + announced + " bytes");
            }
            return content;
        } catch (IOException e) {
            throw RetryableException.create("the download broke off: " + e.getMessage(), e);
        }
    }

    private static boolean mayPass(SdkException failure) {
        return failure instanceof SdkServiceException answer
                ? answer.statusCode() >= HttpStatusCode.INTERNAL_SERVER_ERROR || answer.isThrottlingException()
                : Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(cause ->
                                cause instanceof IOException || cause instanceof ApiCallAttemptTimeoutException);
    }

    /** Compatible servers need no region, so their users often have none. */
    private static Region region() {
        try {
            return new DefaultAwsRegionProviderChain().getRegion();
        } catch (SdkClientException none) {
            return Region.US_EAST_1;
        }
    }
}
