// Transactions of franz-go.
package main

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"ecosystem/commands"
	"ecosystem/transactions"
)

var background = context.Background()

type client struct {
	producer *kgo.Client
}

func main() { transactions.Serve(&client{}) }

func (c *client) Write(first, count int, isCommit bool) error {
	if c.producer == nil {
		producer, err := kgo.NewClient(
			kgo.SeedBrokers(commands.Bootstrap...),
			kgo.TransactionalID(commands.Topic),
			kgo.RecordPartitioner(kgo.ManualPartitioner()),
			kgo.ProducerBatchCompression(kgo.NoCompression()),
		)
		if err != nil {
			return err
		}
		c.producer = producer
	}
	if err := c.producer.BeginTransaction(); err != nil {
		return err
	}
	var records []*kgo.Record
	for value := first; value < first+count; value++ {
		for partition := range int32(commands.Partitions) {
			record := kgo.StringRecord(strconv.Itoa(value))
			record.Topic, record.Partition = commands.Topic, partition
			records = append(records, record)
		}
	}
	if err := c.producer.ProduceSync(background, records...).FirstErr(); err != nil {
		return errors.Join(err, c.producer.EndTransaction(background, kgo.TryAbort))
	}
	return c.producer.EndTransaction(background, kgo.TransactionEndTry(isCommit))
}

func (c *client) Move(count int, isCommit bool) ([]string, error) {
	session, err := kgo.NewGroupTransactSession(
		kgo.SeedBrokers(commands.Bootstrap...),
		kgo.TransactionalID(transactions.Mover),
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchCompression(kgo.NoCompression()),
		kgo.ConsumerGroup(transactions.Mover),
		kgo.ConsumeTopics(commands.Topic),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.SessionTimeout(6*time.Second),
		kgo.RequireStableFetchOffsets(),
	)
	if err != nil {
		return nil, err
	}
	defer session.Close()
	if err := session.Begin(); err != nil {
		return nil, err
	}
	var moved []string
	for len(moved) < count {
		fetches := session.PollRecords(background, count-len(moved))
		if err := fetches.Err(); err != nil {
			return nil, err
		}
		fetches.EachRecord(func(record *kgo.Record) {
			moved = append(moved, commands.Record(record.Partition, record.Offset, record.Value))
			session.Produce(background, &kgo.Record{
				Topic:     transactions.Output,
				Partition: record.Partition,
				Value:     record.Value,
			}, nil)
		})
	}
	isCommitted, err := session.End(background, kgo.TransactionEndTry(isCommit))
	if err == nil && isCommitted != isCommit {
		err = errors.New("the transaction was aborted")
	}
	return moved, err
}
