package tree

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
)

func TestEveryVersionStaysEqualToItsModel(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	versions, models := []Map[int]{{}}, []map[string]int{{}}
	for step := range 500 {
		key, model := strconv.Itoa(random.IntN(60)), maps.Clone(models[step])
		next := versions[step].With(key, step)
		if model[key] = step; random.IntN(3) == 0 {
			next = versions[step].Without(key)
			delete(model, key)
		}
		versions, models = append(versions, next), append(models, model)
	}
	for step, model := range models {
		var keys []string
		for key, value := range versions[step].From("3") {
			if found, ok := versions[step].Get(key); !ok || found != value || value != model[key] {
				t.Fatalf("version %d has %d under %s, want %d", step, value, key, model[key])
			}
			keys = append(keys, key)
		}
		want := slices.DeleteFunc(slices.Sorted(maps.Keys(model)), func(key string) bool { return key < "3" })
		if !slices.Equal(keys, want) {
			t.Fatalf("version %d has %v, want %v", step, keys, want)
		}
	}
}
