// Serializers of franz-go with a schema registry: URL,URL SUBJECT. The commands are those of registry-clients.ts.
package main

import (
	"bufio"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/hamba/avro/v2"
	"github.com/twmb/franz-go/pkg/sr"
)

type counted struct {
	Number int `avro:"number" json:"number"`
}

type fields = []map[string]any

// schemaOf returns another schema for each number, which can read the records of those before.
func schemaOf(format string, number int) sr.Schema {
	var schema map[string]any
	if format == "avro" {
		all := fields{{"name": "number", "type": "int"}}
		for index := range number {
			all = append(all, map[string]any{"name": fmt.Sprint("later", index), "type": "int", "default": 0})
		}
		schema = map[string]any{"type": "record", "name": "Counted", "fields": all}
	} else {
		properties := map[string]any{"number": map[string]any{"type": "integer"}}
		for index := range number {
			properties[fmt.Sprint("later", index)] = map[string]any{"type": "integer"}
		}
		schema = map[string]any{"type": "object", "title": "Counted", "properties": properties, "additionalProperties": false}
	}
	text, _ := json.Marshal(schema)
	if format == "avro" {
		return sr.Schema{Schema: string(text), Type: sr.TypeAvro}
	}
	return sr.Schema{Schema: string(text), Type: sr.TypeJSON}
}

// serdeFor returns what encodes and decodes records of a schema.
func serdeFor(format string, id int, schema sr.Schema) (*sr.Serde, error) {
	var serde sr.Serde
	if format == "json" {
		serde.Register(id, counted{}, sr.EncodeFn(json.Marshal), sr.DecodeFn(json.Unmarshal))
		return &serde, nil
	}
	parsed, err := avro.Parse(schema.Schema)
	if err != nil {
		return nil, err
	}
	encode := func(value any) ([]byte, error) {
		record := map[string]any{"number": value.(counted).Number}
		for _, field := range parsed.(*avro.RecordSchema).Fields() {
			if field.HasDefault() {
				record[field.Name()] = 0
			}
		}
		return avro.Marshal(parsed, record)
	}
	decode := func(bytes []byte, value any) error { return avro.Unmarshal(parsed, bytes, value) }
	serde.Register(id, counted{}, sr.EncodeFn(encode), sr.DecodeFn(decode))
	return &serde, nil
}

func write(client *sr.Client, format string, number int) (string, error) {
	schema := schemaOf(format, number)
	created, err := client.CreateSchema(context.Background(), fmt.Sprintf("%s-%s-value", os.Args[2], format), schema)
	if err != nil {
		return "", err
	}
	serde, err := serdeFor(format, created.ID, schema)
	if err != nil {
		return "", err
	}
	record, err := serde.Encode(counted{number})
	return base64.StdEncoding.EncodeToString(record), err
}

func read(client *sr.Client, format string, text string) (string, error) {
	record, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return "", err
	}
	id, _, err := new(sr.ConfluentHeader).DecodeID(record)
	if err != nil {
		return "", err
	}
	schema, err := client.SchemaByID(context.Background(), id)
	if err != nil {
		return "", err
	}
	serde, err := serdeFor(format, id, schema)
	if err != nil {
		return "", err
	}
	var value counted
	err = serde.Decode(record, &value)
	return fmt.Sprint(value.Number), err
}

func main() {
	input := bufio.NewScanner(os.Stdin)
	input.Buffer(nil, 1<<20)
	for input.Scan() {
		words := strings.Fields(input.Text())
		// A new client knows no schema yet.
		client, err := sr.NewClient(sr.URLs(strings.Split(os.Args[1], ",")...))
		var response string
		if err == nil && words[0] == "write" {
			number, _ := strconv.Atoi(words[2])
			response, err = write(client, words[1], number)
		} else if err == nil {
			response, err = read(client, words[1], words[2])
		}
		if err != nil {
			fmt.Println("!", strings.ReplaceAll(err.Error(), "\n", " "))
		} else {
			fmt.Println("=", response)
		}
	}
}
