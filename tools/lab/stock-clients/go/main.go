// Sends or consumes through the stock Go client. Result rows go to stdout, and the client's log to stderr.
//
//	stock-client producer <NameServers> <topic> <number of messages> <messages per second>
//	stock-client consumer <NameServers> <topic>
package main

import (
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
	role, nameServers, topic := os.Args[1], strings.Split(os.Args[2], ";"), os.Args[3]
	var err error
	switch role {
	case "producer":
		err = produce(nameServers, topic, number(os.Args[4]), number(os.Args[5]))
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

// Prints the rows with a single write, so that lines of concurrent callers do not interleave.
func printRows(rows ...[]string) {
	var lines strings.Builder
	for _, row := range rows {
		lines.WriteString(strings.Join(row, "\t") + "\n")
	}
	os.Stdout.WriteString(lines.String())
}
