package sluice

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"regexp"
	"strings"
	"time"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
)

// Settings tell how to reach a cluster. What is left out comes from the variables of the command line.
type Settings struct {
	Endpoints   []string      // HOST:PORT of each node
	Credentials string        // ID:SECRET
	TLS         *tls.Config   // instead of SLUICE_TLS_CA, SLUICE_TLS_CERT and SLUICE_TLS_KEY
	Timeout     time.Duration // for a call with all its attempts, and for a producer's entry; a minute by default

	// DialOptions follow the client's own. Interceptors among them see each attempt.
	DialOptions []grpc.DialOption
	// Tracing passes trace context from producers to workers; see [TraceWith].
	Tracing *Tracing

	// TokenFile has an OIDC token, which is used if there are no credentials. It is read again every second.
	TokenFile string
	// Role is the name or ARN of the role to assume, if the token fits several.
	Role string
}

func (s Settings) addresses() ([]string, error) {
	list := cmp.Or(strings.Join(s.Endpoints, ","), os.Getenv("SLUICE_ENDPOINTS"),
		"127.0.0.1:4565,127.0.0.1:4575,127.0.0.1:4585")
	if !regexp.MustCompile(`^\s*([^/,\s]+:\d+[,\s]*)+$`).MatchString(list) {
		return nil, fmt.Errorf("endpoints are written HOST:PORT,HOST:PORT, not %q", list)
	}
	return strings.Fields(strings.ReplaceAll(list, ",", " ")), nil
}

func (s Settings) headers() (func() []string, error) {
	key, source := strings.TrimSpace(cmp.Or(s.Credentials, os.Getenv("SLUICE_CREDENTIALS"))), ""
	if key == "" {
		file := os.Getenv("SLUICE_CREDENTIALS_FILE")
		if file == "" {
			return s.tokenHeaders()
		}
		content, err := readText(file)
		if err != nil {
			return nil, err
		}
		key, source = string(content), file+": "
	}
	if !regexp.MustCompile(`^[!-~]+:[!-~]+$`).MatchString(key) {
		return nil, fmt.Errorf("%scredentials are written ID:SECRET", source)
	}
	headers := []string{"authorization", "Bearer " + key}
	return func() []string { return headers }, nil
}

func (s Settings) transport() (credentials.TransportCredentials, error) {
	if s.TLS != nil {
		return credentials.NewTLS(s.TLS), nil
	}
	ca, cert, key := os.Getenv("SLUICE_TLS_CA"), os.Getenv("SLUICE_TLS_CERT"), os.Getenv("SLUICE_TLS_KEY")
	if ca+cert+key == "" {
		return insecure.NewCredentials(), nil
	}
	config := &tls.Config{}
	if ca != "" && ca != "system" {
		config.RootCAs = x509.NewCertPool()
		if pem, err := readText(ca); !config.RootCAs.AppendCertsFromPEM(pem) {
			return nil, cmp.Or(err, fmt.Errorf("%s is not PEM", ca))
		}
	}
	if cert+key != "" {
		certPEM, certErr := readText(cert)
		keyPEM, keyErr := readText(key)
		pair, err := tls.X509KeyPair(certPEM, keyPEM)
		if err != nil {
			return nil, fmt.Errorf("SLUICE_TLS_CERT and SLUICE_TLS_KEY: %w", cmp.Or(certErr, keyErr, err))
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return credentials.NewTLS(config), nil
}

// readText honours a byte-order mark. Callers accept only ASCII, but PEM allows any bytes around its blocks.
func readText(file string) ([]byte, error) {
	content, err := os.ReadFile(file)
	if err == nil {
		content, _, err = transform.Bytes(unicode.BOMOverride(unicode.UTF8.NewDecoder()), content)
	}
	return bytes.TrimSpace(content), err
}
