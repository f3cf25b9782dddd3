// franz-go: https://github.com/twmb/franz-go
package main

import (
	"context"
	"errors"
	"log"
	"strconv"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"ecosystem/commands"
)

var background = context.Background()

type client struct {
	producer *kgo.Client
	admin    *kadm.Client
	consumer *kgo.Client
}

// What all clients need to connect.
func connection() []kgo.Opt {
	options := []kgo.Opt{kgo.SeedBrokers(commands.Bootstrap...)}
	login, err := commands.FindLogin()
	if err != nil {
		log.Fatal(err)
	}
	if login == nil {
		return options
	}
	mechanisms := map[string]sasl.Mechanism{
		"PLAIN":         plain.Auth{User: login.User, Pass: login.Password}.AsMechanism(),
		"OAUTHBEARER":   oauth.Auth{Token: login.Password}.AsMechanism(),
		"SCRAM-SHA-256": scram.Auth{User: login.User, Pass: login.Password}.AsSha256Mechanism(),
		"SCRAM-SHA-512": scram.Auth{User: login.User, Pass: login.Password}.AsSha512Mechanism(),
	}
	return append(options, kgo.DialTLSConfig(login.TLS), kgo.SASL(mechanisms[login.Mechanism]))
}

func main() {
	producer, err := kgo.NewClient(append(connection(),
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchCompression(kgo.ZstdCompression()),
	)...)
	if err != nil {
		log.Fatal(err)
	}
	commands.Serve(&client{producer: producer, admin: kadm.NewClient(producer)})
}

func (c *client) Create(retentionMs string) error {
	configs := map[string]*string{"retention.ms": &retentionMs}
	_, err := c.admin.CreateTopic(background, commands.Partitions, 3, configs, commands.Topic)
	return err
}

func (c *client) Describe() (int, int, string, error) {
	topics, err := c.admin.ListTopics(background, commands.Topic)
	if err != nil {
		return 0, 0, "", err
	}
	configs, err := c.admin.DescribeTopicConfigs(background, commands.Topic)
	if err != nil {
		return 0, 0, "", err
	}
	topic, retentionMs := topics[commands.Topic], ""
	for _, config := range configs[0].Configs {
		if config.Key == "retention.ms" {
			retentionMs = config.MaybeValue()
		}
	}
	return len(topic.Partitions), topic.Partitions.NumReplicas(), retentionMs, topic.Err
}

func (c *client) Alter(retentionMs string) error {
	change := []kadm.AlterConfig{{Op: kadm.SetConfig, Name: "retention.ms", Value: &retentionMs}}
	responses, err := c.admin.AlterTopicConfigs(background, change, commands.Topic)
	if err != nil {
		return err
	}
	return responses[0].Err
}

func (c *client) Produce(first, count int) error {
	var records []*kgo.Record
	for value := first; value < first+count; value++ {
		for partition := range int32(commands.Partitions) {
			record := kgo.StringRecord(strconv.Itoa(value))
			record.Topic, record.Partition = commands.Topic, partition
			records = append(records, record)
		}
	}
	return c.producer.ProduceSync(background, records...).FirstErr()
}

func (c *client) Consume(count int) ([]string, error) {
	if c.consumer == nil {
		consumer, err := kgo.NewClient(append(connection(),
			kgo.ConsumerGroup(commands.Topic),
			kgo.ConsumeTopics(commands.Topic),
			kgo.DisableAutoCommit(),
		)...)
		if err != nil {
			return nil, err
		}
		c.consumer = consumer
	}
	var records []string
	for len(records) < count {
		fetches := c.consumer.PollRecords(background, count-len(records))
		// A new coordinator does not know a member whose first join was unfinished. The client joins again.
		if err := fetches.Err(); err != nil && !errors.Is(err, kerr.UnknownMemberID) {
			return nil, err
		}
		fetches.EachRecord(func(record *kgo.Record) {
			records = append(records, commands.Record(record.Partition, record.Offset, record.Value))
		})
	}
	return records, c.consumer.CommitUncommittedOffsets(background)
}

func (c *client) Committed() ([]int64, error) {
	found, err := c.admin.FetchOffsets(background, commands.Topic)
	var offsets []int64
	for _, response := range found.Sorted() {
		offsets = append(offsets, response.At)
	}
	return offsets, err
}

func (c *client) Search(timeMs int64) ([]int64, error) {
	found, err := c.admin.ListOffsetsAfterMilli(background, timeMs, commands.Topic)
	offsets := make([]int64, commands.Partitions)
	found.Each(func(listed kadm.ListedOffset) { offsets[listed.Partition] = listed.Offset })
	return offsets, err
}

func (c *client) Delete() error {
	c.consumer.Close()
	_, ofGroup := c.admin.DeleteGroup(background, commands.Topic)
	_, ofTopic := c.admin.DeleteTopic(background, commands.Topic)
	return errors.Join(ofGroup, ofTopic)
}

func (c *client) Topics() ([]string, error) {
	topics, err := c.admin.ListTopics(background)
	return topics.Names(), err
}
