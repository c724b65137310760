package sluice

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheAuthoritySystemAsksForTLSAndNamesNoFile(t *testing.T) {
	t.Setenv("SLUICE_TLS_CA", "system")
	transport, err := Settings{}.transport()
	if err != nil || transport.Info().SecurityProtocol != "tls" {
		t.Fatalf("got %v, %v", transport, err)
	}
}

func TestAFileIsReadByItsByteOrderMark(t *testing.T) {
	file := filepath.Join(t.TempDir(), "key")
	t.Setenv("SLUICE_CREDENTIALS", "")
	t.Setenv("SLUICE_CREDENTIALS_FILE", file)
	read := func(content string) (func() []string, error) {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return Settings{}.headers()
	}
	for _, content := range []string{"a:b\r\n", "\uFEFFa:b", "\xff\xfea\x00:\x00b\x00", "\xfe\xff\x00a\x00:\x00b"} {
		if headers, err := read(content); err != nil || headers()[1] != "Bearer a:b" {
			t.Errorf("%q: %v", content, err)
		}
	}
	if _, err := read("a:\xfcb"); err == nil || !strings.Contains(err.Error(), file) {
		t.Errorf("got %v", err)
	}
}
