// Command porcupine reads a history of transactions as JSON from stdin, and prints Porcupine's verdict: Ok, Illegal, or
// Unknown after a timeout.
//
// Each transaction is one operation on one object, the whole database. Linearizability of that object is strict
// serializability. The types mirror ../program.ts, and the model shares no code with the store.
package main

import (
	"encoding/json"
	"fmt"
	"hash/maphash"
	"log"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

const valueLimit = 1_000_000

type listOptions struct {
	Prefix, From  string
	After, Before *string
	Limit, Equals *int
	Reverse       bool
}

type step struct {
	Type, Table, Key string
	Value            int
	Modulus          int
	DueDivisor       int
	Options          listOptions
}

type row struct {
	Key   string
	Value int
}

type output struct {
	Reads     [][]row
	HasThrown bool
}

type operation struct {
	Program          []step
	Output           output
	BeganMs, EndedMs float64
}

type cell struct{ table, key string }

type database map[cell]int

func (state database) get(table, key string) []row {
	if value, isPresent := state[cell{table, key}]; isPresent {
		return []row{{key, value}}
	}
	return nil
}

func (state database) list(table string, options listOptions) []row {
	var rows []row
	for at, value := range state {
		isAbove := at.key >= options.From && (options.After == nil || at.key > *options.After)
		isBelow := options.Before == nil || at.key < *options.Before
		if at.table == table && strings.HasPrefix(at.key, options.Prefix) && isAbove && isBelow {
			rows = append(rows, row{at.key, value})
		}
	}
	slices.SortFunc(rows, func(one, other row) int { return strings.Compare(one.Key, other.Key) })
	return page(rows, options)
}

// lookup lists rows by the remainders of their values, and then by key.
func (state database) lookup(table string, modulus int, options listOptions) []row {
	rows := slices.DeleteFunc(state.list(table, listOptions{}), func(each row) bool {
		return options.Equals != nil && each.Value%modulus != *options.Equals
	})
	slices.SortStableFunc(rows, func(one, other row) int { return one.Value%modulus - other.Value%modulus })
	return page(rows, options)
}

func page(rows []row, options listOptions) []row {
	if options.Reverse {
		slices.Reverse(rows)
	}
	if options.Limit != nil {
		rows = rows[:min(len(rows), *options.Limit)]
	}
	return rows
}

// run executes a program alone. It returns its output and the next state.
func run(before database, program []step) (output, database) {
	state := maps.Clone(before)
	var reads [][]row
	sum := 0
	read := func(rows []row) {
		reads = append(reads, rows)
		for _, found := range rows {
			sum += found.Value
		}
	}
	for _, next := range program {
		switch next.Type {
		case "get":
			read(state.get(next.Table, next.Key))
		case "list":
			read(state.list(next.Table, next.Options))
		case "lookup":
			read(state.lookup(next.Table, next.Modulus, next.Options))
		case "expire":
			value, isPresent := state[cell{next.Table, next.Key}]
			if !isPresent || next.DueDivisor == 0 || value%next.DueDivisor != 0 {
				// No recorded sweep has thrown, so it cannot have run in this state.
				return output{reads, true}, before
			}
			delete(state, cell{next.Table, next.Key})
		case "set":
			state[cell{next.Table, next.Key}] = (next.Value + sum) % valueLimit
		case "delete":
			delete(state, cell{next.Table, next.Key})
		case "throwIfOdd":
			if sum%2 == 1 {
				return output{reads, true}, before
			}
		default:
			log.Fatalf("unknown step %q", next.Type)
		}
	}
	return output{reads, false}, state
}

var seed = maphash.MakeSeed()

var model = porcupine.Model{
	Init: func() any { return database{} },
	Step: func(state, program, observed any) (bool, any) {
		expected, next := run(state.(database), program.([]step))
		actual := observed.(output)
		return actual.HasThrown == expected.HasThrown && slices.EqualFunc(actual.Reads, expected.Reads, slices.Equal), next
	},
	Equal: func(one, other any) bool { return maps.Equal(one.(database), other.(database)) },
	Hash: func(state any) (hash uint64) {
		for at, value := range state.(database) {
			hash += maphash.Comparable(seed, at) * uint64(value+1)
		}
		return hash
	},
}

func main() {
	var operations []operation
	if err := json.NewDecoder(os.Stdin).Decode(&operations); err != nil {
		log.Fatal(err)
	}
	var history []porcupine.Operation
	for _, each := range operations {
		began, ended := int64(each.BeganMs*1e6), int64(each.EndedMs*1e6)
		history = append(history, porcupine.Operation{Input: each.Program, Output: each.Output, Call: began, Return: ended})
	}
	fmt.Println(porcupine.CheckOperationsTimeout(model, history, 4*time.Minute))
}
