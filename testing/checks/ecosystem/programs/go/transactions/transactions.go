// Package transactions has what the Go programs for transactions share.
package transactions

import (
	"bufio"
	"fmt"
	"os"
	"strconv"
	"strings"

	"ecosystem/commands"
)

// Output is where Move writes to, Mover its transactional id and its consumer group.
var Output, Mover = commands.Topic + "-output", commands.Topic + "-mover"

// Client does what a program is asked to do; see the package's README.
type Client interface {
	Write(first, count int, isCommit bool) error
	Move(count int, isCommit bool) ([]string, error)
}

// Serve runs the commands on stdin, one after the other.
func Serve(client Client) {
	input := bufio.NewScanner(os.Stdin)
	for input.Scan() {
		moved, err := run(client, strings.Fields(input.Text()))
		if err != nil {
			fmt.Println("!", strings.ReplaceAll(err.Error(), "\n", " "))
			continue
		}
		fmt.Println(strings.TrimSpace("= " + strings.Join(moved, " ")))
	}
}

func run(client Client, words []string) ([]string, error) {
	isCommit := words[len(words)-1] == "commit"
	first, _ := strconv.Atoi(words[1])
	if words[0] == "move" {
		return client.Move(first, isCommit)
	}
	count, err := strconv.Atoi(words[2])
	if err != nil {
		return nil, err
	}
	return nil, client.Write(first, count, isCommit)
}
