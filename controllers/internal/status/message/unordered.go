package message

import (
	"fmt"

	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

func unorderedMessage(result *outcome.Result) string {
	return fmt.Sprintf("%s has all values of the spec, but a client keeps reordering these lists: %s. The operator restored the order %d times and has stopped. "+
		"Use the client's order in the spec, or stop the client and then change the spec",
		result.Describe(), phrase.List(phrase.Leaves(result.Difference.Reordered)), outcome.MaxRestored)
}
