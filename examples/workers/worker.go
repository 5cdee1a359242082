// Completes the pay-out jobs of examples/expense over REST: go run worker.go
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
)

type object = map[string]any

func post(path string, body object, result any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	response, err := http.Post("http://localhost:8080/v2/"+path, "application/json", bytes.NewReader(text))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode >= 300 {
		problem, _ := io.ReadAll(response.Body)
		return fmt.Errorf("%s: %s", response.Status, problem)
	}
	if result == nil {
		return nil
	}
	return json.NewDecoder(response.Body).Decode(result)
}

func main() {
	for {
		var activated struct {
			Jobs []struct {
				JobKey    string
				Variables object
			}
		}
		// Waits up to ten seconds for a job.
		request := object{"type": "pay-out", "timeout": 60_000, "maxJobsToActivate": 1}
		if err := post("jobs/activation", request, &activated); err != nil {
			log.Fatal(err)
		}
		for _, job := range activated.Jobs {
			fmt.Println("Paying", job.Variables["amount"], "EUR")
			if err := post("jobs/"+job.JobKey+"/completion", object{"variables": object{"paid": true}}, nil); err != nil {
				log.Print(err) // For example, the instance was canceled in the meantime.
			}
		}
	}
}
