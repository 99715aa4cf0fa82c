package ordinal

import (
	"math"
	"time"
)

// WithFirstAttempt keeps a busy machine from adding a timeout to a test's script.
func WithFirstAttempt(limit time.Duration) Option { return func(c *config) { c.firstAttempt = limit } }

// WithFirstSilence keeps a stream from leaving a silent replica soon.
func WithFirstSilence(limit time.Duration) Option { return func(c *config) { c.firstSilence = limit } }

// WithOutcomeGrace sets how long a withdrawn placement waits for its answer.
func WithOutcomeGrace(grace time.Duration) Option { return func(c *config) { c.outcomeGrace = grace } }

// WithMembersPause sets how often the client asks for the members.
func WithMembersPause(pause time.Duration) Option { return func(c *config) { c.membersPause = pause } }

// WithCampaignPause sets how often a candidate tries again while no change of the key is reported.
func WithCampaignPause(pause time.Duration) Option {
	return func(c *config) { c.campaignPause = pause }
}

// WithRevokeGrace sets how long Close waits for the revocations in the background.
func WithRevokeGrace(grace time.Duration) Option { return func(c *config) { c.revokeGrace = grace } }

// WithRenewalsPerTTL lets a test see the renewals of a lease that no busy machine loses.
func WithRenewalsPerTTL(count int) Option { return func(c *config) { c.renewalsPerTTL = count } }

// WithLateGrants makes each grant count as one that has waited in the store.
func WithLateGrants() Option { return func(c *config) { c.lateGrantDivisor = math.MaxInt } }
