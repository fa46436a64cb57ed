package envtest

import (
	"io"
	"net/http"
	"path"
	"time"
)

// laggingTransport delays the watch events of each resource, so that the informers behind it serve outdated objects.
type laggingTransport struct {
	next http.RoundTripper
	lags map[string]time.Duration
}

func (l laggingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := l.next.RoundTrip(request)
	if err == nil && request.URL.Query().Has("watch") {
		response.Body = delayed(response.Body, l.lags[path.Base(request.URL.Path)])
	}
	return response, err
}

// delayed returns a stream in which each byte of body arrives later by the lag.
func delayed(body io.ReadCloser, lag time.Duration) io.ReadCloser {
	reader, writer := io.Pipe()
	go func() {
		defer body.Close()
		previous := make(chan struct{})
		close(previous)
		for err := error(nil); err == nil; {
			var n int
			chunk, turn, written := make([]byte, 16<<10), previous, make(chan struct{})
			n, err = body.Read(chunk)
			time.AfterFunc(lag, func() {
				<-turn
				_, _ = writer.Write(chunk[:n]) // fails only after the watch has stopped
				close(written)
			})
			previous = written
		}
		<-previous
		writer.Close()
	}()
	return reader
}
