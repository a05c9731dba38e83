// Sends or consumes through the stock Go client, as docs/programs.md specifies. The client's log goes to stderr.
//
//	stock-client producer <number of messages> <messages per second>
//	stock-client consumer
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/rlog"
)

func main() {
	rlog.SetLogLevel("warn")
	role, topic := os.Args[1], os.Getenv("SWITCHLAB_TOPIC")
	nameServers := strings.Split(os.Getenv("SWITCHLAB_NAMESRV_ADDR"), ";")
	printLine(fields{"protocol": 1})
	var err error
	switch role {
	case "producer":
		err = produce(nameServers, topic, number(os.Args[2]), number(os.Args[3]))
	case "consumer":
		err = consume(nameServers, topic)
	default:
		err = fmt.Errorf("%s is neither producer nor consumer", role)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// Returns the credentials, empty if there are none. They come from the environment, because all users can read command lines.
func account() primitive.Credentials {
	return primitive.Credentials{AccessKey: os.Getenv("SWITCHLAB_ACCESS_KEY"), SecretKey: os.Getenv("SWITCHLAB_SECRET_KEY")}
}

func number(text string) int {
	value, err := strconv.Atoi(text)
	if err != nil {
		panic(err)
	}
	return value
}

func wallMs() int64 {
	return time.Now().UnixMilli()
}

type fields map[string]any

// Prints the line with a single write, so that lines of concurrent callers do not interleave.
func printLine(line fields) {
	text, err := json.Marshal(line)
	if err != nil {
		panic(err)
	}
	os.Stdout.Write(append(text, '\n'))
}
