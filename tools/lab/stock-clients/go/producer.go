package main

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	rocketmq "github.com/apache/rocketmq-client-go/v2"
	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/producer"
)

const (
	workers = 32
	// The Go client can take 30 s to discover a new master.
	pauseAfterFailure = 200 * time.Millisecond
)

var statusNames = map[primitive.SendStatus]string{
	primitive.SendOK:                "SEND_OK",
	primitive.SendFlushDiskTimeout:  "FLUSH_DISK_TIMEOUT",
	primitive.SendFlushSlaveTimeout: "FLUSH_SLAVE_TIMEOUT",
	primitive.SendSlaveNotAvailable: "SLAVE_NOT_AVAILABLE",
}

// Sends messages with unique keys at a constant rate, retrying each until it is acknowledged. The body equals the key.
// Reports each call of SendSync as java/StockProducer.java does.
func produce(nameServers []string, topic string, count, perSecond int) error {
	client, err := rocketmq.NewProducer(
		producer.WithCredentials(account()),
		producer.WithNameServer(nameServers),
		producer.WithGroupName("PG_STOCK"),
		producer.WithRetry(2), // the Go default is 3, but the checker assumes the Java client's 2
	)
	if err != nil {
		return err
	}
	if err := client.Start(); err != nil {
		return err
	}
	start := time.Now()
	perMessage := time.Second / time.Duration(perSecond)
	var taken atomic.Int64
	var running sync.WaitGroup
	for worker := 0; worker < workers; worker++ {
		running.Add(1)
		go func() {
			defer running.Done()
			for n := taken.Add(1) - 1; n < int64(count); n = taken.Add(1) - 1 {
				time.Sleep(time.Until(start.Add(time.Duration(n) * perMessage)))
				key := fmt.Sprintf("stock-%d", n)
				for attempt := 1; !send(client, topic, key, attempt); attempt++ {
					time.Sleep(pauseAfterFailure)
				}
			}
		}()
	}
	running.Wait()
	return nil
}

// Calls SendSync once, including the client's internal retries, and reports whether the message was acknowledged.
func send(client rocketmq.Producer, topic, key string, attempt int) bool {
	message := primitive.NewMessage(topic, []byte(key)).WithKeys([]string{key})
	printLine(fields{"event": "sent", "id": key})
	line := fields{"event": "failed", "id": key, "attemptNo": attempt, "sentMs": wallMs()}
	defer printLine(line)
	result, err := client.SendSync(context.Background(), message)
	line["answeredMs"] = wallMs()
	if err != nil {
		remark := strings.Join(strings.Fields(err.Error()), " ")
		line["outcome"], line["code"], line["remark"] = outcomeOf(remark), codeOf(remark), remark
		return false
	}
	line["outcome"], line["code"] = statusNames[result.Status], 0
	line["brokerName"], line["queueId"] = result.MessageQueue.BrokerName, result.MessageQueue.QueueId
	line["queueOffset"], line["offsetMsgId"] = result.QueueOffset, result.OffsetMsgID
	if result.Status == primitive.SendOK {
		line["event"] = "acknowledged"
	}
	return result.Status == primitive.SendOK
}

// The client has no error types for a broker rejection or a missing route, so these errors are matched by their text.
var answered = regexp.MustCompile(`^CODE: (-?\d+), DESC: `)

func codeOf(remark string) any {
	if match := answered.FindStringSubmatch(remark); match != nil {
		return number(match[1])
	}
	return nil
}

func outcomeOf(remark string) string {
	if answered.MatchString(remark) || strings.HasSuffix(remark, "route info not found") {
		return "refused"
	}
	return "unknown"
}
