package ordinal

import (
	"slices"
	"strconv"
	"strings"
)

// Amounts has an amount, at least 0, for each dimension. The name of a dimension has 1 to 63 ASCII letters, digits
// or "._/-". You choose the names and their units.
type Amounts map[string]int64

// String returns the store's text form, such as "cpu=500 memory=1024".
func (a Amounts) String() string { return a.terms().String() }

// terms are amounts, ascending by dimension. They are quicker to walk than a map.
type terms []term

type term struct {
	dimension string
	amount    int64
}

func (a Amounts) terms() terms {
	sorted := make(terms, 0, len(a))
	for dimension, amount := range a {
		sorted = append(sorted, term{dimension, amount})
	}
	slices.SortFunc(sorted, func(a, b term) int { return strings.Compare(a.dimension, b.dimension) })
	return sorted
}

func (t terms) String() string {
	text := make([]byte, 0, 64)
	for index, each := range t {
		if index > 0 {
			text = append(text, ' ')
		}
		text = strconv.AppendInt(append(append(text, each.dimension...), '='), each.amount, 10)
	}
	return string(text)
}

func (t terms) check() error {
	for _, each := range t {
		if !isName(each.dimension) {
			return invalid("a dimension is named %q; use 1 to 63 ASCII letters, digits or ._/-", each.dimension)
		}
		if each.amount < 0 {
			return invalid("the amount of %s is %d; give at least 0", each.dimension, each.amount)
		}
	}
	return nil
}

// isName reports whether the text can be a dimension, or the name or value of a pool's label.
func isName(text string) bool {
	return 1 <= len(text) && len(text) <= 63 && !strings.ContainsFunc(text, isForbiddenInName)
}

func isForbiddenInName(c rune) bool {
	return !('a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.ContainsRune("._/-", c))
}

func parseAmounts(text string) Amounts {
	amounts := Amounts{}
	for word := range strings.FieldsSeq(text) {
		dimension, amount, _ := strings.Cut(word, "=")
		amounts[dimension] = parseAmount(amount)
	}
	return amounts
}

// parseAmount reads a number that the store has written.
func parseAmount(text string) int64 {
	amount, _ := strconv.ParseInt(text, 10, 64)
	return amount
}
