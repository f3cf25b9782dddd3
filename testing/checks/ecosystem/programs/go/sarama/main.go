// Sarama: https://github.com/IBM/sarama
package main

import (
	"context"
	"errors"
	"log"
	"slices"
	"strconv"
	"time"

	"github.com/IBM/sarama"

	"ecosystem/commands"
)

var background = context.Background()

type client struct {
	client   sarama.Client
	admin    sarama.ClusterAdmin
	producer sarama.SyncProducer
	group    sarama.ConsumerGroup
	records  chan read
}

// A record that the group was given, and the session in which it is marked.
type read struct {
	message *sarama.ConsumerMessage
	session sarama.ConsumerGroupSession
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	config := sarama.NewConfig()
	config.Version = sarama.MaxVersion
	config.Net.MaxOpenRequests = 1
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Compression = sarama.CompressionSnappy
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.Retry.Max = 100
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.AutoCommit.Enable = false
	if login := must(commands.FindLogin()); login != nil {
		config.Net.TLS.Enable, config.Net.TLS.Config = true, login.TLS
		config.Net.SASL.Enable, config.Net.SASL.Mechanism = true, sarama.SASLMechanism(login.Mechanism)
		config.Net.SASL.User, config.Net.SASL.Password = login.User, login.Password
		config.Net.SASL.TokenProvider = tokenProvider{login.Password}
		config.Net.SASL.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &scramClient{mechanism: login.Mechanism} }
	}
	connected := must(sarama.NewClient(commands.Bootstrap, config))
	commands.Serve(&client{
		client:   connected,
		admin:    must(sarama.NewClusterAdmin(commands.Bootstrap, config)),
		producer: must(sarama.NewSyncProducerFromClient(connected)),
		records:  make(chan read),
	})
}

func (c *client) Create(retentionMs string) error {
	detail := sarama.TopicDetail{
		NumPartitions:     commands.Partitions,
		ReplicationFactor: 3,
		ConfigEntries:     map[string]*string{"retention.ms": &retentionMs},
	}
	return c.admin.CreateTopic(commands.Topic, &detail, false)
}

func (c *client) Describe() (int, int, string, error) {
	topics, err := c.admin.DescribeTopics([]string{commands.Topic})
	if err != nil {
		return 0, 0, "", err
	}
	if topics[0].Err != sarama.ErrNoError {
		return 0, 0, "", topics[0].Err
	}
	resource := sarama.ConfigResource{
		Type:        sarama.TopicResource,
		Name:        commands.Topic,
		ConfigNames: []string{"retention.ms"},
	}
	entries, err := c.admin.DescribeConfig(resource)
	if err != nil {
		return 0, 0, "", err
	}
	partitions := topics[0].Partitions
	return len(partitions), len(partitions[0].Replicas), entries[0].Value, nil
}

func (c *client) Alter(retentionMs string) error {
	change := map[string]sarama.IncrementalAlterConfigsEntry{
		"retention.ms": {Operation: sarama.IncrementalAlterConfigsOperationSet, Value: &retentionMs},
	}
	return c.admin.IncrementalAlterConfig(sarama.TopicResource, commands.Topic, change, false)
}

func (c *client) Produce(first, count int) error {
	var messages []*sarama.ProducerMessage
	for value := first; value < first+count; value++ {
		for partition := range int32(commands.Partitions) {
			messages = append(messages, &sarama.ProducerMessage{
				Topic:     commands.Topic,
				Partition: partition,
				Value:     sarama.StringEncoder(strconv.Itoa(value)),
			})
		}
	}
	return c.producer.SendMessages(messages)
}

// Setup, Cleanup and ConsumeClaim are what a group calls.
func (c *client) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (c *client) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (c *client) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for {
		select {
		case message, isOpen := <-claim.Messages():
			if !isOpen {
				return nil
			}
			select {
			case c.records <- read{message, session}:
			case <-session.Context().Done():
				return nil
			}
		case <-session.Context().Done():
			return nil
		}
	}
}

func (c *client) Consume(count int) ([]string, error) {
	if c.group == nil {
		group, err := sarama.NewConsumerGroupFromClient(commands.Topic, c.client)
		if err != nil {
			return nil, err
		}
		c.group = group
		go func() {
			// Each call is one session, which ends with a rebalance or the loss of the coordinator.
			for !errors.Is(group.Consume(background, []string{commands.Topic}, c), sarama.ErrClosedConsumerGroup) {
				time.Sleep(10 * time.Millisecond)
			}
		}()
	}
	var records []string
	var last sarama.ConsumerGroupSession
	next := make([]int64, commands.Partitions)
	for range count {
		record := <-c.records
		record.session.MarkMessage(record.message, "")
		last = record.session
		next[record.message.Partition] = record.message.Offset + 1
		records = append(records, commands.Record(record.message.Partition, record.message.Offset, record.message.Value))
	}
	// Commit returns no error, so look what the group has.
	for last.Context().Err() == nil {
		last.Commit()
		committed, err := c.Committed()
		if err == nil && !slices.ContainsFunc([]int{0, 1, 2}, func(at int) bool { return committed[at] < next[at] }) {
			return records, nil
		}
		time.Sleep(10 * time.Millisecond)
	}
	// The session ended first, and the next one gives the same records again.
	return c.Consume(count)
}

func (c *client) Committed() ([]int64, error) {
	offsets := make([]int64, commands.Partitions)
	asked := map[string][]int32{commands.Topic: {0, 1, 2}}
	found, err := c.admin.ListConsumerGroupOffsets(commands.Topic, asked)
	if err != nil {
		return nil, err
	}
	for partition := range offsets {
		offsets[partition] = found.GetBlock(commands.Topic, int32(partition)).Offset
	}
	return offsets, nil
}

func (c *client) Search(timeMs int64) ([]int64, error) {
	offsets := make([]int64, commands.Partitions)
	for partition := range offsets {
		offset, err := c.client.GetOffset(commands.Topic, int32(partition), timeMs)
		if err != nil {
			return nil, err
		}
		offsets[partition] = offset
	}
	return offsets, nil
}

func (c *client) Delete() error {
	return errors.Join(c.group.Close(), c.admin.DeleteConsumerGroup(commands.Topic), c.admin.DeleteTopic(commands.Topic))
}

func (c *client) Topics() ([]string, error) {
	topics, err := c.admin.ListTopics()
	var names []string
	for name := range topics {
		names = append(names, name)
	}
	return names, err
}
