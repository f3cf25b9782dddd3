// Package commands has what the Go programs share: where they work, and how commands reach them.
package commands

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// Partitions is the number of partitions of the topic that a program works with.
const Partitions = 3

// Bootstrap has the brokers' addresses, Topic the name of the topic and of the consumer group.
var Bootstrap, Topic = strings.Split(os.Args[1], ","), os.Args[2]

// Login is how a program logs in over TLS.
type Login struct {
	Mechanism, User, Password string
	TLS                       *tls.Config
}

// FindLogin returns nil where a program uses neither TLS nor a login.
func FindLogin() (*Login, error) {
	mechanism := os.Getenv("CLIENT_MECHANISM")
	if mechanism == "" {
		return nil, nil
	}
	authorities, err := os.ReadFile(os.Getenv("CLIENT_CA"))
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(authorities)
	return &Login{mechanism, os.Getenv("CLIENT_USER"), os.Getenv("CLIENT_PASSWORD"), &tls.Config{RootCAs: trusted}}, err
}

// Client does what a program is asked to do; see the package's README.
type Client interface {
	Create(retentionMs string) error
	Describe() (partitions, replicas int, retentionMs string, err error)
	Alter(retentionMs string) error
	Produce(first, count int) error
	Consume(count int) ([]string, error)
	Committed() ([]int64, error)
	Search(timeMs int64) ([]int64, error)
	Delete() error
	Topics() ([]string, error)
}

// Record is how a record is written in a response.
func Record(partition int32, offset int64, value []byte) string {
	return fmt.Sprintf("%d:%d:%s", partition, offset, value)
}

// Serve runs the commands on stdin, one after the other.
func Serve(client Client) {
	input := bufio.NewScanner(os.Stdin)
	for input.Scan() {
		words := strings.Fields(input.Text())
		response, err := run(client, words[0], words[1:])
		if err != nil {
			fmt.Println("!", strings.ReplaceAll(err.Error(), "\n", " "))
			continue
		}
		fmt.Println(strings.TrimSpace("= " + strings.Trim(fmt.Sprint(response), "[]")))
	}
}

func run(client Client, name string, arguments []string) (any, error) {
	numbers := make([]int, len(arguments))
	for index, argument := range arguments {
		numbers[index], _ = strconv.Atoi(argument)
	}
	switch name {
	case "create":
		return "", client.Create(arguments[0])
	case "describe":
		partitions, replicas, retentionMs, err := client.Describe()
		return fmt.Sprint(partitions, " ", replicas, " ", retentionMs), err
	case "alter":
		return "", client.Alter(arguments[0])
	case "produce":
		return "", client.Produce(numbers[0], numbers[1])
	case "consume":
		return client.Consume(numbers[0])
	case "committed":
		return client.Committed()
	case "search":
		return client.Search(int64(numbers[0]))
	case "delete":
		return "", client.Delete()
	case "topics":
		return client.Topics()
	}
	return nil, fmt.Errorf("there is no command %s", name)
}
