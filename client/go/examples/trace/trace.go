package main

import (
	"encoding/csv"
	"fmt"
	"os"
	"strconv"

	"example.com/ordinal"
)

// resources are in thousandths of a CPU, MiB, and thousandths of a GPU.
type resources struct{ cpu, memory, gpu int64 }

func (r resources) plus(other resources) resources {
	return resources{r.cpu + other.cpu, r.memory + other.memory, r.gpu + other.gpu}
}

func (r resources) minus(other resources) resources {
	return resources{r.cpu - other.cpu, r.memory - other.memory, r.gpu - other.gpu}
}

func (r resources) covers(other resources) bool {
	return r.gpu >= other.gpu && r.cpu >= other.cpu && r.memory >= other.memory
}

func (r resources) amounts() ordinal.Amounts {
	return ordinal.Amounts{"cpu": r.cpu, "memory": r.memory, "gpu": r.gpu}
}

// A trace has the capacities of the nodes, and the requests that tasks make in turn.
type trace struct{ nodes, requests []resources }

func (t trace) need(task int64) resources { return t.requests[task%int64(len(t.requests))] }

func readTrace(nodes, pods string) (t trace, err error) {
	t.nodes, err = readRows(nodes, func(column func(string) int64) resources {
		return resources{column("cpu_milli"), column("memory_mib"), 1000 * column("gpu")}
	})
	if err != nil {
		return t, err
	}
	t.requests, err = readRows(pods, func(column func(string) int64) resources {
		return resources{column("cpu_milli"), column("memory_mib"), column("num_gpu") * column("gpu_milli")}
	})
	return t, err
}

// readRows reads a CSV file whose first line names the columns.
func readRows(name string, convert func(column func(string) int64) resources) ([]resources, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	lines, err := csv.NewReader(file).ReadAll()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if len(lines) < 2 {
		return nil, fmt.Errorf("%s has no rows; name a file of the openb trace", name)
	}
	var rows []resources
	for number, line := range lines[1:] {
		rows = append(rows, convert(func(column string) int64 {
			for index, title := range lines[0] {
				if value, failed := strconv.ParseInt(line[index], 10, 64); title == column && failed == nil {
					return value
				}
			}
			err = fmt.Errorf("line %d of %s has no number in the column %s", number+2, name, column)
			return 0
		}))
	}
	return rows, err
}
