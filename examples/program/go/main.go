// Sends 20 orders a second and consumes them, until it is killed. See docs/programs.md.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	rocketmq "github.com/apache/rocketmq-client-go/v2"
	"github.com/apache/rocketmq-client-go/v2/consumer"
	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/producer"
	"github.com/apache/rocketmq-client-go/v2/rlog"
)

func main() {
	fmt.Println(`{"protocol":1}`)
	rlog.SetLogLevel("warn")
	nameServers, topic := strings.Split(os.Getenv("SWITCHLAB_NAMESRV_ADDR"), ";"), os.Getenv("SWITCHLAB_TOPIC")

	reader, err := rocketmq.NewPushConsumer(consumer.WithNameServer(nameServers),
		consumer.WithGroupName(os.Getenv("SWITCHLAB_GROUP")), consumer.WithConsumeFromWhere(consumer.ConsumeFromFirstOffset))
	check(err)
	check(reader.Subscribe(topic, consumer.MessageSelector{},
		func(_ context.Context, messages ...*primitive.MessageExt) (consumer.ConsumeResult, error) {
			for _, message := range messages {
				report("processed", message.GetKeys())
			}
			return consumer.ConsumeSuccess, nil
		}))
	check(reader.Start())

	sender, err := rocketmq.NewProducer(producer.WithNameServer(nameServers), producer.WithGroupName("shop"),
		producer.WithInstanceName("shop"))
	check(err)
	check(sender.Start())
	for n := 1; ; n++ {
		go send(sender, topic, fmt.Sprintf("order-%d", n))
		time.Sleep(50 * time.Millisecond)
	}
}

func send(sender rocketmq.Producer, topic, id string) {
	report("sent", id)
	result, err := sender.SendSync(context.Background(), primitive.NewMessage(topic, []byte("one book")).WithKeys([]string{id}))
	if err == nil && result.Status == primitive.SendOK {
		report("acknowledged", id)
	}
}

func report(event, id string) {
	fmt.Printf("{\"event\":%q,\"id\":%q}\n", event, id)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
