package ordinal

import (
	"cmp"
	"crypto/tls"
	"log/slog"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

const (
	usualAddresses = "127.0.0.1:7411,127.0.0.1:7412,127.0.0.1:7413"
	usualTimeout   = 30 * time.Second
	timeoutMax     = 24 * time.Hour
)

// An Option configures a [Client].
type Option func(*config)

type config struct {
	addresses      []string
	profile        string
	tls            func() (*tls.Config, error) // Nil means plaintext.
	token          func() (string, error)
	name           string
	timeout        time.Duration
	firstAttempt   time.Duration
	firstSilence   time.Duration // It is the limit with which a stream begins.
	outcomeGrace   time.Duration // It is how long a withdrawn placement waits for its answer.
	membersPause   time.Duration
	campaignPause  time.Duration // A candidate then tries again, in case no change of the key is reported.
	revokeGrace    time.Duration // It is how long Close waits for the revocations in the background.
	renewalsPerTTL int
	// A grant is late if it takes this part of the time to live.
	lateGrantDivisor int
	allowStale       bool
	log              *slog.Logger
}

// WithAddresses names replicas of the store, each as HOST:PORT. The client learns the other members from them.
func WithAddresses(addresses ...string) Option {
	return func(c *config) { c.addresses = append([]string{}, addresses...) }
}

// WithProfile takes the variables from a folder of "ordinal node profile create", and ignores those of the process.
func WithProfile(folder string) Option { return func(c *config) { c.profile = folder } }

// WithTLS encrypts the connections. The files are read for each new connection, so they can be renewed.
func WithTLS(files TLSFiles) Option { return func(c *config) { c.tls = files.load } }

// WithTLSConfig encrypts the connections with certificates that are not in files.
func WithTLSConfig(settings *tls.Config) Option {
	return func(c *config) { c.tls = func() (*tls.Config, error) { return settings, nil } }
}

// WithToken sends a bearer token. Without TLS, the client sends it only to loopback addresses.
func WithToken(token string) Option {
	return WithTokenSource(func() (string, error) { return token, nil })
}

// WithTokenSource is like [WithToken] for a token that changes. Each request calls source, possibly concurrently.
// That includes the requests in the background.
func WithTokenSource(source func() (string, error)) Option {
	return func(c *config) { c.token = source }
}

// WithName sets the name under which operators see the client's sessions. The default is "go".
func WithName(name string) Option { return func(c *config) { c.name = name } }

// WithTimeout limits how long a call retries, even if its context allows more. The default is 30 seconds.
func WithTimeout(timeout time.Duration) Option { return func(c *config) { c.timeout = timeout } }

// WithStaleStreams lets subscriptions, mirrors and watches use a replica that is stalled, such as the last one of a
// store. They may then miss new commits for any time, without an error.
func WithStaleStreams() Option { return func(c *config) { c.allowStale = true } }

// WithLogger sets the logger for warnings about work in the background. The default is [slog.Default].
func WithLogger(log *slog.Logger) Option { return func(c *config) { c.log = log } }

// configure applies the options, and completes them from the environment or the profile.
func configure(options []Option) (config, error) {
	c := config{
		name: "go", timeout: usualTimeout, firstAttempt: 3 * time.Second, outcomeGrace: time.Second,
		firstSilence: silenceMin, membersPause: 2 * time.Second, renewalsPerTTL: 4,
		campaignPause: time.Second, revokeGrace: time.Second, lateGrantDivisor: 2,
	}
	for _, apply := range options {
		apply(&c)
	}
	c.log = cmp.Or(c.log, slog.Default())
	variable, err := variablesOf(c.profile)
	if err != nil {
		return c, err
	}
	if c.addresses == nil {
		list := cmp.Or(variable("ORDINAL_ADDRESSES"), usualAddresses)
		c.addresses = strings.Fields(strings.ReplaceAll(list, ",", " "))
	}
	files := TLSFiles{variable("ORDINAL_TLS_CERT"), variable("ORDINAL_TLS_KEY"), variable("ORDINAL_TLS_CA")}
	if c.tls == nil && files != (TLSFiles{}) {
		c.tls = files.load
	}
	if file := variable("ORDINAL_TOKEN_FILE"); c.token == nil && file != "" {
		c.token = tokenIn(file)
	}
	return c, c.check()
}

func (c config) check() error {
	if len(c.addresses) == 0 || slices.ContainsFunc(c.addresses, isNoAddress) {
		return invalid("the addresses are %q; give each as HOST:PORT", c.addresses)
	}
	if c.timeout <= 0 || c.timeout > timeoutMax {
		return invalid("the timeout is %v; give more than 0, and at most %v", c.timeout, timeoutMax)
	}
	if !utf8.ValidString(c.name) {
		return invalid("the name is %q; give valid UTF-8", c.name)
	}
	if c.tls == nil {
		return nil
	}
	_, err := c.tls()
	return err
}

func isNoAddress(address string) bool {
	_, port, _ := net.SplitHostPort(address)
	_, err := strconv.ParseUint(port, 10, 16)
	return err != nil || strings.Contains(address, "/")
}
