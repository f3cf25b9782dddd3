// Transactions of Sarama.
package main

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/IBM/sarama"

	"ecosystem/commands"
	"ecosystem/transactions"
)

type client struct {
	producer sarama.SyncProducer
}

func main() { transactions.Serve(&client{}) }

func configure(transactionalID string) *sarama.Config {
	config := sarama.NewConfig()
	config.Version = sarama.MaxVersion
	config.Net.MaxOpenRequests = 1
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.Retry.Max = 100
	config.Producer.Transaction.ID = transactionalID
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.AutoCommit.Enable = false
	config.Consumer.Group.Session.Timeout = 6 * time.Second
	config.Consumer.Group.Heartbeat.Interval = time.Second
	return config
}

func end(producer sarama.SyncProducer, isCommit bool) error {
	if isCommit {
		return producer.CommitTxn()
	}
	return producer.AbortTxn()
}

func (c *client) Write(first, count int, isCommit bool) error {
	if c.producer == nil {
		producer, err := sarama.NewSyncProducer(commands.Bootstrap, configure(commands.Topic))
		if err != nil {
			return err
		}
		c.producer = producer
	}
	if err := c.producer.BeginTxn(); err != nil {
		return err
	}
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
	if err := c.producer.SendMessages(messages); err != nil {
		return errors.Join(err, c.producer.AbortTxn())
	}
	return end(c.producer, isCommit)
}

func (c *client) Move(count int, isCommit bool) ([]string, error) {
	// The producer first: it ends what a previous one has left open, so that the group's offsets are final.
	producer, err := sarama.NewSyncProducer(commands.Bootstrap, configure(transactions.Mover))
	if err != nil {
		return nil, err
	}
	defer producer.Close()
	config := configure("")
	config.Producer.Idempotent = false
	group, err := sarama.NewConsumerGroup(commands.Bootstrap, transactions.Mover, config)
	if err != nil {
		return nil, err
	}
	defer group.Close()
	if err := producer.BeginTxn(); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	mover := &mover{
		producer: producer,
		records:  make(chan *sarama.ConsumerMessage),
		count:    count,
		end:      cancel,
		ended:    make(chan struct{}),
	}
	if err := group.Consume(ctx, []string{commands.Topic}, mover); err != nil && ctx.Err() == nil {
		return nil, err
	}
	<-mover.ended
	if mover.err != nil {
		return nil, errors.Join(mover.err, producer.AbortTxn())
	}
	return mover.moved, end(producer, isCommit)
}

// One session of the group, in which all records are moved by one goroutine.
type mover struct {
	producer sarama.SyncProducer
	records  chan *sarama.ConsumerMessage
	count    int
	moved    []string
	err      error
	end      func()
	ended    chan struct{}
}

func (m *mover) Setup(session sarama.ConsumerGroupSession) error {
	go func() {
		defer m.end()
		defer close(m.ended)
		for len(m.moved) < m.count && m.err == nil {
			select {
			case record := <-m.records:
				m.err = m.move(session, record)
			case <-session.Context().Done():
				m.err = errors.New("the group's session has ended")
			}
		}
	}()
	return nil
}

func (m *mover) move(session sarama.ConsumerGroupSession, record *sarama.ConsumerMessage) error {
	m.moved = append(m.moved, commands.Record(record.Partition, record.Offset, record.Value))
	_, _, err := m.producer.SendMessage(&sarama.ProducerMessage{
		Topic:     transactions.Output,
		Partition: record.Partition,
		Value:     sarama.ByteEncoder(record.Value),
	})
	if err != nil {
		return err
	}
	group := sarama.NewConsumerGroupMetadataFromSession(session, transactions.Mover, nil)
	return m.producer.AddMessageToTxnWithGroupMetadata(record, group, nil)
}

func (m *mover) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (m *mover) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for {
		select {
		case record, isOpen := <-claim.Messages():
			if !isOpen {
				return nil
			}
			select {
			case m.records <- record:
			case <-session.Context().Done():
				return nil
			}
		case <-session.Context().Done():
			return nil
		}
	}
}
