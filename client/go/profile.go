package ordinal

import (
	"os"
	"path/filepath"
	"strings"
)

// variablesOf returns a lookup of the variables of a profile, or without one, of the process.
func variablesOf(profile string) (func(name string) string, error) {
	if profile == "" {
		return func(name string) string { return strings.TrimSpace(os.Getenv(name)) }, nil
	}
	script, err := os.ReadFile(filepath.Join(profile, "env"))
	if err != nil {
		return nil, invalid("%v; name a folder that 'ordinal node profile create' has written", err)
	}
	variables := map[string]string{}
	for line := range strings.Lines(string(script)) {
		if assignment, ok := strings.CutPrefix(line, "export "); ok {
			name, value, _ := strings.Cut(firstShellWord(strings.TrimSpace(assignment)), "=")
			variables[name] = strings.ReplaceAll(value, "$ordinal_profile", profile)
		}
	}
	return func(name string) string { return variables[name] }, nil
}

// firstShellWord removes quotes and backslashes, and stops at the first space outside of them.
func firstShellWord(text string) string {
	var word strings.Builder
	var quote rune
	escaped := false
	for _, char := range text {
		switch {
		case escaped:
			word.WriteRune(char)
			escaped = false
		case char == '\\' && quote != '\'':
			escaped = true
		case char == quote:
			quote = 0
		case quote == 0 && (char == '\'' || char == '"'):
			quote = char
		case quote == 0 && char == ' ':
			return word.String()
		default:
			word.WriteRune(char)
		}
	}
	return word.String()
}
