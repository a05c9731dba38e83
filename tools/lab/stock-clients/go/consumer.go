package main

import (
	"context"
	"os"

	rocketmq "github.com/apache/rocketmq-client-go/v2"
	"github.com/apache/rocketmq-client-go/v2/consumer"
	"github.com/apache/rocketmq-client-go/v2/primitive"
)

// Consumes a topic from its first message in a clustering group, until it is killed. Reports each delivered
// message as java/StockConsumer.java does.
func consume(nameServers []string, topic string) error {
	client, err := rocketmq.NewPushConsumer(
		consumer.WithCredentials(account()),
		consumer.WithNameServer(nameServers),
		consumer.WithGroupName(os.Getenv("SWITCHLAB_GROUP")),
		consumer.WithConsumeFromWhere(consumer.ConsumeFromFirstOffset),
		consumer.WithConsumeMessageBatchMaxSize(32),
	)
	if err != nil {
		return err
	}
	print := func(_ context.Context, messages ...*primitive.MessageExt) (consumer.ConsumeResult, error) {
		for _, message := range messages {
			printLine(fields{"event": "processed", "id": keyOf(message), "brokerName": message.Queue.BrokerName,
				"address": message.StoreHost, "queueId": message.Queue.QueueId, "queueOffset": message.QueueOffset,
				"physicalOffset": message.CommitLogOffset, "readMs": wallMs()})
		}
		return consumer.ConsumeSuccess, nil
	}
	if err := client.Subscribe(topic, consumer.MessageSelector{}, print); err != nil {
		return err
	}
	if err := client.Start(); err != nil {
		return err
	}
	select {}
}

func keyOf(message *primitive.MessageExt) string {
	body := string(message.Body)
	if body == message.GetKeys() {
		return body
	}
	return message.GetKeys() + " with body " + body
}
