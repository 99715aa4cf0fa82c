package ordinal

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"os"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// TLSFiles names the PEM files of a client. One file may hold everything, as those of "ordinal cert" do.
type TLSFiles struct {
	// Cert has the client's certificate and its chain. Without it, the client presents none.
	Cert string
	// Key has the private key. The default is Cert.
	Key string
	// CA has the authorities to trust, or is "system". The default is the chain in Cert, or else "system".
	CA string
}

func (f TLSFiles) load() (*tls.Config, error) {
	config := new(tls.Config)
	if f.Cert != "" {
		if err := f.loadIdentity(config); err != nil {
			return nil, denied("cannot use the certificate %s: %v; name PEM files with a certificate and its key", f.Cert, err)
		}
	} else if f.Key != "" {
		return nil, invalid("the key %s has no certificate; name its file too", f.Key)
	}
	switch f.CA {
	case "":
	case "system":
		config.RootCAs = nil
	default:
		authorities, err := readText(f.CA)
		if err != nil {
			return nil, denied("%v; name the PEM file of the store's certificate authority", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(authorities) {
			return nil, denied("%s has no certificate; name the PEM file of the store's certificate authority", f.CA)
		}
	}
	return config, nil
}

// loadIdentity sets the client's certificate, and trusts the rest of its chain.
func (f TLSFiles) loadIdentity(config *tls.Config) error {
	chain, err := readText(f.Cert)
	if err != nil {
		return err
	}
	key, err := readText(cmp.Or(f.Key, f.Cert))
	if err != nil {
		return err
	}
	identity, err := tls.X509KeyPair(chain, key)
	if err != nil {
		return err
	}
	// Otherwise, a certificate from the wrong authority would be left out silently.
	config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &identity, nil }
	for _, encoded := range identity.Certificate[1:] {
		authority, err := x509.ParseCertificate(encoded)
		if err != nil {
			return err
		}
		config.RootCAs = cmp.Or(config.RootCAs, x509.NewCertPool())
		config.RootCAs.AddCert(authority)
	}
	return nil
}

// tokenIn reads the file for each request, so a renewed token takes effect at once.
func tokenIn(file string) func() (string, error) {
	return func() (string, error) {
		token, err := readText(file)
		return strings.TrimSpace(string(token)), err
	}
}

// readText returns a file in UTF-8. A byte order mark may name another encoding.
func readText(file string) ([]byte, error) {
	saved, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), saved)
	if err != nil || bytes.IndexByte(text, 0) >= 0 {
		return nil, fmt.Errorf("%s is not text in UTF-8, or in UTF-16 with a byte order mark; save the file as UTF-8", file)
	}
	return text, nil
}

func isLoopback(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return host == "localhost" || net.ParseIP(host).IsLoopback()
}
