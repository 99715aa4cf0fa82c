package ordinal

import "time"

// WithFirstAttempt keeps a busy machine from adding a timeout to a test's script.
func WithFirstAttempt(limit time.Duration) Option { return func(c *config) { c.firstAttempt = limit } }

// WithOutcomeGrace sets how long a withdrawn placement waits for its answer.
func WithOutcomeGrace(grace time.Duration) Option { return func(c *config) { c.outcomeGrace = grace } }
